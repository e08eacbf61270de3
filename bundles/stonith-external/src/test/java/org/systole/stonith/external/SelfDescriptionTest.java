package org.systole.stonith.external;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.api.process.Command;
import org.systole.api.process.Command.Completed;

class SelfDescriptionTest {
    private boolean slow;
    private final SelfDescription description = new SelfDescription(
            "fence_test",
            new Program(Path.of("/bin/sh")),
            Command.of("fence_test"),
            Set.of(),
            (command, limit) -> new Completed(command.words(), slow ? Completed.KILLED : 1, "", "", slow, limit));

    @Test
    void anAgentMustUnfenceOnTheTargetWhileItsMetadataTimesOut() {
        slow = true;
        assertThat(description.metadata().traits()).containsExactly(Trait.ON_TARGET);

        slow = false;
        assertThat(description.metadata().traits()).isEmpty();
    }
}
