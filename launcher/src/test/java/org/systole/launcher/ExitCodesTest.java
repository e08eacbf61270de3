package org.systole.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExitCodesTest {
    @Test
    void aFullDiskIsRecognizedAmongTheCauses() {
        Exception cause = new Exception("Unable to cache bundle", new IOException("No space left on device"));

        assertThat(Refusal.ofDistribution("a.jar cannot be installed", cause))
                .hasMessage("a.jar cannot be installed: No space left on device")
                .matches(refusal -> ExitCodes.of(refusal.code(), refusal.getMessage()) == 71);
        assertThat(Refusal.ofDistribution("a.jar cannot be installed", new IOException("no manifest")))
                .hasMessageEndingWith("no manifest; reinstall the distribution")
                .matches(refusal -> ExitCodes.of(refusal.code(), refusal.getMessage()) == 70);
    }

    @Test
    void aFailureOnADiskWithSpaceKeepsItsCode(@TempDir Path base) {
        assertThat(ExitCodes.of(70, "Unable to cache bundle", base)).isEqualTo(70);
    }

    @Test
    void onlyExhaustionTurnsAPermanentFailureIntoOneThatIsRetried() {
        assertThat(ExitCodes.of(69, "var/incarnation.tmp: No space left on device"))
                .isEqualTo(71);
        assertThat(ExitCodes.of(73, "systole.log (Too many open files)")).isEqualTo(71);
        assertThat(ExitCodes.of(69, "the port is in use")).isEqualTo(69);
        assertThat(ExitCodes.of(0, "No space left on device")).isZero();
    }
}
