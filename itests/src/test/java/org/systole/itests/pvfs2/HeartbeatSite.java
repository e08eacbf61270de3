package org.systole.itests.pvfs2;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Collectors;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;
import org.systole.testbed.story.Workspace;

/** Prepares five machines as an administrator of Heartbeat left them: four empty disks, and nothing of Systole. */
record HeartbeatSite(Bed bed, HeartbeatExample example) {
    static final int SERVERS = 4;

    private static final String BOOT_SCRIPT = "heartbeat-site-boot.sh";
    private static final String HA_CF = """
            use_logd yes
            mcast eth0 %s 3335 1 0
            auto_failback yes
            crm yes
            keepalive 1
            deadtime 10
            initdead 80
            compression bz2
            """;

    void install() throws IOException {
        for (int disk = 0; disk < SERVERS; disk++) {
            run(
                    "node1",
                    "mkfs -t %s -q -F -L label%2$d /dev/disk/by-label/label%2$d"
                            .formatted(example.values("fstype").get(0), disk));
        }
        write("node1", "/var/lib/heartbeat/crm/cib.xml", example.text());
        for (String node : bed.nodes()) {
            installHeartbeat(node);
            installFileSystem(node);
            boot(node);
        }
    }

    /** Restores what a machine loses with its power in the test bed. */
    void boot(String node) {
        run(node, "sh /var/tmp/" + BOOT_SCRIPT);
    }

    private void installHeartbeat(String node) throws IOException {
        String members = bed.nodes().stream().map(name -> "node " + name + "\n").collect(Collectors.joining());
        write(node, "/etc/ha.d/ha.cf", HA_CF.formatted(bed.addresses().multicast()) + members);
        run(node, "umask 077; printf 'auth 1\\n1 sha1 0123456789abcdef0123456789abcdef\\n' > /etc/ha.d/authkeys");
        for (String script : List.of(BOOT_SCRIPT, "site-fence-plugin.sh")) {
            try (InputStream content = HeartbeatSite.class.getResourceAsStream(script)) {
                Files.copy(content, bed.inside(node, "/var/tmp/" + script));
            }
        }
        Files.copy(
                Workspace.find().tools().resolve("fence_relay"),
                bed.inside(node, "/var/tmp/fence_relay"),
                StandardCopyOption.COPY_ATTRIBUTES);
        for (String directory : example.paths("fs_conf_dir")) {
            write(node, directory + example.values("fs_name").get(0) + ".hosts", String.join("\n", bed.nodes()));
        }
    }

    /** The aliases are those of {@code pvfs2-genconfig --iospec}. PVFS2 2.6 has a further file for each server. */
    private void installFileSystem(String node) throws IOException {
        String settings = Files.readString(Workspace.find().examples().resolve("pvfs2-fs.conf"))
                .replaceAll("virtual\\d", "$0_tcp3334")
                .replace("192.168.77.", bed.addresses().virtual(0).replaceFirst("\\d+$", ""));
        List<String> serverFiles = example.paths("serverconfig");
        for (int server = 0; server < SERVERS; server++) {
            String host = bed.addresses().virtual(server);
            String directory = example.values("directory").get(server);
            settings = settings.replace("/san/" + server, directory);
            if (!serverFiles.isEmpty()) {
                write(
                        node,
                        serverFiles.get(server),
                        "StorageSpace %s/pvfs2\nHostID \"tcp://%s:3334\"\nLogFile /var/log/pvfs2-%2$s.log\n"
                                .formatted(directory, host));
            }
        }
        if (!serverFiles.isEmpty()) {
            settings = settings.replaceAll("(?s)<ServerOptions>.*?</ServerOptions>\\s*", "");
        }
        write(node, example.paths("fsconfig").get(0), settings);
    }

    private void write(String node, String path, String text) throws IOException {
        Path file = bed.inside(node, path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    Programs.Ended attempt(String node, String script) {
        return bed.exec(TestCluster.LIMIT, node, "bash", "-ec", script);
    }

    String run(String node, String script) {
        Programs.Ended ended = attempt(node, script);
        assertThat(ended.exit()).as("%s on %s: %s", script, node, ended.text()).isZero();
        return ended.text();
    }

    /** The lines of a file on all nodes. */
    List<String> logged(String path) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String node : bed.nodes()) {
            text.append(Files.readString(bed.inside(node, path)));
        }
        return text.toString().lines().toList();
    }
}
