package org.systole.policy.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.Snapshots;

/** What results of operations mean, as Pacemaker's own scheduler takes them when it is shown the same history. */
class HistoryUnpackerTest {
    private static final String CLUSTER = "online n1 n2\nprimitive web failure-timeout=10s\n";

    private static HistoryEntry entry(String operation, int interval, int call, int rc, int status, String age) {
        long now = snapshot("").now().getEpochSecond();
        int target = operation.equals("monitor") && interval == 0 ? 7 : 0;
        return HistoryEntry.of(
                "web",
                Element.of(
                        "lrm_rsc_op",
                        "operation",
                        operation,
                        "interval",
                        Integer.toString(interval),
                        "call-id",
                        Integer.toString(call),
                        "rc-code",
                        Integer.toString(rc),
                        "op-status",
                        Integer.toString(status),
                        "transition-key",
                        "1:1:" + target + ":test",
                        "last-rc-change",
                        Long.toString(now - Integer.parseInt(age))));
    }

    private static ClusterSnapshot snapshot(String more) {
        return Snapshots.of(more + CLUSTER);
    }

    private static ResourceState read(String more, HistoryEntry... entries) {
        ClusterSnapshot snapshot = snapshot(more);
        var history = new NodeReport.ResourceHistory(
                "web", "ocf:heartbeat:Dummy", 0, List.of(entries), null, Element.of("lrm_resource"));
        return HistoryUnpacker.read(
                history,
                new NodeId("n1"),
                snapshot.configuration().primitive(new ResourceId("web")),
                new TreeMap<>(),
                snapshot);
    }

    /** Exit code and executor's status of the operation, then the role and what forbids the node. */
    @ParameterizedTest
    @CsvSource({
        "0, 0, STARTED, false, ''",
        "7, 0, STOPPED, false, ''",
        "8, 0, PROMOTED, false, ''",
        "1, 0, STARTED, true, ''",
        "2, 0, STOPPED, false, invalid parameter",
        "3, 0, STARTED, true, unimplemented",
        "4, 0, STARTED, true, insufficient privileges",
        "5, 0, STOPPED, false, not installed",
        "6, 0, STARTED, true, not configured",
        "7, 2, STARTED, true, ''",
        "0, 4, STARTED, false, ''",
        "1, 5, STARTED, true, hard error",
        "1, 6, STARTED, true, not configured",
        "1, 7, STOPPED, false, not installed",
        "5, 2, STOPPED, false, not installed",
    })
    void aProbe(int rc, int status, Role role, boolean failed, String banned) {
        ResourceState state = read("of-pacemaker\n", entry("monitor", 0, 2, rc, status, "0"));
        assertThat(state.role()).isEqualTo(role);
        assertThat(state.failed()).isEqualTo(failed);
        assertThat(state.banned()).isEqualTo(banned.equals("not configured") ? ResourceState.FATAL : banned);
    }

    /** Of a monitor after a start that went well. */
    @ParameterizedTest
    @CsvSource({
        "0, 0, STARTED, false, ''",
        "7, 0, STARTED, true, ''",
        "8, 0, PROMOTED, true, ''",
        "190, 0, STARTED, false, ''",
        "2, 0, STARTED, true, invalid parameter",
        "3, 0, STARTED, true, ''",
        "5, 2, STARTED, true, ''",
        "0, 4, STARTED, false, ''",
    })
    void aRecurringMonitor(int rc, int status, Role role, boolean failed, String banned) {
        ResourceState state =
                read("of-pacemaker\n", entry("start", 0, 2, 0, 0, "20"), entry("monitor", 10_000, 3, rc, status, "0"));
        assertThat(state.role()).isEqualTo(role);
        assertThat(state.failed()).isEqualTo(failed);
        assertThat(state.banned()).isEqualTo(banned);
    }

    /** Only a monitor may answer that it runs, but not well; and "not running" is no answer to a stop. */
    @ParameterizedTest
    @CsvSource({
        "start, 190, STARTED, true",
        "start, 8, PROMOTED, true",
        "demote, 8, STARTED, true",
        "stop, 0, STOPPED, false",
        "stop, 7, STARTED, true",
        "stop, 190, STARTED, true",
    })
    void otherOperations(String operation, int rc, Role role, boolean failed) {
        ResourceState state = read("", entry("start", 0, 2, 0, 0, "20"), entry(operation, 0, 3, rc, 0, "0"));
        assertThat(state.role()).isEqualTo(role);
        assertThat(state.failed()).isEqualTo(failed);
    }

