package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Layout;
import org.systole.itests.fixture.TestCluster;

/** The recorded outages of a service agree with what its client has measured. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class OutageRecordsIT {
    private static final Pattern OUTAGE = Pattern.compile("\\{\"service\":\"service\",\"cause\":.*?}}");
    private static final long TOLERANCE_MILLIS = 1000;

    private TestCluster cluster;

    @Test
    void aPowerCutIsRecordedOnceAndSurvivesAFailbackAndARestartOfAllNodes() throws IOException {
        ClusterSpec spec = ClusterSpec.of(Layout.THREE_VOTERS).withSecondChoice("node1");
        try (TestCluster started = TestCluster.start("outage-records", spec)) {
            cluster = started;
            String powerCut = cutPowerOf("node2", "node1");

            cluster.restorePower("node2");
            cluster.startSoftware("node2");
            cluster.awaitSettled();
            long since = System.nanoTime();
            cluster.require("node1", "systole move service node2");
            cluster.awaitService("node2");
            String failback = awaitOutage(2);
            assertThat(failback).contains("\"cause\":\"move\"", "\"planned\":true");
            // The record begins with the decision to stop, and the daemon serves until it is stopped.
            assertAgreesWithClient(failback, since, 2000 + TOLERANCE_MILLIS);

            since = System.nanoTime();
            cluster.onEachNode(cluster::cutPower);
            cluster.onEachNode(cluster::restorePower);
            cluster.awaitService("node.");
            String blackout = awaitOutage(3);
            assertThat(blackout).contains("\"cause\":\"node-lost\"");
            // The nodes note every five seconds that they are active.
            assertAgreesWithClient(blackout, since, 5000 + TOLERANCE_MILLIS);

            cluster.awaitSettled();
            for (String node : cluster.members()) {
                assertThat(outages(node)).as(node).containsExactly(powerCut, failback, blackout);
            }
            assertThat(cluster.require("node3", "systole history"))
                    .contains("service was down for", "node confirmed down");
            String report = cluster.require("node3", "systole availability service --since 1h");
            System.out.println(report);
            assertThat(report).containsPattern("service +running +\\d\\d?\\.\\d{3}% +2 ");
        }
    }

    @Test
    void theLossOfTheLeaderThatRunsTheServiceIsRecorded() throws IOException {
        try (TestCluster started = TestCluster.start("outage-records-pair", ClusterSpec.of(Layout.PAIR))) {
            cluster = started;
            String leader = cluster.require("node1", "crmadmin -D -q").strip();
            if (!leader.equals("node2")) {
                cluster.require("node1", "systole move service " + leader);
                cluster.awaitService(leader);
                awaitOutage(1);
                cluster.awaitSettled();
            }
            cutPowerOf(leader, leader.equals("node1") ? "node2" : "node1");
        }
    }

    @Test
    void theLossOfAWorkerAndARestartAreRecorded() throws IOException {
        try (TestCluster started = TestCluster.start("outage-records-workers", ClusterSpec.of(Layout.TWO_WORKERS))) {
            cluster = started;
            cutPowerOf("node2", "node1");

            cluster.require("node3", "systole resource restart service");

            assertThat(awaitOutage(2)).contains("\"cause\":\"restart\"", "\"planned\":true");
        }
    }

    private String cutPowerOf(String node, String survivor) {
        int before = outages(survivor).size();
        long since = System.nanoTime();
        cluster.cutPower(node);
        cluster.awaitService(survivor);
        String outage = awaitOutage(survivor, before + 1);
        assertThat(outage)
                .contains(
                        "\"cause\":\"node-lost\"",
                        "\"planned\":false",
                        "\"node\":\"" + node + "\"",
                        "\"target\":\"" + survivor + "\"",
                        "\"fenced\":");
        assertAgreesWithClient(outage, since, TOLERANCE_MILLIS);
        return outage;
    }

    private void assertAgreesWithClient(String outage, long since, long toleranceMillis) {
        Matcher duration = Pattern.compile("\"duration_ms\":(\\d+)").matcher(outage);
        assertThat(duration.find()).isTrue();
        long measured = cluster.longestOutage(since).toMillis();
        System.out.println("the client measured " + measured + " ms for " + outage);
        assertThat(Long.parseLong(duration.group(1))).as(outage).isCloseTo(measured, within(toleranceMillis));
    }

    private String awaitOutage(int number) {
        return awaitOutage("node1", number);
    }

    private String awaitOutage(String node, int number) {
        List<String> all = await().atMost(TestCluster.LIMIT)
                .until(
                        () -> outages(node),
                        found -> found.size() >= number
                                && found.get(found.size() - 1).contains("\"outcome\":\"recovered\""));
        assertThat(all).hasSize(number);
        return all.get(number - 1);
    }

    private List<String> outages(String node) {
        return OUTAGE.matcher(cluster.run(node, "systole availability --output-as=json")
                        .output())
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
