package org.systole.core.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.node.health.RecentReports.Report;

class RecentReportsTest {
    private static final NodeId NODE = new NodeId("n2");

    private long nanos;
    private final RecentReports reports = new RecentReports(() -> nanos);

    @Test
    void aForwardedReportExpiresByItsOriginalAge() {
        reports.add(NODE, new Report(RecentReports.MAX_AGE.minusSeconds(2), List.of()));

        nanos += Duration.ofSeconds(1).toNanos();
        assertThat(reports.all()).containsOnlyKeys(NODE);
        nanos += Duration.ofSeconds(1).toNanos();
        assertThat(reports.all()).isEmpty();
    }

    @Test
    void anOlderReportDoesNotReplaceANewerOne() {
        reports.add(NODE, new Report(Duration.ofSeconds(1), List.of("first")));
        reports.add(NODE, new Report(Duration.ofSeconds(1), List.of("second")));
        reports.add(NODE, new Report(Duration.ofSeconds(2), List.of("older")));

        assertThat(reports.all().get(NODE).problems()).containsExactly("second");
    }

    @Test
    void theReportOfANodeThatLeftIsDropped() {
        reports.add(NODE, new Report(Duration.ofSeconds(0), List.of()));

        reports.retain(Set.of());

        assertThat(reports.all()).isEmpty();
    }
}
