package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.platform.RolloutBundles;
import org.systole.itests.platform.SetBundles;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/** Installs, updates and removes a plug-in on real nodes, also while nodes fail. */
@Tag("cluster")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class PlugInRolloutIT {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String SHOW = "systole plugin show " + RolloutBundles.NAME;
    private static final String INBOX = "/var/lib/systole/deploy/cluster/";

    private TestCluster cluster;
    private Bed bed;

    @TempDir
    Path work;

    private void start(String name, int nodes) throws IOException {
        cluster = TestCluster.start(name, ClusterSpec.empty(nodes));
        bed = cluster.bed();
        bed.nodes().forEach(node -> awaitOutput(node, "systole plugin list", "active +all"));
    }

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private Programs.Ended run(String node, String command) {
        return bed.exec(SOON, node, "bash", "-c", command);
    }

    private void awaitOutput(String node, String command, String pattern) {
        await().atMost(SOON)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(run(node, command).text()).containsPattern(pattern));
    }

    /** Puts the jar into {@code /var/tmp} of a node, and returns its checksum. */
    private String provide(String node, String version) throws Exception {
        Path jar = RolloutBundles.build(work, version, 600_000);
        Files.copy(jar, bed.inside(node, "/var/tmp/" + version + ".jar"));
        return RolloutBundles.checksum(jar);
    }

    private void awaitActiveEverywhere(String checksum) {
        for (String node : bed.nodes()) {
            awaitOutput(
                    node,
                    SHOW,
                    "(node\\d +\\S+ +" + checksum + " +cluster +active .*\n){"
                            + bed.nodes().size() + "}");
            assertThat(cluster.require(node, "find /var/lib/systole/var/plugins -name '*.jar' -exec sha256sum {} +"))
                    .contains(checksum);
        }
    }

    /** Starts an installation, and returns while the given node is in the middle of its activation. */
    private CompletableFuture<Programs.Ended> installUntil(String holder, String from, String version)
            throws Exception {
        Files.createFile(bed.inside(holder, "/var/tmp/hold-" + version));
        CompletableFuture<Programs.Ended> install = CompletableFuture.supplyAsync(
                () -> run(from, "systole plugin install /var/tmp/" + version + ".jar"),
                Thread.ofPlatform().daemon()::start);
        await().atMost(SOON).until(() -> install.isDone() || hasActivated(holder, version));
        assertThat(install).as(() -> install.join().text()).isNotDone();
        return install;
    }

    private boolean hasActivated(String node, String version) {
        return Files.exists(bed.inside(node, "/var/tmp/activating-" + version));
    }

    private void reboot(String node) {
        bed.boot(node);
        bed.startNode(node);
    }

    @Test
    void allNodesEndWithTheSameChecksumAlthoughNodesAreLost() throws Exception {
        start("rollout", 5);
        bed.powerCut("node5");
        awaitOutput("node1", "systole status", "online 4/5.*coordinator node[1-4]");
        String coordinator = run("node1", "systole status").output().replaceFirst("(?s).*?coordinator (\\S+).*", "$1");
        String holder = coordinator.equals("node3") ? "node2" : "node3";

        String first = provide(holder, "1.0.0");
        CompletableFuture<Programs.Ended> install = installUntil(holder, holder, "1.0.0");
        assertThat(hasActivated("node1", "1.0.0")).isTrue();
        assertThat(hasActivated("node4", "1.0.0")).as("one node at a time").isFalse();
        bed.powerCut(coordinator);
        Files.delete(bed.inside(holder, "/var/tmp/hold-1.0.0"));
        assertThat(install.get().text()).contains("succeeded on");
        reboot(coordinator);
        reboot("node5");
        awaitActiveEverywhere(first);

        String second = provide("node1", "2.0.0");
        install = installUntil("node3", "node1", "2.0.0");
        bed.killJvm("node3");
        assertThat(install.get().text()).contains("succeeded on node1, node2, node4, node5");
        Files.delete(bed.inside("node3", "/var/tmp/hold-2.0.0"));
        bed.startNode("node3");
        awaitActiveEverywhere(second);
        awaitOutput("node1", "systole status", "HEALTHY");
    }

    @Test
    void installsFromTheInboxRollsBackAndRemoves() throws Exception {
        start("rollout-commands", 3);
        cluster.configure("resources", "<primitive id='r0' class='ocf' provider='demo' type='Rollout'/>");
        awaitOutput("node2", "systole status", "ocf:demo:Rollout of r0 is missing on node1, node2, node3");

        String first = provide("node2", "1.0.0");
        cluster.require("node2", "cp /var/tmp/1.0.0.jar " + INBOX);
        awaitActiveEverywhere(first);
        awaitOutput("node1", "systole status", "HEALTHY");
        awaitOutput("node3", "systole history audit", "inbox.*succeeded on node1, node2, node3");

        provide("node2", "2.0.0");
        Files.createFile(bed.inside("node3", "/var/tmp/fail-2.0.0"));
        cluster.require("node2", "cp /var/tmp/2.0.0.jar " + INBOX);
        awaitOutput("node1", "systole status", "2.0.0.jar.failed on node2 .*rolled back.*node3.*planted failure");
        assertThat(hasActivated("node1", "2.0.0")).isTrue();
        awaitActiveEverywhere(first);
        cluster.require("node2", "rm " + INBOX + "2.0.0.jar.failed");

        String third = provide("node1", "3.0.0");
        cluster.require("node1", "systole plugin install /var/tmp/3.0.0.jar");
        awaitActiveEverywhere(third);
        cluster.require("node3", "systole plugin rollback " + RolloutBundles.NAME);
        awaitActiveEverywhere(first);
        awaitOutput("node1", "systole status", "HEALTHY");
        isShownEverywhere(first);

        assertThat(run("node1", "truncate -s 129M /var/tmp/big.jar; systole plugin install /var/tmp/big.jar")
                        .text())
                .contains("128 MiB");
        assertThat(run("node1", "systole plugin install /var/lib/systole/ha.cf").text())
                .contains("not a jar");
        assertThat(run("node1", "systole plugin remove " + RolloutBundles.NAME).text())
                .contains("resource r0", "--yes");
        cluster.require("node1", "systole plugin remove --yes " + RolloutBundles.NAME);
        assertThat(cluster.require("node1", SHOW)).containsPattern("(node\\d .* absent .*\n){3}");
    }

    private void awaitSet(String version) {
        awaitOutput(
                "node3",
                "systole plugin list",
                "(?m)^demo.lib +%1$s .* active +all.*\ndemo.users +%1$s .* active +all".formatted(version));
    }

    @Test
    void aLargeSetWithAMajorUpdateOfItsLibraryIsOneChangeAndOneRollback() throws Exception {
        start("rollout-set", 3);
        Path files = Files.createDirectories(bed.inside("node2", "/var/tmp/1"));
        Path first = Files.copy(SetBundles.library(work, "1.0.0"), files.resolve("z-library.jar"));
        Files.copy(SetBundles.users(work, "1.0.0", first), files.resolve("agent.jar"));
        Files.writeString(files.resolve("demo.users.cfg"), SetBundles.SETTINGS);
        Path second = SetBundles.library(work, "2.0.0");
        SetBundles.copyPadded(second, files.resolveSibling("library.jar"), 110);
        Files.copy(SetBundles.users(work, "2.0.0", second), files.resolveSibling("agent.jar"));
        Files.writeString(files.resolveSibling("demo.users.cfg"), SetBundles.SETTINGS + "password = XYZZY-1\n");

        cluster.require("node2", "cp /var/tmp/1/* " + INBOX);
        awaitSet("1.0.0");
        cluster.require("node1", "systole resource create users ocf:demo:Users op monitor interval=1s --wait");
        String starts = "cibadmin -Q -o status | grep users_start_0";
        String started = cluster.require("node1", starts);

        assertThat(run("node2", "systole plugin install --dry-run /var/tmp/library.jar")
                        .text())
                .contains("Nothing was changed", "demo.users 1.0.0", "below 2.0.0");
        String install = "cd /var/tmp; systole plugin install agent.jar demo.users.cfg library.jar";
        String preview = cluster.require("node2", install + " --dry-run");
        long begin = System.nanoTime();
        String done =
                bed.exec(SOON.multipliedBy(3), "node2", "bash", "-c", install).text();
        System.out.printf("a set of 110 MiB on three nodes: %d ms%n", (System.nanoTime() - begin) / 1_000_000);
        assertThat(done).contains("succeeded on node1, node2, node3");
        assertThat(preview).contains(done.replaceFirst("(?s).*installation of (.*) succeeded.*", "$1"));
        awaitSet("2.0.0");

        cluster.require("node1", "systole plugin rollback demo.lib");
        awaitSet("1.0.0");
        assertThat(cluster.require("node1", "systole plugin inspect demo.users"))
                .doesNotContain("password");
        assertThat(cluster.require("node1", starts)).isEqualTo(started);
        for (String node : bed.nodes()) {
            assertThat(bed.inside(node, "/var/lib/systole/var/log/systole.log"))
                    .content()
                    .doesNotContain("XYZZY", "SY-1910", "OutOfMemory", " was lost");
        }
        awaitOutput("node1", "systole status", "HEALTHY");
    }

    private void isShownEverywhere(String checksum) throws Exception {
        awaitOutput("node1", "curl -s http://127.0.0.1:9664/metrics", "node=\"node3\".*" + checksum + ".* 1.0");
        String jolokia = "curl -s -u admin:$(cat /var/lib/systole/var/admin.password) http://127.0.0.1:8778/jolokia/";
        assertThat(cluster.require("node1", jolokia + "read/org.systole:type=Plugins/Files"))
                .contains(checksum, "resource r0");
    }
}
