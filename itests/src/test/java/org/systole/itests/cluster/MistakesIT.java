package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.SystoleStack;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.platform.SiteBundles;

/**
 * Makes seeded mistakes on three nodes under a client, each through every way in. The kernel shows whether anything
 * else was touched.
 */
@Tag("cluster")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class MistakesIT {
    private static final String DEPLOY = "/var/lib/systole/deploy/";
    private TestCluster cluster;

    @Test
    void aMistakeHarmsNothingAndCanBeUndone(@TempDir Path directory) throws Exception {
        try (TestCluster started =
                TestCluster.start("mistakes", ClusterSpec.ofNodes(3).withLocalDisks(), SystoleStack::new)) {
            cluster = started;
            MistakeGenerator generator = new MistakeGenerator(Long.getLong("seed", 1), cluster.bed());
            prepare(new SiteBundles(directory), generator);
            List<String> before = untouchable();
            for (int i = 0; i < Integer.getInteger("mistakes", 200); i++) {
                long since = System.nanoTime();
                String node = "node" + (1 + i % 3);
                String mistake = generator.oneIn(10)
                        ? installAndRollBack(node, generator.faultyUpdate())
                        : makeAndUndo(node, generator, List.of(WayIn.values()).get(i / 3 % WayIn.values().length));
                awaitHealthy(node, mistake);
                assertThat(cluster.fencings()).as(mistake).isEmpty();
                assertThat(untouchable()).as(mistake).isEqualTo(before);
                assertThat(cluster.longestOutage(since)).as(mistake).isLessThan(Duration.ofSeconds(3));
            }
            refuseALocalUpdate();
            blockAndAdopt();
            assertThat(cluster.fencings()).isEmpty();
            assertThat(cluster.ranTwice()).isFalse();
        }
    }

    private void prepare(SiteBundles bundles, MistakeGenerator generator) throws Exception {
        Map<String, Path> jars = new TreeMap<>(Map.of("good", bundles.build(1, "", "")));
        for (int i = 0; i < MistakeGenerator.FAULTY_UPDATES.size(); i++) {
            List<String> fault = MistakeGenerator.FAULTY_UPDATES.get(i);
            jars.put("faulty" + i, bundles.build(2 + i, fault.get(0), fault.get(1)));
        }
        for (String node : cluster.bed().nodes()) {
            for (Map.Entry<String, Path> jar : jars.entrySet()) {
                Files.copy(jar.getValue(), cluster.bed().inside(node, "/var/tmp/" + jar.getKey() + ".jar"));
            }
            cluster.require(
                    node,
                    "cd /run; mkdir local; ln -s /dev/disk/by-label/label"
                            + cluster.bed().number(node) + " local-disk; mount /run/local-disk /run/local");
        }
        cluster.require("node1", "systole plugin install /var/tmp/good.jar");
        generator
                .kinds()
                .forEach(kind -> cluster.require(
                        "node1", "systole resource create " + kind.id() + " " + kind.agent() + " " + kind.running()));
        awaitHealthy("node1", "the set-up");
        cluster.bed().nodes().forEach(node -> WayIn.logIn(cluster, node));
    }

    private String installAndRollBack(String node, String jar) {
        assertThat(cluster.run(node, "systole plugin install " + jar).text()).contains("rolled back", "resource site");
        return jar;
    }

    /** Tries the mistake through every way in, and then makes it through one. */
    private String makeAndUndo(String node, MistakeGenerator generator, WayIn chosen) throws IOException {
        MistakenChange change = generator.next();
        boolean created = change.command().startsWith("resource create");
        boolean force = created && generator.oneIn(5);
        String mistake = change.command() + (force ? " --force" : "");
        WayIn.Verdict expected = WayIn.COMMAND.send(cluster, node, change, force, true);
        for (WayIn way : WayIn.values()) {
            WayIn.Verdict verdict = way.send(cluster, node, change, force, true);
            assertThat(verdict.exit())
                    .as("%s by %s: %s%nbut as a command: %s", mistake, way, verdict.text(), expected.text())
                    .isEqualTo(expected.exit());
            // Only a command warns of a secret among its arguments.
            if (expected.exit() == 0 && expected.text().matches("(?s).*Warning: (?!other users).*")) {
                assertThat(verdict.text()).as("%s by %s", mistake, way).contains("Warning: ");
            }
        }
        if (expected.exit() != 0) {
            String how = change.command().startsWith("resource update") ? "--replace" : "--modify --allow-create";
            WayIn.Verdict pacemaker = WayIn.shell(cluster, node, "cibadmin --dry-run --xml-pipe " + how, change.xml());
            assertThat(pacemaker.exit() != 0 || pacemaker.text().matches("(?is).*warning.*"))
                    .as("cibadmin objects to %s: %s", mistake, pacemaker.text())
                    .isTrue();
        }

        String configuration = cluster.require(node, "systole config export");
        WayIn.Verdict real = chosen.send(cluster, node, change, force, false);
        System.out.println(mistake + " by " + chosen + " -> " + real.exit() + " " + expected.text());
        assertThat(real.exit()).as("%s by %s: %s", mistake, chosen, real.text()).isEqualTo(expected.exit());
        if (real.exit() != 0) {
            assertThat(cluster.require(node, "systole config export"))
                    .as(mistake)
                    .isEqualTo(configuration);
            return mistake;
        }
        cluster.run(node, "crm_resource --wait --timeout=30s");
        if (created && !expected.text().contains("start new on")) {
            assertThat(cluster.require(node, "crm_mon -1 -r")).as(mistake).doesNotContainPattern("\\* new\\s.*Started");
        }
        cluster.require(node, change.undo());
        return mistake;
    }

    private void blockAndAdopt() {
        cluster.require(
                "node3",
                "touch /run/new.fail-monitor /run/new.fail-stop; systole resource create new ocf:test:Daemon port=8001");
        awaitSuccess("systole status | grep 'new is blocked.*node3'; systole why new | grep 'first probe'");
        cluster.require(
                "node3",
                "rm /run/new.fail-*; echo mine > /run/adopted;"
                        + " systole resource create adopted ocf:demo:Site file=/run/adopted");
        awaitHealthy("node3", "a retried probe and an adoption");
        cluster.require("node3", "grep mine /run/adopted");
    }

    private void refuseALocalUpdate() {
        cluster.require("node3", "cp /var/tmp/good.jar " + DEPLOY + "site.jar");
        awaitSuccess("systole plugin show demo.site | grep 'local *active'");
        cluster.require("node3", "cp /var/tmp/faulty0.jar " + DEPLOY + "site.jar");
        awaitSuccess("systole status | grep 'site.jar.refused.*resource site'; cmp /var/tmp/good.jar " + DEPLOY
                + "site.jar");
        cluster.require("node3", "rm " + DEPLOY + "site.jar.refused");
        awaitHealthy("node3", "a local update");
    }

    private void awaitSuccess(String script) {
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> cluster.require("node3", script));
    }

    private void awaitHealthy(String node, String after) {
        await("HEALTHY after " + after)
                .pollDelay(Duration.ZERO)
                .atMost(Duration.ofSeconds(40))
                .untilAsserted(() -> cluster.require(node, "crm_resource --wait --timeout=5s; systole status"));
    }

    /** The mounts with their ids, the addresses, and the daemon's process, without those of the edited resources. */
    private List<String> untouchable() {
        return cluster.bed().nodes().stream()
                .map(node -> cluster.require(
                        node,
                        "grep -v ' /run/files ' /proc/self/mountinfo; cat /run/daemon.pid || true;"
                                + " ip -o -4 addr | grep -vwF "
                                + cluster.bed().addresses().virtual(1)))
                .toList();
    }
}
