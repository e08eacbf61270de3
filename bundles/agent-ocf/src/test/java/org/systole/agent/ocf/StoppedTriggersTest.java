package org.systole.agent.ocf;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.agent.Steps;
import org.systole.api.process.Ticker;

class StoppedTriggersTest {
    @Test
    void returnsTheTriggersOfAServiceOnce(@TempDir Path runtime) {
        Steps steps = new Steps(Ticker.system());
        StoppedTriggers triggers = new StoppedTriggers(runtime, "a.service");
        triggers.add("a.socket", steps);
        triggers.add("a.timer", steps);

        assertThat(new StoppedTriggers(runtime, "b.service").take(steps)).isEmpty();
        assertThat(triggers.take(steps)).containsExactly("a.socket", "a.timer");
        assertThat(triggers.take(steps)).isEmpty();
    }
}
