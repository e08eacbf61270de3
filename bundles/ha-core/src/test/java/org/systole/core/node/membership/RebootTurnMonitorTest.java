package org.systole.core.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.change.RebootTurnChanges;
import org.systole.cib.view.RebootTurn;

class RebootTurnMonitorTest {
    /** After a boot, another process can have the caller's number and start time. */
    @ParameterizedTest
    @CsvSource({
        "MOVING,    false, true,  unchanged",
        "MOVING,    false, false, abandoned",
        "MOVING,    true,  true,  abandoned",
        "COMMAND,   false, true,  unchanged",
        "COMMAND,   false, false, failed: systole reboot ended",
        "COMMAND,   true,  true,  failed: the node restarted",
        "REBOOTING, false, false, unchanged",
        "REBOOTING, true,  true,  completed",
        "FAILED,    false, false, unchanged",
        "FAILED,    true,  false, unchanged"
    })
    void endsATurnWhoseCallerCannot(RebootTurn.Phase phase, boolean booted, boolean callerRuns, String expected) {
        RebootTurn turn = new RebootTurn("a", phase, "voters", "boot", "7-9", Instant.EPOCH, "");
        RebootTurnChanges changes = new RebootTurnChanges(Element.of("configuration"), "root");

        assertThat(RebootTurnMonitor.next(turn, changes, booted, callerRuns)
                        .map(CibRequest::reason)
                        .orElse("unchanged"))
                .contains(expected);
    }
}
