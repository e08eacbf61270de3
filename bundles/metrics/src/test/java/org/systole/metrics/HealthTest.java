package org.systole.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import org.junit.jupiter.api.Test;

class HealthTest {
    private final FakeCluster cluster = new FakeCluster()
            .group("web", "node1")
            .group("mail", "node2")
            .promotable("db")
            .on("node1!", "db");

    private Health group(String name, String role) {
        return Health.of(Reading.of(cluster.snapshot()), name, role);
    }

    private Health ready() {
        return Health.ready(Reading.of(cluster.snapshot()));
    }

    @Test
    void aGroupIsHereWhenAllOfItRuns() {
        assertThat(group("web", "")).isEqualTo(new Health(200, "web runs on node1"));
        assertThat(group("mail", "")).isEqualTo(new Health(503, "not running on node1: mail-fs, mail-ip"));
        assertThat(group("web-fs", "").status()).isEqualTo(200);

        cluster.failed("web-fs", true);

        assertThat(group("web", "")).isEqualTo(new Health(503, "not running on node1: web-fs"));
        assertThat(group("web-ip", "").status()).isEqualTo(200);
    }

    @Test
    void theMetricOfAGroupAgrees() {
        cluster.failed("web-fs", true);

        assertThat(OwnNames.of(Reading.of(cluster.snapshot())))
                .filteredOn(family -> family.getMetadata().getName().equals("systole_group_running"))
                .flatMap(family -> ((GaugeSnapshot) family).getDataPoints())
                .map(point -> point.getLabels().get("group") + " " + point.getValue())
                .containsExactlyInAnyOrder("web 0.0", "mail 1.0");
    }

    @Test
    void aRoleCanBeAskedFor() {
        assertThat(group("db-clone", "promoted").status()).isEqualTo(200);
        assertThat(group("db", "Promoted").status()).isEqualTo(200);
        assertThat(group("db", "unpromoted").status()).isEqualTo(503);
        cluster.on("node1", "db");
        assertThat(group("db", "promoted").text()).isEqualTo("not running on node1 as promoted: db");
        assertThat(group("db", "").status()).isEqualTo(200);
        assertThat(group("db", "king").status()).isEqualTo(400);
        assertThat(group("dbs", "").status()).isEqualTo(404);
    }

    @Test
    void withoutQuorumThePolicyCounts() {
        cluster.quorate(false);
        assertThat(group("web", "").status()).isEqualTo(503);
        cluster.option("no-quorum-policy", "freeze").quorate(false);
        assertThat(group("web", "").status()).isEqualTo(200);
    }

    @Test
    void aNodeIsReadyWhenItMayRunServices() {
        assertThat(ready()).isEqualTo(new Health(200, "node1 is online"));
        cluster.quorate(false);
        assertThat(ready()).isEqualTo(new Health(503, "node1 has no quorum"));
    }
}
