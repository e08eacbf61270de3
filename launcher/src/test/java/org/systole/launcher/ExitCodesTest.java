package org.systole.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ExitCodesTest {
    @Test
    void onlyExhaustionTurnsAPermanentFailureIntoOneThatIsRetried() {
        assertThat(ExitCodes.of(69, "var/incarnation.tmp: No space left on device"))
                .isEqualTo(71);
        assertThat(ExitCodes.of(73, "systole.log (Too many open files)")).isEqualTo(71);
        assertThat(ExitCodes.of(69, "the port is in use")).isEqualTo(69);
        assertThat(ExitCodes.of(0, "No space left on device")).isZero();
    }
}
