package org.systole.core.command.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.monitoring.AvailabilityCommandTest;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.state.FailureLog;
import org.systole.core.state.OutageHistory;
import org.systole.core.state.operation.OperationRecord.Ended;

/** {@code systole history} with failures of which the status has no trace any more. */
class RecordedFailuresTest {
    private final FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));
    private final Snapshot whole = AvailabilityCommandTest.withOutages(
            cluster.snapshot(),
            OutageHistory.from(List.of())
                    .withFailures(FailureLog.NONE
                            .with(failure(9001, "server0_fs", Ended.DONE, "no path to /dev/sdb"))
                            .with(failure(9002, "server1_fs", Ended.TIMEOUT, "mount hangs"))
                            .with(failure(9003, "deleted", Ended.DONE, "no such file"))));

    private static FailureLog.Failure failure(long call, String resource, Ended ended, String reason) {
        long at = FakeCluster.NOW.getEpochSecond() - 36_000;
        return new FailureLog.Failure(
                call, at, new NodeId("node2"), new ResourceId(resource), "start", ended, 1, 40, reason);
    }

    private String history(Snapshot snapshot) {
        FakeTerminal terminal = new FakeTerminal();
        cluster.with(snapshot);
        Typed.on(cluster, terminal, "systole", "history");
        return terminal.out();
    }

    private static Element without(Element element, String id) {
        return element.mapChildren(child -> child.id().equals(id) ? null : without(child, id));
    }

    @Test
    void eachHasItsTimeNodeAndReason() {
        assertThat(history(whole))
                .contains(
                        "Mon Nov 23 02:00:00 2026  start of server0_fs on node2 FAILED: error, no path to /dev/sdb",
                        "start of server1_fs on node2 FAILED: timed out, mount hangs",
                        "start of deleted on node2 FAILED");
    }

    @Test
    void aRestrictedUserSeesOnlyThoseOfReadableResources() {
        assertThat(history(Excerpt.of(whole, without(whole.cib(), "server1"), "ana")))
                .contains("no path to /dev/sdb")
                .doesNotContain("mount hangs", "no such file");
    }
}
