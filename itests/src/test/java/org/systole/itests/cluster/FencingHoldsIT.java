package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.RelayedFenceDevice;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;
import org.systole.testbed.story.StoryCluster;

/** A confirmed fencing means what it says, judged by mounts, addresses, processes and the device's own log. */
@Tag("cluster")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class FencingHoldsIT {
    private static final Duration LIMIT = Duration.ofMinutes(4);

    /** Several times the dwell of the devices, after which a reboot would switch the node on. */
    private static final Duration PAST_DWELL = Duration.ofSeconds(4);

    @Test
    void aFabricFencingLastsUntilTheNodeHasRebooted() throws Exception {
        try (TestCluster prepared = TestCluster.prepare("fabric-fencing", ClusterSpec.ofExample(5));
                RelayedFenceDevice ports =
                        new RelayedFenceDevice(prepared.bed(), prepared.bed()::detachPort, prepared.bed()::plug)) {
            StoryCluster cluster = prepared.example();
            Bed bed = cluster.bed();
            String map = bed.nodes().stream()
                    .map(node -> node + ":" + RelayedFenceDevice.plug(node))
                    .collect(Collectors.joining(";"));
            String provides =
                    "<meta_attributes id='ports-m'>" + pair("ports", "provides", "unfencing") + "</meta_attributes>";
            String victim = start(prepared, device("ports", pair("ports", "pcmk_host_map", map), provides));

            String heir = freezeUntilRecovered(cluster, victim);
            bed.resume(victim);

            await().during(PAST_DWELL)
                    .atMost(LIMIT)
                    .untilAsserted(
                            () -> assertThat(ports.commands(victim)).last().isEqualTo("off"));
            assertThat(run(bed, victim, "findmnt", "-n", "-o", "TARGET")).contains("/san/0");
            assertThat(run(bed, victim, "ip", "-o", "address")).contains(cluster.address(0) + "/");
            assertThat(bed.processesOf(victim)).isNotEmpty();
            await().atMost(LIMIT).until(() -> isServedBy(cluster, heir));
            Programs.Ended tooEarly = bed.exec(LIMIT, heir, "stonith_admin", "--unfence", victim);
            assertThat(ports.commands(victim)).containsExactly("on", "off");
            assertThat(tooEarly.exit()).isNotZero();
            assertThat(tooEarly.text()).contains("Reboot it", "--rebooted");

            bed.powerCut(victim);
            bed.startNode(victim);
            assertThat(run(bed, heir, "stonith_admin", "--unfence", victim, "--rebooted"))
                    .contains(victim);
            await().atMost(LIMIT)
                    .until(() -> StoryCluster.online(cluster.status(heir)).contains(victim));
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(ports.commands(victim))
                            .as("unfenced by the operator, then by the cluster when it joined")
                            .containsExactly("on", "off", "on", "on"));
        }
    }

    @Test
    void aDeviceSwitchesItsOwnPlugOffAlthoughAnUnknownPlugReadsAsOff() throws Exception {
        try (TestCluster prepared = TestCluster.prepare("own-plug", ClusterSpec.ofExample(5));
                RelayedFenceDevice power =
                        new RelayedFenceDevice(prepared.bed(), prepared.bed()::powerCut, prepared.bed()::boot)) {
            StoryCluster cluster = prepared.example();
            String devices = cluster.bed().nodes().stream()
                    .map(node -> device(
                            "power-" + node,
                            pair(node, "plug", RelayedFenceDevice.plug(node))
                                    + pair(node, "pcmk_host_list", node)
                                    + pair(node, "missing_as_off", "1"),
                            ""))
                    .collect(Collectors.joining());
            String victim = start(prepared, devices);
            List<ProcessHandle> processes = cluster.bed().processesOf(victim);

            freezeUntilRecovered(cluster, victim);

            assertThat(cluster.doublings()).isEmpty();
            assertThat(processes).isNotEmpty().noneMatch(ProcessHandle::isAlive);
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(power.commands(victim)).containsExactly("off", "on"));
        }
    }

    private static String pair(String owner, String name, String value) {
        return "<nvpair id='" + owner + "-" + name + "' name='" + name + "' value='" + value + "'/>";
    }

    private static String device(String id, String parameters, String meta) {
        return "<primitive id='" + id + "' class='stonith' type='fence_relay'><instance_attributes id='" + id + "-p'>"
                + parameters + pair(id, "dwell", "1") + "</instance_attributes>" + meta + "</primitive>";
    }

    /** Starts the example with these devices in place of its own, and returns the node that serves the first group. */
    private static String start(TestCluster prepared, String devices) throws IOException {
        StoryCluster cluster = prepared.example();
        for (String node : cluster.bed().nodes()) {
            Path cib = cluster.bed().inside(node, "/var/lib/systole/cib.xml");
            Files.writeString(
                    cib,
                    Files.readString(cib)
                            .replaceAll("(?s)<primitive [^>]*class=\"stonith\".*?</primitive>", "")
                            .replace("</resources>", devices + "</resources>"));
        }
        prepared.startNodes();
        await().atMost(LIMIT).until(() -> cluster.served().size() == cluster.groups());
        return await().atMost(LIMIT)
                .until(() -> cluster.serving(0), serving -> serving.isPresent())
                .orElseThrow();
    }

    /** Freezes all processes of the node, and returns the other node that answers the client of the first group. */
    private static String freezeUntilRecovered(StoryCluster cluster, String victim) {
        List<String> others =
                cluster.bed().nodes().stream().filter(n -> !n.equals(victim)).toList();
        cluster.bed().pause(victim);
        return await().atMost(LIMIT)
                .until(
                        () -> others.stream()
                                .filter(node -> isServedBy(cluster, node))
                                .findFirst(),
                        heir -> heir.isPresent())
                .orElseThrow();
    }

    private static boolean isServedBy(StoryCluster cluster, String node) {
        return cluster.client()
                .latest(cluster.address(0))
                .filter(answer -> answer.text().endsWith(" " + node))
                .isPresent();
    }

    private static String run(Bed bed, String node, String... command) {
        Programs.Ended ended = bed.exec(LIMIT, node, command);
        assertThat(ended.exit()).as(ended.text()).isZero();
        return ended.output();
    }
}
