package org.systole.cib.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.cib.verify.Verified.dummy;
import static org.systole.cib.verify.Verified.only;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.verify.Finding.Severity;

class AliasRuleTest {
    private static List<Finding> both(String suffix, String current, String old) {
        return Verified.verify(
                "<nvpair id='old' name='stonith-%s' value='%s'/><nvpair id='new' name='fencing-%s' value='%s'/>"
                        .formatted(suffix, old, suffix, current),
                "",
                dummy("a"),
                "");
    }

    @ParameterizedTest
    @CsvSource({
        "enabled, true, false, fencing-enabled=true",
        "enabled, false, true, stonith-enabled=true",
        "watchdog-timeout, 30s, 0, fencing-watchdog-timeout=30s"
    })
    void aContradictionAboutSafetyIsAnError(String suffix, String current, String old, String kept) {
        only(both(suffix, current, old), Severity.ERROR, "conflicting-options", "old", "systole property set " + kept);
    }

    @Test
    void anotherContradictionIsAWarningThatNamesTheWinner() {
        only(
                both("timeout", "30s", "40s"),
                Severity.WARNING,
                "conflicting-options",
                "old",
                "fencing-timeout takes precedence");
    }

    @ParameterizedTest
    @CsvSource({"enabled, true, YES", "timeout, 1min, PT60S", "action, off, OFF"})
    void twoSpellingsOfOneValueAreNoContradiction(String suffix, String current, String old) {
        assertThat(both(suffix, current, old)).isEmpty();
    }
}
