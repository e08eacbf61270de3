package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.itests.cluster.ClusterUnderTest.SOON;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.testbed.Bed;
import org.systole.testbed.BedException;
import org.systole.testbed.BedOptions;
import org.systole.testbed.Programs;
import org.systole.testbed.story.StoryCluster;
import org.systole.testbed.story.Workspace;

/**
 * Three nodes without fencing, and lamps that they light: a lamp is a file named after the resource and its colour, so
 * one that is put out with another colour than it was lit with goes on burning.
 */
final class Lamps implements AutoCloseable {
    /** What the status says for plans, and earlier versions leave out. */
    private static final String NOT_SHOWN_BY_ALL = " (missing-agents|copies-stay)=\"[^\"]*\"";

    private static final String BASE = "/var/lib/systole";
    private static final String LIT = "/var/tmp/lamps";
    private static final Pattern LEADER = Pattern.compile("Current DC: (\\S+) .*with quorum");

    private static final String SCRIPT =
            """
            #!/bin/sh
            lamp=/var/tmp/lamps/$OCF_RESOURCE_INSTANCE.$OCF_RESKEY_colour
            case $1 in
            meta-data) echo '<resource-agent name="Lamp"><shortdesc>A lamp</shortdesc><parameters>'
              echo '<parameter name="colour"/></parameters><actions><action name="start" timeout="20"/>'
              echo '<action name="stop" timeout="20"/><action name="monitor" timeout="20"/></actions></resource-agent>';;
            start) mkdir -p /var/tmp/lamps && touch $lamp;;
            stop) rm -f $lamp;;
            monitor) [ -e $lamp ] || exit 7;;
            *) exit 3;;
            esac
            """;

    private static final String CIB =
            """
            <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config>
            <cluster_property_set id="options"><nvpair id="fencing" name="stonith-enabled" value="false"/>
            </cluster_property_set></crm_config><nodes/><resources/><constraints/></configuration><status/></cib>
            """;

    private final Bed bed;

    private Lamps(Bed bed) {
        this.bed = bed;
    }

    static Lamps create(Workspace workspace, String name) {
        return create(workspace, name, 3);
    }

    static Lamps create(Workspace workspace, String name, int nodes) {
        Path distribution =
                workspace.distribution().orElseThrow(() -> new BedException("the distribution is not built"));
        return new Lamps(Bed.create(new BedOptions(nodes, 0, distribution, workspace.tools(), workspace.logs(name))));
    }

    /** Prepares each node's directory with the distribution that it has. */
    void prepare() throws IOException {
        for (String node : bed.nodes()) {
            prepare(node);
        }
    }

    private void prepare(String node) throws IOException {
        StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
        bed.nodes().forEach(n -> hosts.append(bed.addresses().node(bed.number(n)) + " " + n + "\n"));
        Files.writeString(bed.inside(node, "/etc/hosts"), hosts);
        write(node, "/var/tmp/key", "0123456789abcdef0123456789abcdef01234567\n", "rw-------");
        List<String> words = new ArrayList<>(
                List.of("systole", "configure", BASE, bed.addresses().multicast(), "@/var/tmp/key"));
        words.addAll(bed.nodes());
        on(node, words.toArray(new String[0]));
        write(node, BASE + "/cib.xml", CIB, "rw-------");
        write(node, BASE + "/agent-ocf.conf", "ocf_root = " + BASE + "/ocf\nsystemctl =\n", "rw-r--r--");
        write(node, BASE + "/ocf/resource.d/test/Lamp", SCRIPT, "rwxr-xr-x");
    }

    /** Gives a node another agent, below the provider's name. */
    void install(String node, String agent, String script) throws IOException {
        write(node, BASE + "/ocf/resource.d/" + agent, script, "rwxr-xr-x");
    }

