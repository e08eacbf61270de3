package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.itests.cluster.ClusterUnderTest.SOON;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;
import org.systole.testbed.story.StoryCluster;

/**
 * Five nodes with a power strip, and errands that they run: an errand is a file on its node, and each call of its agent
 * is written down there. One that is broken fails its monitors until it is stopped or demoted.
 */
final class Errands implements AutoCloseable {
    private static final String BASE = "/var/lib/systole";
    private static final Duration STARTED = Duration.ofMinutes(4);

    private static final String SCRIPT =
            """
            #!/bin/sh
            f=/var/lib/systole/errand-$OCF_RESOURCE_INSTANCE
            m=OCF_RESKEY_CRM_meta_notify
            words=$1
            eval "op=\\$${m}_operation"
            [ $1 != notify ] || eval "words=\\"notify \\$${m}_type $op \\$${m}_${op}_uname\\""
            [ $1 = meta-data ] || echo "$(date +%s%N) $OCF_RESOURCE_INSTANCE $words" >> /var/lib/systole/calls
            case $1 in
            meta-data) echo '<resource-agent name="Errand"><shortdesc>An errand</shortdesc><parameters/><actions>'
              for a in start stop promote demote notify migrate_to migrate_from; do
                echo '<action name="'$a'" timeout="20"/>'; done
              echo '<action name="monitor" timeout="20"/></actions></resource-agent>';;
            start|migrate_from) echo started > $f;;
            stop|migrate_to) rm -f $f $f.broken;;
            promote) echo promoted > $f;;
            demote) rm -f $f.broken; echo started > $f;;
            monitor) [ -e $f ] || exit 7
              if grep -q promoted $f; then [ -e $f.broken ] && exit 9; exit 8; fi
              [ ! -e $f.broken ] || exit 1;;
            notify) ;;
            *) exit 3;;
            esac
            """;

    private final StoryCluster cluster;

    private Errands(StoryCluster cluster) {
        this.cluster = cluster;
    }

    static Errands start(String name) throws IOException {
        Errands errands = new Errands(StoryCluster.create(name, "cib-pvfs2.xml", List.of()));
        try {
            for (String node : errands.bed().nodes()) {
                Path script = errands.bed().inside(node, BASE + "/ocf/resource.d/test/Errand");
                Files.createDirectories(script.getParent());
                Files.writeString(script, SCRIPT);
                Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
                Files.writeString(
                        errands.bed().inside(node, BASE + "/agent-ocf.conf"),
                        "ocf_root = " + BASE + "/ocf\nsystemctl =\n");
            }
            // Tests judge errands by their files. These two observers would only take processor time.
            errands.cluster.client().close();
            errands.cluster.watcher().close();
            errands.cluster.startAll();
            return errands;
        } catch (RuntimeException | IOException e) {
            errands.close();
            throw e;
        }
    }

    Bed bed() {
        return cluster.bed();
    }

    /** Adds both at once, so that nothing starts where it is not to stay. */
    void create(String resources, String constraints) {
        String both = "<configuration><resources>" + resources + "</resources><constraints>" + constraints
                + "</constraints></configuration>";
        await().atMost(STARTED).untilAsserted(() -> {
            Programs.Ended created = bed().exec(Duration.ofSeconds(30), "node1", "cibadmin", "-M", "-c", "-X", both);
            assertThat(created.exit()).as(created.text()).isZero();
        });
    }

    /** An errand that is best run on one node, with one monitor each second and what else is given. */
    void create(String errand, String node, String onFail, String operations) {
        create(
                "<primitive id='" + errand + "' class='ocf' provider='test' type='Errand'><operations><op id='" + errand
                        + "-m' name='monitor' interval='1s' timeout='20s' on-fail='" + onFail + "'/>" + operations
                        + "</operations></primitive>",
                "<rsc_location id='" + errand + "-l' rsc='" + errand + "' node='" + node + "' score='5000'/>");
    }

    String ask(String... words) {
        Programs.Ended ended = bed().exec(Duration.ofSeconds(60), "node1", words);
        assertThat(ended.exit())
                .as("%s: %s", String.join(" ", words), ended.text())
                .isZero();
        return ended.output();
    }

    /** Waits until the errand is run on exactly these nodes. */
    void awaitOn(String errand, String... nodes) {
        await().atMost(SOON).untilAsserted(() -> assertThat(where(errand))
                .as(() -> errand + "\n" + ask("crm_mon", "-1", "-r", "-f"))
                .containsExactly(nodes));
    }

    List<String> where(String errand) {
        return bed().nodes().stream().filter(n -> Files.exists(file(n, errand))).toList();
    }

    /** Waits until a file of the node's directory has this one line. */
    void awaitContent(String node, String file, String line) {
        await().atMost(SOON).untilAsserted(() -> assertThat(bed().inside(node, BASE + "/" + file))
                .content()
                .isEqualToIgnoringNewLines(line));
    }

    Path file(String node, String errand) {
        return bed().inside(node, BASE + "/errand-" + errand);
    }

    /** Somebody runs it there, and did not ask the cluster. */
    void startByHand(String errand, String node) {
        write(file(node, errand), "started\n");
    }

    /** From then on its monitors fail. */
    void breakOn(String errand, String node) {
        write(file(node, errand + ".broken"), "");
    }

    /** Waits until monitors have looked three times more; the first of them may have begun before. */
    void awaitLooks(String errand, String node) {
        int before = calls(node, errand).size();
        await().atMost(SOON).untilAsserted(() -> assertThat(calls(node, errand)).hasSizeGreaterThan(before + 2));
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What the agent was called for on a node, in order. */
    List<String> calls(String node, String errand) {
        return lines(node).stream()
                .map(l -> l.split(" ", 3))
                .filter(w -> w[1].equals(errand))
                .map(w -> w[2].strip())
                .toList();
    }

    /** All calls that are no monitors, on all nodes, by the clock of the one machine they run on. */
    List<String> order(String errand) {
        TreeMap<Long, String> all = new TreeMap<>();
        for (String node : bed().nodes()) {
            for (String line : lines(node)) {
                String[] words = line.split(" ", 3);
                if (words[1].equals(errand) && !words[2].equals("monitor")) {
                    all.put(Long.parseLong(words[0]), node + " " + words[2].strip());
                }
            }
        }
        return List.copyOf(all.values());
    }

    private List<String> lines(String node) {
        try {
            Path file = bed().inside(node, BASE + "/calls");
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        cluster.close();
    }
}
