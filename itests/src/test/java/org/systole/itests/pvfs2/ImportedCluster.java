package org.systole.itests.pvfs2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.systole.itests.fixture.StartLock;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.page.Page;
import org.systole.testbed.Bed;
import org.systole.testbed.BedOptions;
import org.systole.testbed.Programs;
import org.systole.testbed.story.FileClient;
import org.systole.testbed.story.Pvfs2Programs;
import org.systole.testbed.story.StoryCluster;
import org.systole.testbed.story.Workspace;
import org.systole.testbed.watch.Watcher;

/** A Heartbeat site whose operator follows the guide, and runs the commands that Systole prints as remedies. */
final class ImportedCluster implements AutoCloseable {
    private static final List<String> GUIDE =
            Page.of("how-to/pvfs2-heartbeat.md").commands();
    private static final Pattern REMEDY =
            Pattern.compile("(on every node, |for each other node, )?run: ((?:CIB_file=|printf ).*)");
    private static final Pattern STATUS_REMEDY = Pattern.compile("run: (systole resource .*)");
    private static final String SPARE = "node5";

    private final Bed bed;
    private final HeartbeatSite site;
    private final Watcher watcher;
    private final FileClient client;
    private final Map<String, byte[]> files = new TreeMap<>();

    ImportedCluster(String name, String example) {
        Workspace workspace = Workspace.find();
        Pvfs2Programs programs = Pvfs2Programs.installedOrStandIn(workspace);
        System.out.println(programs.description());
        bed = Bed.create(new BedOptions(
                5,
                HeartbeatSite.SERVERS,
                workspace.distribution().orElseThrow(),
                programs.nodeDirectory(workspace),
                workspace.logs(name)));
        site = new HeartbeatSite(bed, new HeartbeatExample(example).adaptedTo(bed));
        List<Integer> servers =
                IntStream.range(0, HeartbeatSite.SERVERS).boxed().toList();
        Set<String> addresses = servers.stream().map(bed.addresses()::virtual).collect(Collectors.toSet());
        Set<String> sockets = servers.stream().map(this::socket).collect(Collectors.toSet());
        client = new FileClient(bed, programs, List.copyOf(addresses), "pvfs2-fs");
        watcher = bed.adopt(Watcher.start(bed, addresses, sockets, doubling -> {}));
    }

    /** Returns when each server runs on its own node, and the cluster is healthy. */
    void start() throws IOException {
        site.install();
        bed.nodes().parallelStream().forEach(node -> site.run(node, GUIDE.get(0)));
        String report = site.attempt("node1", GUIDE.get(1)).text();
        report.lines()
                .filter(line -> !line.contains("[pvfs2-serverconfig]")) // left to the second --repair
                .map(REMEDY::matcher)
                .filter(Matcher::find)
                .forEach(this::apply);
        assertThat(site.run("node1", GUIDE.get(2)))
                .as("after the remedies of %s", report)
                .doesNotContain("error [pvfs2-", "warning [pvfs2-", "fencing]", "missing]");

        StartLock.OF_CHECKOUT.call(() -> {
            bed.nodes().forEach(bed::startNode);
            IntStream.range(0, HeartbeatSite.SERVERS).forEach(server -> awaitServer(server, "node" + (server + 1)));
            return null;
        });
        STATUS_REMEDY
                .matcher(site.attempt("node1", "systole diagnose").text())
                .results()
                .forEach(remedy -> site.run("node1", remedy.group(1)));
        awaitHealthy();
    }

    private void apply(Matcher remedy) {
        String command = remedy.group(2);
        if (remedy.group(1) == null) {
            site.run("node1", command);
        } else if (remedy.group(1).startsWith("on every node")) {
            bed.nodes().forEach(node -> site.run(node, command));
        } else {
            site.run(
                    "node1",
                    "echo " + site.example().values("passwd").get(0) + " | "
                            + command.replace("NODE", SPARE)
                                    .replace("ADDRESS", IpmiControllers.address(bed, bed.number(SPARE)))
                                    .replace(
                                            "USER",
                                            site.example().values("userid").get(0)));
        }
    }

    /** Waits until the kernel shows the server's address, disk and socket on this node. */
    void awaitServer(int server, String node) {
        List<String> parts = List.of(bed.addresses().virtual(server), "label" + server, socket(server));
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(() -> assertThat(parts)
                        .as("server%d runs on %s", server, node)
                        .allMatch(part -> watcher.holder(part).equals(Optional.of(node))));
    }

    private String socket(int server) {
        return bed.addresses().virtual(server) + ":" + StoryCluster.PORT;
    }

    /** Starts Systole on a node that its fence device has reset. */
    void restart(String node) {
        await(node + " is switched on")
                .atMost(TestCluster.LIMIT)
                .until(() -> bed.pid1(node).isPresent());
        bed.boot(node); // waits for the end of the boot
        site.boot(node);
        bed.startNode(node);
        awaitHealthy();
    }

    void rebalance() {
        site.run("node1", GUIDE.get(4));
    }

    private void awaitHealthy() {
        await().atMost(TestCluster.LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(status()).contains("HEALTHY"));
    }

    private String status() {
        return bed.command(TestCluster.LIMIT, "node1", List.of("systole", "status"))
                .text();
    }

    Bed bed() {
        return bed;
    }

    HeartbeatSite site() {
        return site;
    }

    void writeFiles(String prefix) throws InterruptedException {
        assertThat(client.awaitWritable(TestCluster.LIMIT)).isTrue();
        for (int i = 0; i < 2 * HeartbeatSite.SERVERS; i++) {
            String name = prefix + i;
            byte[] content = new byte[1 + i * 100_000];
            new Random(name.hashCode()).nextBytes(content);
            Programs.Ended ended = client.write(name, content);
            assertThat(ended.exit()).as(ended.text()).isZero();
            files.put(name, content);
        }
    }

    void assertFilesAreIntact() {
        assertThat(files.keySet())
                .isNotEmpty()
                .allMatch(name -> client.read(name)
                        .filter(content -> Arrays.equals(content, files.get(name)))
                        .isPresent());
    }

    List<Watcher.Doubling> doublings() {
        return watcher.doublings();
    }

    @Override
    public void close() {
        bed.close();
    }
}
