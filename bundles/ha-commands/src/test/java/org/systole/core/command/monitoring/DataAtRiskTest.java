package org.systole.core.command.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.state.FailureLog;
import org.systole.core.state.OutageHistory;
import org.systole.core.state.operation.OperationRecord.Ended;

class DataAtRiskTest {
    private FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));
    private FailureLog log = FailureLog.NONE;

    private void report(long index, String resource) {
        log = log.withRisk(new FailureLog.Failure(
                index,
                FakeCluster.NOW.getEpochSecond(),
                new NodeId("node2"),
                new ResourceId(resource),
                "stop",
                Ended.DONE,
                0,
                40,
                "data at risk: /san had an error"));
    }

    private String run(String line) {
        cluster = FakeCluster.of(cluster.snapshot().cib());
        cluster.with(AvailabilityCommandTest.withOutages(
                cluster.snapshot(), OutageHistory.from(List.of()).withFailures(log)));
        FakeTerminal terminal = new FakeTerminal();
        Typed.on(cluster, terminal, ("systole " + line).split(" "));
        return terminal.out() + terminal.err();
    }

    @Test
    void anAcknowledgementEndsOnlyTheReportsThatExist() {
        assertThat(run("acknowledge data-at-risk")).contains("cannot be acknowledged in advance");
        report(7, "server0_fs");
        report(7, "deleted");
        assertThat(run("status")).contains("2 problems", "data of server0_fs may be damaged", "/san had an error");

        run("acknowledge data-at-risk:server0_fs");
        assertThat(run("status")).contains("data of deleted").doesNotContain("data of server0_fs");
        run("acknowledge data-at-risk");
        assertThat(run("status")).contains("HEALTHY").doesNotContain("damaged");

        report(9, "server0_fs");
        assertThat(run("status")).contains("data of server0_fs").doesNotContain("HEALTHY");
        run("acknowledge data-at-risk:server0_fs");
        assertThat(run("acknowledge").lines()).containsExactly("data-at-risk:deleted/7", "data-at-risk:server0_fs/9");
    }

    @Test
    void theOptionCannotHideFutureReports() {
        run("property set acknowledged-problems=data-at-risk");
        report(7, "server0_fs");

        assertThat(run("acknowledge")).contains("data-at-risk");
        assertThat(run("status")).doesNotContain("HEALTHY");
    }
}
