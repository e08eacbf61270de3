package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.chaos.NodeClocks;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.SystoleStack;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.platform.PlugInBuilder;

/** Provokes problems on a running cluster, and finds the same verdict in every interface. */
@Tag("cluster")
@Timeout(value = 25, unit = TimeUnit.MINUTES)
class ProblemCodesIT {
    private static final String BASE = "/var/lib/systole";
    private static final String MAP = "systole stonith update power pcmk_host_map='node1:plug-node1;node2:plug-node2;";
    private static final String FULL_MAP = MAP + "node3:plug-node3'";

    /**
     * These need a PVFS2 set-up, a pair, further machines, a replaced Raft log, an unfinished upgrade, or last
     * only for a moment. {@link FailoverTargetsIT} provokes the failed check, with a stock agent,
     * {@link PossiblyActiveIT} the crash loop, and {@link RebootIT} the unreachable service, with a second network.
     * {@link FailoverEvidenceIT} has the failed disk and the unfenced mount, and the tests in the package
     * {@code pvfs2} have the problems of files, data and composite services.
     */
    private static final List<String> NOT_PROVOKED = List.of(
            "client-check-failed",
            "data-at-risk",
            "disk-failed",
            "diverged-logs",
            "duplicate-name",
            "failover-check-failed",
            "failover-unchecked",
            "other",
            "peer-awaited",
            "pvfs2-server-missing",
            "resource-crashing",
            "resource-unreachable",
            "service-down",
            "shared-file",
            "shared-file-conflict",
            "storage-creation",
            "unfenced-mount",
            "unprobed-node",
            "unrecorded-resource");

    private final Set<String> provoked = new TreeSet<>();
    private TestCluster cluster;

    @Test
    void everyInterfaceShowsEveryProblem(@TempDir Path directory) throws Exception {
        try (TestCluster started = TestCluster.start(
                "problem-codes", ClusterSpec.ofNodes(3).withDatabase().withSmallDisks(), SystoleStack::new)) {
            cluster = started;
            Files.copy(
                    new PlugInBuilder(directory).fromResource("demo.status", "demo/StatusWriter.java"),
                    cluster.bed().inside("node1", "/var/tmp/status.jar"));
            repair("systole plugin install /var/tmp/status.jar");
            failedStarts();
            shutdown();
            configuration();
            resources();
            localFaults();
            lostNodes();
            provoked.addAll(NOT_PROVOKED);
            assertThat(provoked).containsExactlyElementsOf(new StatusInterfaces(cluster).allCodes());
        }
    }

    private void failedStarts() {
        cluster.bed().nodes().forEach(node -> cluster.require(node, "touch /run/refused.fail-start"));
        provoke(
                "systole property set failure-retry=false; systole resource create refused ocf:test:Daemon port=8002",
                "resource-banned");
        repair("systole resource delete refused --force; systole property set failure-retry=true");
    }

    private void shutdown() {
        run("systole resource create kept ocf:pacemaker:Dummy state=/run/kept --disabled;"
                + " systole resource create slow ocf:heartbeat:Delay startdelay=0 stopdelay=25 mondelay=0"
                + " op stop timeout=60s --disabled; for r in kept slow; do systole constraint location $r prefers node3;"
                + " systole resource enable $r --wait; done; systole resource update kept meta is-managed=false");
        CompletableFuture<Void> stopped = CompletableFuture.runAsync(
                () -> cluster.stack().stop("node3"), Thread.ofPlatform().daemon()::start);
        expect("node-stopping");
        stopped.join();
        expect("left-running");
        cluster.bed().startNode("node3");
        // This is refused until node3 has joined, because it would be fenced.
        await().atMost(TestCluster.LIMIT).untilAsserted(() -> run("systole resource update kept meta is-managed=true"));
        repair("crm_resource --wait; systole resource delete kept --force; systole resource delete slow --force");
    }

    private void configuration() {
        provoke("systole standby node3", "node-standby");
        repair("systole acknowledge node-standby:node3 for=15s");
        expect("node-standby");
        repair("systole online node3");
        provoke("systole attribute set node3 systole-reboot=unreadable", "reboot-halted");
        repair("systole reboot release node3");
        provoke(
                "for n in 1 3; do crm_resource -B -r service -N node$n; done",
                "leftover-constraint",
                "failover-no-target");
        repair("crm_resource -U -r service");
        provoke(MAP + "node3:plug-node2'", "shared-outlet");
        repair(FULL_MAP);
        provoke(
                "systole stonith create spare fence_relay pcmk_host_map=node1:plug-node1; cibadmin -C -o configuration -X '<fencing-topology>"
                        + "<fencing-level id=\"l\" target=\"node3\" index=\"1\" devices=\"spare\"/></fencing-topology>'",
                "fence-device",
                "failover-no-fencing");
        repair("cibadmin -D -X '<fencing-level id=\"l\"/>'; systole stonith delete spare --force");
        assertThat(cluster.run("node1", "systole alert create pager command").text())
                .contains("lacks the required parameter");
        provoke("systole alert create hook webhook recipient http://127.0.0.1:9/", "alert-failing");
        repair("systole alert delete hook");
        provoke(
                "systole resource create locked ocf:pacemaker:Dummy state=/run/locked --wait;"
                        + " echo hidden-value | systole secret set locked passwd; crm_resource --wait;"
                        + " cibsecret delete locked passwd --no-cib",
                "secret-missing");
        repair("echo hidden-value | systole secret set locked passwd; systole resource delete locked --force");
    }

