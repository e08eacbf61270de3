package org.systole.core.node.health;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.Wait;
import org.systole.core.node.health.RecentReports.Report;
import org.systole.core.state.ClusterState;

class StatusReportTest {
    private static final NodeId NODE = new NodeId("n2");

    private static Report report(Duration age, List<Problem> problems) {
        return new Report(age, problems, List.of());
    }

    private static StatusReport of(Report report) {
        return new StatusReport(7, new TreeMap<>(Map.of(NODE, report)));
    }

    @Test
    void aNodeWithoutProblemsIsListedWithItsAge() {
        StatusReport sent = of(report(Duration.ofSeconds(3), List.of()));

        assertThat(StatusReport.decode(sent.encode())).isEqualTo(sent);
    }

    @Test
    void omittedProblemsAreCountedAndTheCountSurvivesForwarding() {
        List<String> problems =
                IntStream.rangeClosed(1, 30).mapToObj(n -> "problem " + n).toList();

        StatusReport received = StatusReport.decode(
                of(report(Duration.ZERO, ProblemCode.DISK.each(NODE, problems))).encode());

        assertThat(received.nodes().get(NODE).problems())
                .extracting(Problem::cause)
                .hasSize(20)
                .endsWith("problem 19", "11 more problems; run 'systole status' on n2");
        assertThat(StatusReport.decode(received.encode())).isEqualTo(received);
    }

    @Test
    void aSpecificRemedyReachesTheOtherNodes() {
        Problem general = ProblemCode.DISK.of(NODE, "disk full");
        StatusReport sent = of(report(Duration.ZERO, List.of(general, general.withRemedy("Delete old logs."))));

        assertThat(StatusReport.decode(sent.encode())).isEqualTo(sent);
    }

    @Test
    void waitsReachTheOtherNodesBesideTheProblemsButNotFromARestrictedWorker() {
        List<Wait> waits = List.of(
                new Wait(Wait.Kind.STARTUP, List.of("n1", "n3"), "initdead", Optional.of(Instant.ofEpochSecond(9)), ""),
                new Wait(Wait.Kind.OPERATION_REFUSED, List.of(), "no agent", Optional.empty(), "Install it."));
        StatusReport sent = of(new Report(Duration.ZERO, List.of(), waits));

        assertThat(StatusReport.decode(sent.encode())).isEqualTo(sent);
        assertThat(StatusReport.decode(WorkerStatusReports.ownPart(NODE, ClusterState.empty(), sent.encode())))
                .isEqualTo(of(report(Duration.ZERO, List.of())));
    }

    @Test
    void aWaitOfALaterVersionIsIgnored() {
        byte[] sent = "<status><node name='n2'><wait kind='new' text='x' until='1'/></node></status>".getBytes(UTF_8);

        assertThat(StatusReport.decode(sent).nodes().get(NODE).waits()).isEmpty();
    }

    @Test
    void aRestrictedWorkerCannotSupplyARemedy() {
        Problem general = ProblemCode.DISK.of(NODE, "disk full");
        StatusReport sent = of(report(Duration.ZERO, List.of(general.withRemedy("Run: systole fence n1"))));

        assertThat(StatusReport.decode(WorkerStatusReports.ownPart(NODE, ClusterState.empty(), sent.encode())))
                .isEqualTo(of(report(Duration.ZERO, List.of(general))));
    }

    @Test
    void aProblemOfALaterVersionHasTheCodeOther() {
        byte[] sent =
                "<status><node name='n2'><problem code='future' text='disk full'/></node></status>".getBytes(UTF_8);

        assertThat(StatusReport.decode(sent).nodes().get(NODE).problems())
                .containsExactly(ProblemCode.OTHER.of(NODE, "disk full"));
    }
}