    /** A failed start may have left something behind, which a plan for a running cluster never forgets by time. */
    @ParameterizedTest
    @CsvSource({"1", "7"})
    void anOldFailedStartIsForgottenOnPaperOnly(int rc) {
        HistoryEntry start = entry("start", 0, 2, rc, 0, "60");
        assertThat(read("of-pacemaker\n", start).role()).isEqualTo(Role.STOPPED);
        assertThat(read("", start).role()).isEqualTo(Role.STARTED);
    }

    /** The state counts these as possibly active until a stop succeeds, so a plan has to stop them. */
    @Test
    void inAClusterNoneOfTheseIsBelieved() {
        assertThat(read("", entry("monitor", 0, 2, 2, 0, "0")).failed()).isTrue();
        assertThat(read("", entry("start", 0, 2, 0, 4, "0")).failed()).isTrue();
        assertThat(read("", entry("monitor", 0, 2, 5, 4, "0")).failed()).isTrue();
        assertThat(read("", entry("monitor", 0, 2, 5, 0, "0")).failed()).isFalse();
        assertThat(read("", entry("monitor", 0, 2, 5, 7, "0")).failed()).isFalse();
    }

    @Test
    void anOldFailedStopIsNeverForgotten() {
        ResourceState state = read("of-pacemaker\n", entry("start", 0, 2, 0, 0, "90"), entry("stop", 0, 3, 1, 0, "60"));
        assertThat(state.role()).isEqualTo(Role.STARTED);
        assertThat(state.failed()).isTrue();
    }

    /** Pacemaker 2.1.5 does the same. The file system agent relies on it for a disk that no stop may unmount. */
    @ParameterizedTest
    @CsvSource({"0", "10000"})
    void aConfigurationErrorOfAMonitorOutlastsTheStop(int interval) {
        HistoryEntry monitor = entry("monitor", interval, 2, 6, 0, "3");
        HistoryEntry stop = entry("stop", 0, 3, 0, 0, "2");

        assertThat(read("", monitor, stop).role()).isEqualTo(Role.STOPPED);
        assertThat(read("", monitor, stop).bansEverywhere()).isTrue();
        assertThat(read("", monitor, stop, entry("start", 0, 4, 0, 0, "1")).banned())
                .isEmpty();
    }

    @Test
    void aConfigurationErrorOfAProbeOutlastsTheFailureTimeout() {
        HistoryEntry probe = entry("monitor", 0, 2, 6, 0, "90");
        HistoryEntry stop = entry("stop", 0, 3, 0, 0, "80");

        assertThat(read("", probe, stop).bansEverywhere()).isTrue();
        assertThat(read("of-pacemaker\n", probe, stop).bansEverywhere()).isFalse();
    }

    /** What was promoted stays so until a demotion, a start or a stop, though a monitor only says that it runs. */
    @Test
    void aMonitorThatFindsItRunningDemotesNothing() {
        HistoryEntry promoted = entry("promote", 0, 3, 0, 0, "20");
        HistoryEntry running = entry("monitor", 10_000, 5, 0, 0, "10");
        assertThat(read("", promoted, running).role()).isEqualTo(Role.PROMOTED);
        HistoryEntry demoted = entry("demote", 0, 4, 0, 0, "15");
        assertThat(read("", promoted, demoted, running).role()).isEqualTo(Role.STARTED);
    }

    @Test
    void aFailedNotificationSaysNothing() {
        HistoryEntry notice = entry("notify", 0, 3, 1, 0, "10");
        assertThat(read("", notice).known()).isFalse();
        assertThat(read("", entry("start", 0, 2, 0, 0, "20"), notice).failed()).isFalse();
    }

    /** The numbers of the transitions that asked for a start without an answer and for the stop. */
    @ParameterizedTest
    @CsvSource({"1, 2, STOPPED", "2, 2, STARTED", "3, 2, STARTED", "3, -1, STOPPED" // as pretended results have it
    })
    void whatIsUnderWayWasGivenUpOnceMoreWasAskedForLater(int start, int stop, Role role) {
        HistoryEntry begun = asked(start, entry("start", 0, -1, 193, -1, "0"));
        HistoryEntry stopped = asked(stop, entry("stop", 0, 2, 0, 0, "0"));
        assertThat(read("", begun, stopped).role()).isEqualTo(role);
    }

    private static HistoryEntry asked(int transition, HistoryEntry entry) {
        return HistoryEntry.of("web", entry.element().with("transition-key", "1:" + transition + ":0:test"));
    }
}