    private void write(String node, String path, String text, String mode) throws IOException {
        Path file = bed.inside(node, path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }

    Bed bed() {
        return bed;
    }

    void start(String node) {
        bed.startNode(node);
    }

    /** As the unit does it: its resources go elsewhere first. */
    void stop(String node) {
        on(node, "sh", "-c", "kill $(pidof java)");
        await(node + " leaves")
                .atMost(SOON)
                .until(() -> !bed.nodeProcess(node).orElseThrow().isAlive());
        assertThat(bed.nodeProcess(node).orElseThrow().exitValue()).hasValue(0);
    }

    void restart(String node) {
        stop(node);
        start(node);
        awaitOnline();
    }

    void awaitOnline() {
        await().atMost(SOON).untilAsserted(() -> assertThat(bed.nodes())
                .allSatisfy(n -> assertThat(StoryCluster.online(status(n))).hasSameElementsAs(bed.nodes())));
    }

    /** Whom all running nodes name as the coordinator. */
    String leader() {
        List<String> named = new ArrayList<>();
        await().atMost(SOON).untilAsserted(() -> {
            named.clear();
            running().map(this::status).map(LEADER::matcher).forEach(m -> named.add(m.find() ? m.group(1) : ""));
            assertThat(named)
                    .isNotEmpty()
                    .allMatch(n -> n.equals(named.get(0)) && bed.nodes().contains(n));
        });
        return named.get(0);
    }

    private Stream<String> running() {
        return bed.nodes().stream()
                .filter(n -> bed.nodeProcess(n).filter(p -> p.isAlive()).isPresent());
    }

    void create(String lamp, String colour) {
        ask(
                "cibadmin",
                "-C",
                "-o",
                "resources",
                "-X",
                "<primitive id='" + lamp + "' class='ocf' provider='test' type='Lamp'><meta_attributes id='" + lamp
                        + "-s'>"
                        + "<nvpair id='" + lamp
                        + "-t' name='resource-stickiness' value='1000'/></meta_attributes><instance_attributes id='"
                        + lamp
                        + "-a'><nvpair id='" + lamp + "-c' name='colour' value='" + colour
                        + "'/></instance_attributes><operations><op id='" + lamp
                        + "-m' name='monitor' interval='1s' timeout='20s'/></operations></primitive>");
    }

    void change(String lamp, String colour) {
        ask("crm_resource", "-r", lamp, "-p", "colour", "-v", colour);
    }

    /** Also where it is there already: then it stays. */
    void move(String lamp, String node) {
        ask("crm_resource", "-r", lamp, "--move", "-N", node, "--force");
    }

    void disable(String lamp) {
        ask("crm_resource", "-r", lamp, "--meta", "-p", "target-role", "-v", "Stopped");
    }

    void delete(String lamp) {
        ask("crm_resource", "-r", lamp, "--clear");
        ask("cibadmin", "-D", "-X", "<primitive id=\"" + lamp + "\"/>");
    }

    /** Waits until exactly these burn, each written as {@code node1:lamp.colour}. */
    void awaitLit(String... expected) {
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(lit()).as(() -> status(bed.nodes().get(1))).containsExactlyInAnyOrder(expected));
    }

    private List<String> lit() {
        List<String> all = new ArrayList<>();
        for (String node : bed.nodes()) {
            String[] names = bed.inside(node, LIT).toFile().list();
            Arrays.stream(names == null ? new String[0] : names).forEach(name -> all.add(node + ":" + name));
        }
        return all;
    }

    /** Waits until all nodes show the same configuration and the same operation histories. */
    void awaitSame() {
        await().atMost(SOON).untilAsserted(() -> {
            List<String> shown = bed.nodes().stream()
                    .map(n -> on(n, "cibadmin", "-Q").replaceAll(NOT_SHOWN_BY_ALL, ""))
                    .toList();
            assertThat(shown.get(0)).contains("<lrm_rsc_op ");
            assertThat(shown).allSatisfy(text -> assertThat(text).isEqualTo(shown.get(0)));
        });
    }

    private String status(String node) {
        Programs.Ended ended = bed.exec(Duration.ofSeconds(30), node, "crm_mon", "-1", "-r");
        return ended.exit() == 0 ? ended.output() : "";
    }

    /** What a command prints, which has to succeed. */
    String ask(String... words) {
        return on(bed.nodes().get(1), words);
    }

    private String on(String node, String... words) {
        Programs.Ended ended = bed.exec(Duration.ofSeconds(60), node, words);
        assertThat(ended.exit())
                .as("%s on %s: %s", String.join(" ", words), node, ended.text())
                .isZero();
        return ended.output();
    }

    @Override
    public void close() {
        bed.close();
    }
}
