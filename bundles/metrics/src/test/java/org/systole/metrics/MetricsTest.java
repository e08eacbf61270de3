package org.systole.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.core.command.Measures;
import org.systole.management.login.Listener;

class MetricsTest {
    private static final Duration SOON = Duration.ofSeconds(30);

    /** Exit code of promtool for what it would name otherwise. */
    private static final int COMPLAINS = 3;

    /** Whatever users call things, with the agents' terminal codes. */
    private static final String NASTY = "a&quot;b\\c&#10;d {e=&quot;f&quot;} &#x85;[31m\u00fc\u4e2d\ud83d\ude00";

    private final FakeCluster cluster = new FakeCluster();
    private final int port = Scraped.freePort();
    private final Metrics metrics = new Metrics(
            cluster,
            new MetricsSettings(
                    port,
                    new Listener("metrics", InetAddress.getLoopbackAddress(), "", "", Path.of("")),
                    true,
                    false,
                    List.of()));

    @TempDir
    Path directory;

    @AfterEach
    void end() {
        metrics.end();
    }

    private Map<String, Double> scrape() throws IOException, InterruptedException {
        Scraped answer = Scraped.of(port, "/metrics");
        assertThat(answer.status()).isEqualTo(200);
        return answer.series();
    }

    private void awaitSeries(String series, double value) {
        await().atMost(SOON)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> assertThat(scrape()).containsEntry(series, value));
    }

    @Test
    void opensThePortWhenTheNodeHasStarted() throws IOException {
        metrics.end();
        FakeCluster starting = new FakeCluster().group("web", "node1").starting(true);
        Path file = Files.writeString(directory.resolve("management.conf"), "metrics.port=" + port);
        Metrics waiting = new Metrics(starting, MetricsSettings.of(file));
        try {
            await().atMost(SOON).until(() -> starting.startingChecks() >= 3);
            assertThatThrownBy(this::scrape).isInstanceOf(IOException.class);

            starting.starting(false);
            awaitSeries("ha_cluster_corosync_quorate", 1);
        } finally {
            waiting.end();
        }
    }

    @Test
    void noSeriesDisappearsWithQuorum() throws IOException, InterruptedException {
        cluster.group("web", "node2").promotable("db").on("node1!", "db").fencing("node3", "confirmed", 1);
        awaitSeries("ha_cluster_corosync_quorate", 1);
        Set<String> before = scrape().keySet();

        cluster.quorate(false).node("node2", "unclean").node("node3", "unclean");
        awaitSeries("ha_cluster_corosync_quorate", 0);
        assertThat(scrape()).containsKeys(before.toArray(String[]::new)).containsEntry("systole_quorum_margin", -1.0);

        cluster.node("node2", "online").node("node3", "online").elected().quorate(true);
        awaitSeries("ha_cluster_corosync_quorate", 1);
        assertThat(scrape())
                .containsKeys(before.toArray(String[]::new))
                .containsEntry("systole_elections_total", 1.0)
                .containsEntry("systole_resource_running{resource=\"web-fs\"}", 1.0);
    }

    @Test
    void answersWhileThereIsNoCluster() throws IOException, InterruptedException {
        awaitSeries("ha_cluster_scrape_success{collector=\"pacemaker\"}", 0);
        assertThat(scrape())
                .containsEntry("systole_failover_duration_seconds_count{cause=\"node\",phase=\"total\"}", 0.0)
                .containsEntry("systole_maintenance_age_seconds", 0.0);
        assertThat(Scraped.of(port, "/health/ready").status()).isEqualTo(503);
    }

    @Test
    void countsWhatIsFencedFromNowOn() throws IOException, InterruptedException {
        cluster.group("web", "node2").fencing("node2", "confirmed", 1);
        awaitSeries("systole_fencing_total{node=\"node2\",outcome=\"confirmed\"}", 0);

        cluster.fencing("node2", "on", "confirmed", Instant.now().getEpochSecond() + 1);
        cluster.fencing("node2", "failed", Instant.now().getEpochSecond() + 1);

        awaitSeries("systole_fencing_total{node=\"node2\",outcome=\"failed\"}", 1);
        assertThat(scrape()).containsEntry("systole_fencing_total{node=\"node2\",outcome=\"confirmed\"}", 0.0);
    }

    @Test
    void tellsOperationsWithTheirLimitsNetworksAndAges() {
        cluster.option("maintenance-mode", "true")
                .measuring(new Measures(
                        new TreeMap<>(Map.of("eth1", new TreeSet<>(Set.of(new NodeId("node3"))))),
                        7,
                        List.of("eth0", "eth1")))
                .group("web", "node1");

        awaitSeries(
                "systole_operation_duration_seconds{interval=\"10.0\",operation=\"monitor\",resource=\"web-ip\"}", 1.5);
        awaitSeries(
                "systole_operation_timeout_seconds{interval=\"10.0\",operation=\"monitor\",resource=\"web-ip\"}", 20);
        awaitSeries("systole_networks_lost{node=\"node3\"}", 1);
        awaitSeries("systole_networks_lost{node=\"node2\"}", 0);
        awaitSeries("systole_clock_offset_seconds", 7);
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(scrape().get("systole_maintenance_age_seconds"))
                        .as("it was there before this process, so it is as old as the last change")
                        .isGreaterThan(3_000_000));
    }

    @Test
    void usersTextStaysTextInEveryForm() throws IOException, InterruptedException {
        Program.needed("/usr/bin/promtool", "prometheus");
        cluster.group(NASTY, "node1").promotable("db").on("node2!", "db");
        awaitSeries("ha_cluster_corosync_quorate", 1);

        Scraped plain = Scraped.of(port, "/metrics");
        Scraped packed = Scraped.of(port, "/metrics", "Accept-Encoding", "gzip");
        Scraped open = Scraped.of(port, "/metrics", "Accept", "application/openmetrics-text; version=1.0.0");

        assertThat(packed.series().keySet()).isEqualTo(plain.series().keySet());
        assertThat(open.type()).startsWith("application/openmetrics-text");
        assertThat(open.text()).endsWith("\n# EOF\n").containsOnlyOnce("# EOF");
        assertThat(plain.text()).contains("group=\"a\\\"b\\\\c\\nd {e=\\\"f\\\"} \u0085[31m\u00fc\u4e2d\ud83d\ude00\"");
        Path text = Files.writeString(directory.resolve("metrics.txt"), plain.text(), StandardCharsets.UTF_8);
        assertThat(Program.run(text, List.of("/usr/bin/promtool", "check", "metrics"), COMPLAINS))
                .as("the name is the field's")
                .isEqualTo("ha_cluster_pacemaker_fail_count non-histogram and non-summary metrics should not have"
                        + " \"_count\" suffix\n");
    }

    @Test
    void answersLoadBalancers() throws IOException, InterruptedException {
        cluster.group("web \u00fc", "node1");
        awaitSeries("ha_cluster_corosync_quorate", 1);

        assertThat(Scraped.of(port, "/health/live").status()).isEqualTo(200);
        assertThat(Scraped.of(port, "/health/ready").text()).isEqualTo("node1 is online\n");
        assertThat(Scraped.of(port, "/health/group/web%20%C3%BC").status()).isEqualTo(200);
        assertThat(Scraped.of(port, "/health/group/web%20%C3%BC?role=promoted").status())
                .isEqualTo(503);
        assertThat(Scraped.of(port, "/health/group/other").status()).isEqualTo(404);
        assertThat(Scraped.of(port, "/health/group/web%20%C3%BC?rolle=x").status())
                .isEqualTo(400);
        assertThat(Scraped.of(port, "/elsewhere").text()).contains("/metrics");
    }

    @Test
    void badSettingsAreToldAndTheUsualOnesUsed() throws IOException {
        Path file = directory.resolve("management.conf");
        assertThat(MetricsSettings.of(file).port()).isEqualTo(9664);
        Files.writeString(file, "metrics.port=99999\nmetrics.address=everywhere\nmetrics.prt=1\njmx.port=1\n");
        MetricsSettings bad = MetricsSettings.of(file);
        assertThat(bad.port()).isEqualTo(9664);
        assertThat(bad.address().isLoopbackAddress()).isTrue();
        assertThat(bad.problems()).hasSize(3).anyMatch(p -> p.contains("unknown setting metrics.prt"));
        Files.writeString(file, "metrics.port=0\nmetrics.address=0.0.0.0\n");
        assertThat(MetricsSettings.of(file))
                .isEqualTo(new MetricsSettings(
                        0,
                        new Listener("metrics", InetAddress.getByName("0.0.0.0"), "", "", directory),
                        false,
                        false,
                        List.of()));
    }

    @Test
    void anotherAddressNeedsAStatementForGuestsAndForTls() throws IOException {
        Path file = directory.resolve("management.conf");
        assertThat(MetricsSettings.of(Files.writeString(file, "metrics.address=192.0.2.1\nmetrics.guests=yes")))
                .extracting(MetricsSettings::guests, MetricsSettings::asksForLogin)
                .containsExactly(true, false);
        assertThat(MetricsSettings.of(Files.writeString(file, "metrics.address=192.0.2.1\nmetrics.guests=no")))
                .extracting(MetricsSettings::guests, MetricsSettings::asksForLogin)
                .containsExactly(false, true);
    }

    @Test
    void underAclsGuestsGetTheHealthButNoName() throws IOException, InterruptedException {
        cluster.group("web", "node2").node("node3", "unclean");
        awaitSeries("ha_cluster_corosync_quorate", 1);
        assertThat(Scraped.of(port, "/health/cluster").text()).contains("node3");

        cluster.option("enable-acl", "true").elected();

        await().atMost(SOON)
                .untilAsserted(
                        () -> assertThat(Scraped.of(port, "/metrics").text()).startsWith("login is unavailable"));
        for (Map.Entry<String, Integer> check :
                Map.of("ready", 200, "cluster", 503, "group/web", 503).entrySet()) {
            Scraped health = Scraped.of(port, "/health/" + check.getKey());
            assertThat(health.status()).isEqualTo(check.getValue());
            assertThat(health.text()).doesNotContain("node", "web");
        }
    }

    @Test
    void whereGuestsMayNotReadLoadBalancersStillDo() throws IOException, InterruptedException {
        metrics.end();
        Path file =
                Files.writeString(directory.resolve("management.conf"), "metrics.guests=never\nmetrics.port=" + port);
        assertThat(MetricsSettings.of(file).problems())
                .singleElement()
                .asString()
                .contains("using no");
        cluster.group("web", "node1");
        Metrics closed = new Metrics(cluster, MetricsSettings.of(file));
        try {
            await().atMost(SOON)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> Scraped.of(port, "/health/ready").status() == 200);
            assertThat(Scraped.of(port, "/metrics").text()).startsWith("login is unavailable");
        } finally {
            closed.end();
        }
    }
}
