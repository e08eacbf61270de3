package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.systole.testbed.Bed;
import org.systole.testbed.BedException;
import org.systole.testbed.BedOptions;
import org.systole.testbed.NodeProcess;
import org.systole.testbed.Programs;
import org.systole.testbed.story.StoryCluster;
import org.systole.testbed.story.Workspace;

/** Nodes with the settings that come with the distribution, without fencing, and with nothing to run at first. */
final class PlainCluster implements AutoCloseable {
    static final String KEY = "0123456789abcdef0123456789abcdef01234567";

    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String BASE = "/var/lib/systole";
    private static final Pattern STARTED = Pattern.compile("(r\\d+)\\s.*Started (\\S+)");
    private static final String EMPTY =
            """
            <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config>
            <cluster_property_set id="o"><nvpair id="o-f" name="stonith-enabled" value="false"/></cluster_property_set>
            </crm_config><nodes/><resources/><constraints/></configuration><status/></cib>
            """;

    private final Bed bed;

    private PlainCluster(Bed bed) {
        this.bed = bed;
    }

    /** Puts what a node is to have into its directory before it starts. */
    interface Preparation {
        void prepare(Path base) throws IOException;
    }

    static PlainCluster start(String name, int nodes) throws IOException {
        return start(name, nodes, base -> {});
    }

    static PlainCluster start(String name, int nodes, Preparation preparation) throws IOException {
        return start(name, nodes, 0, (bed, haCf) -> haCf, preparation);
    }

    /** @param spare machines that are switched on beside the nodes, and belong to no cluster */
    static PlainCluster start(String name, int nodes, int spare) throws IOException {
        return start(name, nodes, spare, (bed, haCf) -> haCf, base -> {});
    }

    /** @param settings changes the text of {@code ha.cf}, which is the same on every node */
    static PlainCluster start(String name, int nodes, BiFunction<Bed, String, String> settings) throws IOException {
        return start(name, nodes, 0, settings, base -> {});
    }

    /** One after the other, so that the view has them in the order of their names. */
    static PlainCluster startInTurn(
            String name, int nodes, BiFunction<Bed, String, String> settings, Preparation preparation)
            throws IOException {
        return start(name, nodes, 0, settings, preparation, (cluster, members) -> {
            for (String node : members) {
                cluster.bed.startNode(node);
                String view = " sees " + members.subList(0, members.indexOf(node) + 1);
                await().atMost(SOON).until(() -> cluster.console(node).stream().anyMatch(line -> line.endsWith(view)));
            }
        });
    }

    private static PlainCluster start(
            String name, int nodes, int spare, BiFunction<Bed, String, String> settings, Preparation preparation)
            throws IOException {
        return start(name, nodes, spare, settings, preparation, (cluster, members) -> members.parallelStream()
                .forEach(cluster.bed::startNode));
    }

    private static PlainCluster start(
            String name,
            int nodes,
            int spare,
            BiFunction<Bed, String, String> settings,
            Preparation preparation,
            BiConsumer<PlainCluster, List<String>> starting)
            throws IOException {
        Workspace workspace = Workspace.find();
        Bed bed = Bed.create(new BedOptions(
                nodes + spare,
                0,
                workspace
                        .distribution()
                        .orElseThrow(() -> new BedException("the distribution is not built; run mvn package")),
                workspace.tools(),
                workspace.logs(name)));
        PlainCluster cluster = new PlainCluster(bed);
        try {
            List<String> members = bed.nodes().subList(0, nodes);
            for (String node : members) {
                cluster.setUp(node, members, bed.addresses().multicast(), KEY);
                Path haCf = bed.inside(node, BASE + "/ha.cf");
                Files.writeString(haCf, settings.apply(bed, Files.readString(haCf)));
                preparation.prepare(bed.inside(node, BASE));
            }
            starting.accept(cluster, members);
            await().atMost(SOON).until(() -> cluster.online("node1").size() == nodes);
            return cluster;
        } catch (RuntimeException | AssertionError | IOException e) {
            bed.close();
            throw e;
        }
    }

