package org.systole.core.state.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.state.StateBuilder.cluster;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.replay.RuleChange;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.StateBuilder;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.OperationRecord;

/** A node submits a monitor result until its own state shows it, so the log can hold one result several times. */
class RepeatedMonitorResultTest {
    private static final ResourceId WEB = new ResourceId("web");
    private static final String DIGEST = "f2317cad3d54cec5d7d7aa7d0bf35cf8";

    private final StateBuilder cluster =
            cluster("n1").joined("n1").absent("web", "n1").started("web", "n1");

    private void submit(String digest, int... codes) {
        NodeRecord node = cluster.node("n1");
        for (int rc : codes) {
            IntentId since = node.resources().get(WEB).last();
            Entry.Result result =
                    new Entry.Result(WEB, "monitor", 1000, since, false, OperationRecord.Ended.DONE, rc, "", digest, 5);
            cluster.apply(new Entry.Results(new NodeId("n1"), node.incarnation().orElseThrow(), List.of(result), 100));
        }
    }

    private String failCount() {
        return cluster.node("n1").attributes().get("fail-count-web#monitor_1000");
    }

    @Test
    void aRepeatedResultIsRecordedOnce() {
        cluster.knowing(LogLevel.NEWEST);
        long calls = cluster.state().calls();

        submit(DIGEST, 0, 0, 1, 1, 1);

        assertThat(failCount()).isEqualTo("1");
        assertThat(cluster.state().calls()).isEqualTo(calls + 2);
    }

    @Test
    void aNewFailureCounts() {
        cluster.knowing(LogLevel.NEWEST);

        submit(DIGEST, 1, 0, 1, 7);
        cluster.intent("stop", "web", "n1").result("web", "n1", 0).started("web", "n1");
        submit(DIGEST, 7);

        assertThat(failCount()).isEqualTo("4");
    }

    @Test
    void eachFailureThatAnOperatorReportsCounts() {
        cluster.knowing(LogLevel.NEWEST);

        submit("", 1, 1);

        assertThat(failCount()).isEqualTo("2");
    }

    @Test
    void besideAnEarlierReleaseEveryEntryCountsAsItDoesThere() {
        cluster.knowing(RuleChange.UNIQUE_MONITOR_RESULTS.level() - 1);

        submit(DIGEST, 1, 1);

        assertThat(failCount()).isEqualTo("2");
    }
}
