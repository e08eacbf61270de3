package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.MarkerResources;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Programs;
import org.systole.testbed.story.StoryCluster;

/** Debian's crmsh, pcs and Prometheus exporter, unmodified, do what clients.txt says on a running cluster. */
@Tag("cluster")
class ClientsIT {
    private static final Duration LONGEST = Duration.ofMinutes(3);
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final Duration LOOK_EVERY = Duration.ofMillis(200);
    private static final int NO_SUCH_OBJECT = 105;

    /** The node's own directories as the packages make them, and a /usr/sbin of which it can change what it sees. */
    private static final String INSTALLED = """
            mkdir -p /run/usr/new /run/usr/work /var/log/crmsh /var/lib/pcsd /var/tmp/session
            mount -t overlay overlay -o lowerdir=/usr/sbin,upperdir=/run/usr/new,workdir=/run/usr/work /usr/sbin
            """;

    /** What a package may miss afterwards. */
    private static final String INVENTORY =
            "find /usr/sbin /etc/corosync /etc/systemd/system ! -type d -printf '%p %s %l\\n' | sort; dpkg-divert --list";

    /**
     * A command line, and what must come of it.
     *
     * @param effects such as {@code a on node2}; see the head of the file
     */
    private record Line(String typed, List<String> effects) {
        static Line of(String text) {
            int comment = text.lastIndexOf(" # ");
            return new Line(
                    text.substring(0, comment).strip(),
                    List.of(text.substring(comment + 3).strip().split("; ")));
        }
    }

    private static List<Line> session(int release) throws IOException {
        try (InputStream in = ClientsIT.class.getResourceAsStream("clients.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.replaceFirst("^\\[" + release + "] ", ""))
                    .filter(line -> !line.startsWith("["))
                    .map(Line::of)
                    .toList();
        }
    }

    private static String missing() {
        return List.of("/usr/sbin/crm", "/usr/sbin/pcs", "/usr/bin/ha_cluster_exporter").stream()
                .filter(program -> !Files.isExecutable(Path.of(program)))
                .findFirst()
                .orElse("");
    }

    @Test
    @Timeout(value = 25, unit = TimeUnit.MINUTES)
    void doTheirWholeWork() throws IOException, InterruptedException {
        assumeTrue(
                missing().isEmpty(),
                () -> "skipped: " + missing()
                        + " is not here; apt-get install crmsh pcs prometheus-hacluster-exporter");
        try (TestCluster cluster = start("clients")) {
            runSession(cluster, Path.of("/"), 12);
        }
    }

    static TestCluster start(String name) throws IOException {
        return TestCluster.start(
                name, MarkerResources.withAgent(ClusterSpec.ofExample(5).withoutObservers()));
    }

    static void runSession(TestCluster cluster, Path root, int release) throws IOException, InterruptedException {
        Path packages = cluster.bed().inside("node1", "/var/lib/dpkg");
        Programs.run(List.of("cp", "-a", root.resolve("var/lib/dpkg").toString(), packages.toString()));
        type(cluster, INSTALLED);
        String before = type(cluster, INVENTORY);
        type(cluster, "systole clients");
        await().atMost(TestCluster.LONG_LIMIT)
                .untilAsserted(
                        () -> assertThat(type(cluster, "crm_mon -1")).contains("[ node1 node2 node3 node4 node5 ]"));

        List<String> wrong = new ArrayList<>();
        for (Line line : session(release)) {
            String said = type(cluster, line.typed());
            for (String effect : line.effects()) {
                if (!holds(cluster, effect, said)) {
                    wrong.add(line.typed() + "\nnot so: " + effect + "\n" + said);
                }
            }
        }
        assertThat(wrong).isEmpty();

        assertThat(type(cluster, INVENTORY)).contains("/usr/sbin/crm_mon.pacemaker");
        type(cluster, "systole clients --remove");
        assertThat(type(cluster, INVENTORY)).isEqualTo(before);
    }

    /** As an administrator's shell does, with the clients where Debian puts them. */
    static String type(TestCluster cluster, String typed) {
        return cluster.bed()
                .exec(LONGEST, "node1", "bash", "-c", "cd /var/tmp/session 2> /dev/null; " + PATH + typed)
                .text();
    }

    private static final String PATH = "export TERM=dumb PATH=/usr/sbin:/usr/bin:/sbin:/bin:/opt/systole/bin\n";

    /** What is printed is there at once; the cluster may need a while. */
    private static boolean holds(TestCluster cluster, String effect, String said) throws InterruptedException {
        String[] words = effect.split(" ", 2);
        if (words[0].equals("says")) {
            return words[1].equals("nothing") ? said.isBlank() : said.contains(words[1]);
        }
        return StoryCluster.await(SOON, LOOK_EVERY, () -> came(cluster, words[0], words[1]));
    }

    private static boolean came(TestCluster cluster, String word, String rest) {
        return switch (word) {
            case "has" -> found(cluster, rest) == 0;
            case "lacks" -> found(cluster, rest) == NO_SUCH_OBJECT;
            case "fenced" ->
                cluster.bed().powerEvents().stream()
                        .anyMatch(event -> !event.on() && event.node().equals(rest));
            default -> isRun(cluster, word, rest);
        };
    }

    private static int found(TestCluster cluster, String xpath) {
        return cluster.bed()
                .command(SOON, "node1", List.of("cibadmin", "-Q", "-A", xpath))
                .exit();
    }

    private static boolean isRun(TestCluster cluster, String errand, String place) {
        MarkerResources markers = new MarkerResources(cluster, "node1");
        List<String> where = markers.where(errand);
        if (place.startsWith("promoted on ")) {
            return isPromoted(markers.file(place.substring(12), errand));
        }
        return switch (place) {
            case "anywhere" -> where.size() == 1;
            case "nowhere" -> where.isEmpty();
            default ->
                place.startsWith("off ")
                        ? where.size() == 1 && !where.contains(place.substring(4))
                        : where.equals(List.of(place.substring(3).split(" ")));
        };
    }

    private static boolean isPromoted(Path errand) {
        try {
            return Files.exists(errand) && Files.readString(errand).strip().equals("promoted");
        } catch (IOException e) {
            return false; // it ended between the two
        }
    }
}
