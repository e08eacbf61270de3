package org.systole.core.command.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.console.Insight.Overview;

class NodeInsightTest {
    private Instant now = FakeCluster.NOW;

    /** A clock that the test sets. */
    private final Clock clock = new Clock() {
        @Override
        public ZoneOffset getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return now;
        }
    };

    private final FakeCluster cluster =
            FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).planning();

    private final NodeInsight insight = new NodeInsight(cluster, PlanForecast.withScheduler(FakeCluster.CLOCK), clock);

    @Test
    void readsASnapshotOnceButNotForEver() {
        Overview first = insight.overview();

        now = now.plusSeconds(30);
        assertThat(insight.overview()).isSameAs(first);

        now = now.plusSeconds(31);
        assertThat(insight.overview()).isNotSameAs(first).isNotEqualTo(first);
    }

    @Test
    void answersEveryQuestionOfTheSameCluster() {
        assertThat(insight.causes()).containsKey("server1");
        assertThat(insight.ifLost("node2")).containsOnlyKeys("server1");
        assertThat(insight.story("server1").operations()).isNotEmpty();
    }
}