    /** Makes a machine one of these nodes; spare machines become a second cluster so. */
    void setUp(String node, List<String> members, String group, String key) throws IOException {
        Files.createDirectories(bed.inside(node, "/etc/systole"));
        Files.writeString(bed.inside(node, "/etc/systole/key"), key);
        ask(
                node,
                "systole configure --interface eth0 " + BASE + " " + group + " @/etc/systole/key "
                        + String.join(" ", members));
        Files.writeString(bed.inside(node, BASE + "/cib.xml"), EMPTY);
    }

    Bed bed() {
        return bed;
    }

    /** What a node's shell prints of a command that has to succeed. */
    String ask(String node, String command) {
        Programs.Ended ended = bed.exec(SOON, node, "bash", "-c", command);
        assertThat(ended.exit()).as("%s on %s: %s", command, node, ended.text()).isZero();
        return ended.output();
    }

    /** Configures so many resources at once, the lightest there are: nothing is there to start or stop. */
    void load(int count) throws IOException {
        String resources = IntStream.range(0, count)
                .mapToObj(i -> "<primitive id='r" + i + "' class='ocf' provider='external' type='PVFS2-notify'>"
                        + "<operations><op id='r" + i + "-m' name='monitor' interval='10s' timeout='20s'/></operations>"
                        + "</primitive>")
                .collect(Collectors.joining("\n"));
        configure("resources", resources);
    }

    /** Puts this into a section of the configuration, in place of what is there. */
    void configure(String section, String content) throws IOException {
        Files.writeString(
                bed.inside("node1", "/var/tmp/section.xml"), "<" + section + ">" + content + "</" + section + ">");
        ask("node1", "cibadmin -R -o " + section + " -x /var/tmp/section.xml");
    }

    String status(String node) {
        Programs.Ended ended = bed.exec(SOON, node, "crm_mon", "-1", "-r");
        return ended.exit() == 0 ? ended.output() : "";
    }

    Set<String> online(String node) {
        return StoryCluster.online(status(node));
    }

    /** The resources that run, as a node says. */
    Set<String> started(String node) {
        return STARTED.matcher(status(node))
                .results()
                .map((MatchResult found) -> found.group(1))
                .collect(Collectors.toSet());
    }

    /** What a node has said so far. */
    List<String> console(String node) {
        try {
            return Files.readAllLines(bed.nodeProcess(node).orElseThrow().console());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Every view that a node has had so far. */
    List<String> views() throws IOException {
        List<String> views = new ArrayList<>();
        for (String node : bed.nodes()) {
            console(node).stream()
                    .filter(line -> line.contains("JGroupsMembership: "))
                    .forEach(views::add);
        }
        return views;
    }

    /** Whether each node's process lives, and the end of what it said: the reason when a node is missed. */
    String lastWords() throws IOException {
        StringBuilder words = new StringBuilder();
        for (String node : bed.nodes()) {
            NodeProcess process = bed.nodeProcess(node).orElseThrow();
            List<String> lines = console(node);
            words.append("\n" + node + (process.isAlive() ? " runs" : " has ended, " + process.exitValue()) + ":\n");
            words.append(String.join("\n", lines.subList(Math.max(0, lines.size() - 8), lines.size())));
        }
        return words.toString();
    }

    /** Gives a node this script as the agent {@code ocf:test:TYPE}. */
    static Preparation agent(String type, String text) {
        return base -> {
            Path script = base.resolve("ocf/resource.d/test/" + type);
            Files.createDirectories(script.getParent());
            Files.writeString(script, text);
            Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
            Files.writeString(base.resolve("agent-ocf.conf"), "ocf_root = " + BASE + "/ocf\nsystemctl =\n");
        };
    }

    /** The process ids of a node's Java machines. */
    List<Long> jvms(String node) {
        return bed.processesOf(node).stream()
                .filter(p -> p.info().command().filter(c -> c.endsWith("/java")).isPresent())
                .map(ProcessHandle::pid)
                .toList();
    }

    @Override
    public void close() {
        bed.close();
    }
}