    private void resources() {
        provoke(
                "for n in 1 3 2; do crm_resource -B --promoted -r database -N node$n; done",
                "no-primary",
                "resource-stopped");
        repair("crm_resource -U -r database");
        provoke("crm_resource --fail -r replica -N node3", "instance-failed");
        repair("crm_resource --cleanup");
        provoke(
                "systole resource create slow ocf:heartbeat:Delay startdelay=15 stopdelay=0 mondelay=0",
                "resource-changing");
        repair("systole resource delete slow --force");
        provoke(
                "systole resource create slow ocf:pacemaker:Dummy state=/run/slow op monitor interval=1s OCF_CHECK_LEVEL=40 on-fail=block --disabled; systole constraint location slow prefers node1; systole resource enable slow --wait; echo 190 > /run/slow",
                "resource-degraded");
        provoke("echo 1 > /run/slow", "resource-failed");
        repair("rm /run/slow; crm_resource --cleanup -r slow; systole resource delete slow --force");
        repair("systole resource create flag ocf:pacemaker:Dummy state=/run/flag; crm_resource --wait");
        run("systole resource update flag meta is-managed=false");
        cluster.bed().nodes().forEach(node -> cluster.require(node, "touch /run/flag"));
        provoke("crm_resource --refresh -r flag", "resource-multiple-active");
        repair(
                "systole resource update flag meta is-managed=true; crm_resource --wait; systole resource delete flag --force");
        // While the disk is not mounted, so that the first probe succeeds.
        run("systole resource disable service; crm_resource --wait; systole resource create twin Filesystem"
                + " device=LABEL=label0 directory=/san/twin fstype=ext4 --disabled --force; crm_resource --wait");
        repair("systole resource enable service; crm_resource --wait");
        provoke(
                "systole constraint location twin avoids $(crm_resource -Q -W -r disk); systole resource enable twin",
                "recovery-blocked");
        repair("systole resource delete twin --force");
    }

    private void localFaults() throws IOException {
        cluster.require(
                "node3",
                "cd " + BASE
                        + "; chmod 644 authkeys; echo text > deploy/broken.jar; fallocate -l $(($(df -m --output=avail var | tail -1) - 50))M var/filler");
        expect("settings", "plugin", "disk");
        cluster.require("node3", "cd " + BASE + "; chmod 600 authkeys; rm deploy/broken.jar var/filler");
        LinkCuts links = new LinkCuts(cluster.bed());
        links.only((from, to) -> from == 1 && to == 3);
        expect("network");
        links.only((from, to) -> false);
        expect();
        FrozenDirectory frozen = FrozenDirectory.freeze(cluster.bed(), "node3", BASE + "/var");
        try (frozen) {
            cluster.run("node1", "timeout 5 crm_attribute -N node1 -n note -v 1");
            expect("node-stalled");
        }
        expect();
        links.only((from, to) -> true);
        expect("no-quorum");
        links.only((from, to) -> false);
        expect();
    }

    private void lostNodes() throws IOException {
        run(MAP + "'; systole property set maintenance-mode=true");
        cluster.cutPower("node3");
        expect("maintenance", "status-incomplete");
        // If node3 was the coordinator, the outcome is unknown until another node has taken over.
        await().atMost(TestCluster.LIMIT).untilAsserted(() -> run("systole property set maintenance-mode=false --yes"));
        expect("node-unclean", "fencing-blocked");
        for (String node : List.of("node1", "node2")) {
            cluster.require(node, "systole status --json | grep -q '\"kind\":\"no-attempt\"'");
        }
        provoke(FULL_MAP, "node-offline", "failover-no-quorum");
        cluster.restorePower("node3");
        expect();
        repair("systole fence release --reason 'forget the fencings of earlier steps'");
        fenceForFailedStop();
        expect();
        fenceForFailedStop();
        expect("circuit-breaker");
        repair("stonith_admin --release-brake --reason test");

        cluster.stack().stop("node3");
        NodeClocks.disableSharedMemory(cluster.bed().pid1("node3").orElseThrow());
        NodeClocks.setOffset(cluster.bed(), "node3", 600);
        cluster.bed().startNode("node3", NodeClocks.ENVIRONMENT);
        expect("clock");
        cluster.stack().stop("node3");
        provoke("systole remove node3 --keep; systole property set two-node=false", "two-node");
    }

    private void fenceForFailedStop() {
        int before = cluster.fencings().size();
        run(
                "systole resource create stuck ocf:test:Daemon port=8001; crm_resource -M -r stuck -N node3 || true; crm_resource --wait");
        cluster.require("node3", "touch /run/stuck.fail-stop");
        run("crm_resource -U -r stuck; systole resource disable stuck");
        await().atMost(TestCluster.LIMIT).until(() -> cluster.fencings().size() > before);
        cluster.awaitSettled();
        run("systole resource delete stuck");
    }

    private void run(String script) {
        cluster.require("node1", script);
    }

    private void provoke(String script, String... codes) {
        run(script);
        expect(codes);
    }

    private void repair(String script) {
        provoke(script);
    }

    /** Without codes, expects HEALTHY. */
    private void expect(String... codes) {
        await().atMost(Duration.ofSeconds(75))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> {
                    List<String> problems = new StatusInterfaces(cluster).agreedProblems();
                    assertThat(problems.isEmpty())
                            .as("%s has %s", problems, List.of(codes))
                            .isEqualTo(codes.length == 0);
                    Stream.of(codes)
                            .forEach(code -> assertThat(problems).containsAnyOf("critical " + code, "warning " + code));
                });
        provoked.addAll(List.of(codes));
    }
}
