package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OperationEditorTest {
    private final EditedCluster cluster = new EditedCluster().withUnits("a", "b", "c");

    @Test
    void monitorsOfRolesGetDifferentIntervals() {
        assertThat(cluster.run("resource create db ocf:a:Database promotable", "resource show db")
                        .lines()
                        .skip(1))
                .containsExactly(
                        "  op monitor interval=10s role=Promoted", "  op monitor interval=11s role=Unpromoted");
    }

    @Test
    void aResourceThatIsNotPromotableGetsAMonitorWithoutARole() {
        assertThat(cluster.run("resource create db ocf:a:Database", "resource show db"))
                .contains("interval=60s\n");
    }

    @Test
    void severalMonitorsAreSelectedByInterval() {
        cluster.run("resource update a op monitor interval=5s monitor interval=2min OCF_CHECK_LEVEL=10");
        assertThat(cluster.refusal("resource update a op monitor timeout=9s")).contains("interval=5s or interval=2min");
        assertThat(cluster.run(
                                "resource update a op monitor interval=120 timeout=9s",
                                "resource remove-op a monitor interval=5",
                                "resource show a")
                        .lines()
                        .skip(1))
                .containsExactly("  op monitor interval=120 timeout=9s", "    parameters OCF_CHECK_LEVEL=10");
        assertThat(cluster.refusal("resource remove-op a monitor interval=5")).contains("no such monitor");
    }

    @Test
    void aProbeDoesNotReplaceTheMonitor() {
        assertThat(cluster.run("resource update a op monitor interval=0 timeout=9s", "resource show a"))
                .contains("interval=60s\n", "interval=0 timeout=9s");
    }

    @Test
    void aSecondUpdateChangesTheSameOperation() {
        assertThat(cluster.run(
                        "resource update a op stop timeout=9s",
                        "resource update a op stop timeout=8s",
                        "resource show a"))
                .contains("timeout=8s")
                .doesNotContain("9s");
    }
}
