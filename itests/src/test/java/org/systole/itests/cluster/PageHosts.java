package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Fencing;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Addresses;
import org.systole.testbed.BedException;
import org.systole.testbed.Programs;
import org.systole.testbed.story.PowerUnit;
import org.systole.testbed.story.StoryCluster;
import org.systole.testbed.story.Workspace;
import org.systole.testbed.watch.Watcher;

/** What the reader of the PVFS2 and migration guides does on the hosts, also where that needs SSH or systemd. */
record PageHosts(TestCluster cluster) {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    /** Five hosts with four shared disks and a power strip. */
    static ClusterSpec spec() {
        return ClusterSpec.ofMachines(5).withDisks(4).withFencing(Fencing.POWER_STRIP);
    }

    /** Gives each host the distribution's archive. */
    static PageHosts withArchive(TestCluster cluster) throws IOException {
        Path distribution = Workspace.find().distribution().orElseThrow();
        Path archive = distribution.resolveSibling(distribution.getFileName() + ".tar.gz");
        for (String node : cluster.bed().nodes()) {
            Files.copy(archive, cluster.bed().inside(node, "/var/tmp/" + archive.getFileName()));
        }
        return new PageHosts(cluster);
    }

    /** Watches the addresses, disks and daemons of the four servers until the cluster closes. */
    Watcher watchServers() {
        Set<String> addresses = IntStream.range(0, 4)
                .mapToObj(cluster.bed().addresses()::virtual)
                .collect(Collectors.toSet());
        Set<String> daemons = addresses.stream()
                .map(address -> address + ":" + StoryCluster.PORT)
                .collect(Collectors.toSet());
        return cluster.bed().adopt(Watcher.start(cluster.bed(), addresses, daemons, doubling -> {}));
    }

    List<String> names() {
        return cluster.bed().nodes();
    }

    /** Maps text of the pages to what replaces it in the test bed. */
    Map<String, String> replacements() {
        Addresses addresses = cluster.bed().addresses();
        Map<String, String> table = new TreeMap<>();
        table.put("10.0.5.", addresses.virtual(0).replaceFirst("\\d+$", ""));
        table.put("10.0.6.", addresses.strip().replaceFirst("\\d+$", ""));
        table.put("239.192.0.1", addresses.multicast());
        List.of("b", "c", "d", "e")
                .forEach(disk -> table.put("/dev/sd" + disk, "/dev/disk/by-label/label" + (disk.charAt(0) - 'b')));
        table.put("secret-that-may-write", PowerUnit.COMMUNITY);
        // All hosts share /opt/systole, which already has the distribution.
        table.put("mkdir -p /opt/systole", "mkdir -p /var/tmp/systole");
        table.put("-C /opt/systole", "-C /var/tmp/systole");
        table.put("PATH=/opt/systole/bin", "PATH=/var/tmp/systole/bin");
        return table;
    }

    /** Runs commands in the host's {@code /var/tmp}, with both outputs merged as in a terminal. */
    Programs.Ended type(String node, String commands) {
        return cluster.run(node, inTerminal(commands));
    }

    String require(String node, String commands) {
        return cluster.require(node, inTerminal(commands));
    }

    private static String inTerminal(String commands) {
        return "exec 2>&1; cd /var/tmp\n" + commands;
    }

    void append(String node, String file, String text) {
        try {
            Files.writeString(
                    cluster.bed().inside(node, file), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void copyFromNode1(String file) {
        for (String node : names().subList(1, names().size())) {
            Path to = cluster.bed().inside(node, file);
            try {
                Files.createDirectories(to.getParent());
                Files.copy(cluster.bed().inside("node1", file), to, StandardCopyOption.COPY_ATTRIBUTES);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    void startEverywhere() {
        names().parallelStream().forEach(cluster::startSoftware);
    }

    /** The node's services must keep running. */
    void restartSystole(String node) {
        String before = services(node);
        cluster.stopSoftware(node);
        assertThat(services(node)).as("the services of %s", node).isEqualTo(before);
        cluster.startSoftware(node);
        await(node + " is back", () -> seesAllOnline(node));
        assertThat(services(node)).as("the services of %s", node).isEqualTo(before);
    }

    /** The daemons with their process IDs, the addresses and the mounts, according to the kernel. */
    private String services(String node) {
        return require(
                node,
                "pgrep -af '^[^ ]*python3.*pvfs2-server' || true; ip -o -4 addr show eth0; grep /san/ /proc/mounts || true");
    }

    /** The power strip stops responding, and the node loses power. */
    void loseWithItsFencing(String node) {
        cluster.powerStrip().order("dead");
        cluster.bed().powerCut(node);
        await(node + " is unclean", () -> status("node1").contains(node + ": UNCLEAN"));
    }

    /** The strip may still execute a command that was in progress, so the node may have to start twice. */
    void repairStripAndStart(String node) {
        cluster.powerStrip().order("alive");
        await("all are online", () -> (cluster.stack().isRunning(node) || tryToStart(node)) && seesAllOnline("node1"));
    }

    private boolean tryToStart(String node) {
        try {
            cluster.bed().startNode(node);
            return true;
        } catch (BedException powerLost) {
            return false;
        }
    }

    void awaitAllOnline() {
        await("all are online", () -> seesAllOnline("node1"));
    }

    private boolean seesAllOnline(String node) {
        return cluster.status().online(node).size() == names().size();
    }

    String status(String node) {
        return cluster.status().text(node);
    }

    void await(String what, BooleanSupplier condition) {
        Awaitility.await()
                .atMost(LIMIT)
                .untilAsserted(() -> assertThat(condition.getAsBoolean())
                        .as(() -> what + "; " + status("node1"))
                        .isTrue());
    }
}
