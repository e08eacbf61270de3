package org.systole.stonith.external;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.api.process.Command.Completed;
import org.systole.api.process.Ticker;

class FenceAgentWithoutMetadataTest {
    private boolean slow;

    private FenceAgentDriver driver(String type) {
        return new FenceAgentDriver(
                type,
                new Program(Path.of("/bin/sh")),
                (command, limit) -> new Completed(command.words(), slow ? Completed.KILLED : 1, "", "", slow, limit),
                Ticker.system());
    }

    @Test
    void anAgentMustUnfenceOnTheTargetWhileItsMetadataTimesOut() {
        FenceAgentDriver driver = driver("fence_test");

        slow = true;
        assertThat(driver.metadata().traits()).containsExactlyInAnyOrder(Trait.OFF_ONLY, Trait.ON_TARGET);

        slow = false;
        assertThat(driver.metadata().traits()).containsExactly(Trait.OFF_ONLY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fence_scsi", "fence_mpath"})
    void aReservationAgentKeepsItsTraitsWhenItsMetadataFails(String type) {
        assertThat(driver(type).metadata().traits())
                .containsExactlyInAnyOrder(Trait.OFF_ONLY, Trait.ON_TARGET, Trait.UNFENCES);
    }
}
