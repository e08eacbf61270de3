package org.systole.core.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.node.health.RecentReports.Report;

class RecentReportsTest {
    private static final NodeId NODE = new NodeId("n2");
    private static final Incarnation INCARNATION = new Incarnation("uuid", "boot", 1);
    private static final Map<NodeId, Incarnation> MEMBERS = Map.of(NODE, INCARNATION);

    private long nanos;
    private final RecentReports reports = new RecentReports(() -> nanos);

    @Test
    void aForwardedReportExpiresByItsOriginalAge() {
        reports.add(NODE, INCARNATION, new Report(RecentReports.MAX_AGE.minusSeconds(2), List.of(), List.of()));

        nanos += Duration.ofSeconds(1).toNanos();
        assertThat(reports.all(MEMBERS)).containsOnlyKeys(NODE);
        nanos += Duration.ofSeconds(1).toNanos();
        assertThat(reports.all(MEMBERS)).isEmpty();
    }

    @Test
    void anOlderReportDoesNotReplaceANewerOne() {
        reports.add(
                NODE,
                INCARNATION,
                new Report(Duration.ofSeconds(1), List.of(ProblemCode.DISK.of("", "first")), List.of()));
        reports.add(
                NODE,
                INCARNATION,
                new Report(Duration.ofSeconds(1), List.of(ProblemCode.DISK.of("", "second")), List.of()));
        reports.add(
                NODE,
                INCARNATION,
                new Report(Duration.ofSeconds(2), List.of(ProblemCode.DISK.of("", "older")), List.of()));

        assertThat(reports.all(MEMBERS).get(NODE).problems())
                .extracting(Problem::cause)
                .containsExactly("second");
    }

    @Test
    void theReportOfANodeThatLeftIsDropped() {
        reports.add(NODE, INCARNATION, new Report(Duration.ofSeconds(0), List.of(), List.of()));

        reports.retain(Set.of());

        assertThat(reports.all(MEMBERS)).isEmpty();
    }
}
