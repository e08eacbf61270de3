package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/** Debian's Pacemaker in the test bed, with a web server on the last node and a promotable clone. */
final class PacemakerCluster {
    static final Duration LIMIT = Duration.ofMinutes(6);

    private final Bed bed;

    PacemakerCluster(Bed bed) {
        this.bed = bed;
    }

    String webNode() {
        return bed.nodes().get(bed.nodes().size() - 1);
    }

    String url() {
        return "http://" + bed.addresses().virtual(0) + "/";
    }

    /** Gives each node SSH, a substitute for systemd, and the files of Pacemaker, which does not start yet. */
    void prepare() throws IOException {
        String key = require("node1", "ssh-keygen -q -t ed25519 -N '' -f /var/tmp/key; cat /var/tmp/key");
        String cib = resource("pacemaker-cib.xml")
                .replace("@NODES@", String.join(" ", bed.nodes()))
                .replace("@ADDRESS@", bed.addresses().virtual(0))
                .replace("@HOME@", webNode());
        for (String node : bed.nodes()) {
            Files.writeString(bed.inside(node, "/var/tmp/key"), key);
            Files.writeString(bed.inside(node, "/var/tmp/cib.xml"), cib);
            Files.writeString(bed.inside(node, "/etc/hosts"), "127.0.0.1 localhost\n" + forEachNode("%2$s %1$s%n"));
            Files.writeString(
                    bed.inside(node, "/etc/corosync/corosync.conf"),
                    CorosyncConfiguration.of(bed, Duration.ofSeconds(10)));
            Files.writeString(bed.inside(node, "/var/tmp/setup"), resource("pacemaker-node.sh"));
            require(node, "sh /var/tmp/setup " + System.getProperty("java.home"));
        }
    }

    void start() throws IOException {
        prepare();
        launch();
    }

    void launch() {
        bed.nodes().forEach(node -> require(node, "systemctl enable corosync pacemaker; systemctl start corosync"));
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(
                        () -> assertThat(run("node1", "corosync-quorumtool -l").text())
                                .contains(bed.nodes()));
        bed.nodes().forEach(node -> require(node, "systemctl start pacemaker"));
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(run("node1", "crm_mon -1").text())
                        .containsPattern("server.*Started " + webNode())
                        .contains("* Promoted:"));
        require(webNode(), "crm_resource --wait; echo served > /var/www/index.html");
    }

    /** Pacemaker's commands come before Systole's. */
    Programs.Ended run(String node, String script) {
        return bed.exec(LIMIT, node, "bash", "-ec", "PATH=/usr/sbin:$PATH; " + script);
    }

    String require(String node, String script) {
        Programs.Ended ended = run(node, script);
        assertThat(ended.exit()).as("%s on %s: %s", script, node, ended.text()).isZero();
        return ended.output();
    }

    /**
     * Changes if a daemon is restarted, the disk is mounted again, a clone instance is operated, or a node is fenced.
     */
    List<String> fingerprint() {
        return bed.nodes().stream().map(node -> require(node, """
                pgrep -f '^nginx: (master|worker)' || true
                dumpe2fs -h /dev/disk/by-label/label0 2> /dev/null | grep '^Mount count'
                stat -c %y /run/Stateful*
                cat /run/Stateful* /var/tmp/power
                """)).toList();
    }

    /** Whether a process with this text in its command line runs on any node. */
    boolean runs(String text) {
        return bed.nodes().stream()
                .flatMap(node -> bed.processesOf(node).stream())
                .anyMatch(process -> process.info().commandLine().orElse("").contains(text));
    }

    private String forEachNode(String format) {
        return bed.nodes().stream()
                .map(node -> format.formatted(node, bed.addresses().node(bed.number(node)), bed.number(node)))
                .collect(Collectors.joining());
    }

    private static String resource(String name) throws IOException {
        try (InputStream stream = PacemakerCluster.class.getResourceAsStream(name)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
