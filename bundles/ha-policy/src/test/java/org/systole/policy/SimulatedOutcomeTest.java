package org.systole.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.policy.simulate.SimulateReport;

/** What {@code crm_simulate -S} prints for small scenarios. */
class SimulatedOutcomeTest {
    private static Element cib(String scenario) {
        return Scenario.read(scenario.replace("; ", "\n"))
                .cluster()
                .input()
                .cib()
                .with("have-quorum", "1");
    }

    private static String simulate(Element cib) {
        return SimulateReport.of(cib, Instant.EPOCH).text().replaceAll("[ \t]+", " ");
    }

    private static String finalState(String text) {
        return text.substring(text.indexOf("Revised Cluster Status:"));
    }

    @Test
    void aCancelledMonitorDoesNotLeaveTheResourceRunning() {
        String text = simulate(cib(
                "of-pacemaker; online n1 n2; primitive web; location web n2 100; running web n1; failed 10s web n1"));

        assertThat(text).contains("web cancel=10000 on n1");
        assertThat(finalState(text)).contains("Started n2");
    }

    @Test
    void aReloadKeepsThePromotedRole() {
        String text = simulate(cib("online n1; primitive db; clone dbs = db promotable=true; attribute n1 master-db=5;"
                + " promoted db n1; reloadable db n1 size"));

        assertThat(text).contains("Reload db:0 ( Promoted n1 )");
        assertThat(finalState(text)).contains("Promoted: [ n1 ]");
    }

    @Test
    void aCloneShowsItsTargetRole() {
        assertThat(simulate(cib("online n1; primitive db; clone dbs = db promotable=true target-role=Unpromoted")))
                .contains("(promotable, disabled):", "Unpromoted (target-role): [ n1 ]");
    }

    @Test
    void resourcesLeaveARemoteNodeWhoseConnectionWasDeleted() {
        Element cib =
                cib("of-pacemaker; online n1; remote far; primitive far agent=ocf:pacemaker:remote; primitive web;"
                        + " running far n1; running web far");
        Element configuration = cib.childOrEmpty("configuration")
                .mapChildren(section -> section.mapChildren(e -> e.id().equals("far") ? null : e));

        assertThat(simulate(cib.replacing(configuration))).contains("Move web ( far -> n1 )", "Stop far ( n1 )");
    }
}
