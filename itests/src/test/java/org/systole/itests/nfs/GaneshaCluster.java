package org.systole.itests.nfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.systole.itests.fixture.StartLock;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.page.Page;
import org.systole.testbed.Bed;
import org.systole.testbed.BedOptions;
import org.systole.testbed.Programs;
import org.systole.testbed.story.PowerUnit;
import org.systole.testbed.story.Workspace;
import org.systole.testbed.watch.Watcher;
import org.systole.testkit.PrivateSystemd;

/** Three nodes with a power strip, a shared disk and systemd, on which the guide's NFS-Ganesha commands are run. */
final class GaneshaCluster implements AutoCloseable {
    static final String DISK = "label0";

    private static final String UNITS = "/var/tmp/units";
    private static final Pattern GUIDE_BLOCK = Pattern.compile("(?ms)^```sh\\n# on ([\\w ]+)\\n(.*?)^```$");

    /** The unit is Debian's. Its stop command needs the system bus. */
    private static final String CONFIGURE = """
            echo 0123456789abcdef0123456789abcdef01234567 > /var/tmp/key
            systole configure /var/lib/systole %1$s --interface eth0 @/var/tmp/key node1 node2 node3
            (umask 077; echo %2$s > /etc/apc.community)
            mkdir -p %3$s /var/log/ganesha /var/lib/nfs
            cp /lib/systemd/system/nfs-ganesha.service %3$s
            printf 'systemd_units = %3$s\\nsystemd_runtime = %3$s\\n' >> /var/lib/systole/agent-ocf.conf
            """;

    private static final String BOOT = """
            mount -t tmpfs srv /srv
            mkdir /srv/data /run/dbus
            dbus-daemon --system --fork < /dev/null > /dev/null 2>&1
            """;

    private static final String STORAGE = """
            systole stonith create strip fence_apc_snmp ip=%s community_file=/etc/apc.community \\
                'pcmk_host_map=node1:1;node2:2;node3:3'
            systole resource create disk Filesystem device=LABEL=label0 directory=/srv/data fstype=ext4 --group storage
            crm_resource --wait
            """;

    private final Bed bed;
    private final Watcher watcher;

    GaneshaCluster() {
        Workspace workspace = Workspace.find();
        bed = Bed.create(new BedOptions(
                3, 1, workspace.distribution().orElseThrow(), workspace.tools(), workspace.logs("ganesha")));
        watcher = bed.adopt(Watcher.start(bed, Set.of(address()), Set.of(), doubling -> {}));
    }

    void setUp() throws IOException {
        bed.adopt(PowerUnit.start(bed, Workspace.find()));
        StartLock.OF_CHECKOUT.call(() -> {
            for (String node : bed.nodes()) {
                run(node, CONFIGURE.formatted(bed.addresses().multicast(), PowerUnit.COMMUNITY, UNITS));
                startSoftware(node);
            }
            awaitStatus("crm_mon -1", "Online: [ node1 node2 node3 ]");
            return null;
        });
        run("node1", STORAGE.formatted(bed.addresses().strip()));
        GUIDE_BLOCK.matcher(Page.of("how-to/nfs.md").text()).results().forEach(block -> {
            String script = block.group(2)
                    .replaceAll("(?m)^apt-get .*$", "")
                    .replace("mkdir -v", "mkdir -v -m 1777") // the client's root is an anonymous user there
                    .replace("192.0.2.", address().replaceFirst("\\d+$", ""));
            (block.group(1).equals("every node") ? bed.nodes() : List.of(block.group(1)))
                    .forEach(node -> run(node, script));
        });
        awaitHealthy();
    }

    /** What a machine does when it boots. */
    void startSoftware(String node) throws IOException {
        run(node, BOOT);
        String pid = String.valueOf(bed.pid1(node).orElseThrow());
        bed.adopt(
                PrivateSystemd.start(List.of("nsenter", "-t", pid, "-m", "-u", "-i", "-n", "-p", "--"), "/run", UNITS));
        bed.startNode(node);
    }

    void awaitHealthy() {
        awaitStatus("systole status", "HEALTHY");
    }

    private void awaitStatus(String command, String expected) {
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(() -> assertThat(bed.command(TestCluster.LIMIT, "node1", List.of(command.split(" ")))
                                .text())
                        .contains(expected));
    }

    String run(String node, String script) {
        Programs.Ended ended = bed.exec(TestCluster.LIMIT, node, "bash", "-ec", script);
        assertThat(ended.exit()).as("%s on %s: %s", script, node, ended.text()).isZero();
        return ended.output();
    }

    Bed bed() {
        return bed;
    }

    Watcher watcher() {
        return watcher;
    }

    String address() {
        return bed.addresses().virtual(0);
    }

    @Override
    public void close() {
        bed.close();
    }
}
