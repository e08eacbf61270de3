package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.page.Block;
import org.systole.itests.page.Page;
import org.systole.testbed.story.StoryCluster;

/**
 * docs/getting-started/migrating.md, every way typed off on three machines of namespaces and back again. The old
 * cluster is a saved
 * configuration; what would stop and start its daemons is a stand-in, all else is as Debian has it.
 */
@Tag("cluster")
class MigratingPageIT {
    private static final Page PAGE = Page.of("getting-started/migrating.md");

    /** The old cluster's own programs and systemd: stand-ins in front of the real ones. */
    private static final String OLD_CLUSTER = """
            mkdir -p /run/usr/new /run/usr/work /run/old /run/resource-agents /var/log/crmsh /var/lib/pcsd /etc/init.d
            mount -t overlay overlay -o lowerdir=/usr/sbin,upperdir=/run/usr/new,workdir=/run/usr/work /usr/sbin
            cat > /run/old/systemctl <<'X'
            #!/bin/sh
            case "$*" in
            "disable --now systole") kill $(pidof java); while pidof java > /run/old/pids; do sleep 0.1; done ;;
            esac
            X
            cat > /run/old/client <<'X'
            #!/bin/sh
            export PATH=/usr/sbin:/usr/bin:/sbin:/bin CIB_file=/var/tmp/old.xml
            [ "$*" = "cluster stop --all" ] || exec /usr/sbin/${0##*/} "$@"
            X
            mkdir -p /var/lib/dpkg/info /var/lib/dpkg/updates; touch /var/lib/dpkg/status /var/lib/dpkg/diversions
            printf '#!/bin/sh\\n' > /etc/init.d/heartbeat
            ln -s client /run/old/pcs; ln -s client /run/old/crm
            chmod +x /run/old/systemctl /run/old/client /etc/init.d/heartbeat
            mkdir -p -m 700 /etc/systole; echo 0123456789abcdef0123456789abcdef01234567 > /etc/systole/key
            mkdir -p /etc/ha.d /var/lib/heartbeat/crm
            printf 'mcast eth0 225.0.0.1 694 1 0\\nnode node1 node2 node3\\nkeepalive 1\\ndeadtime 10\\n' > /etc/ha.d/ha.cf
            (umask 077; printf 'auth 1\\n1 sha1 0123456789abcdef0123\\n' > /etc/ha.d/authkeys)
            """;

    private static final String PACEMAKERS = """
            <cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="5" num_updates="0" admin_epoch="0">
            <configuration><crm_config><cluster_property_set id="cib-bootstrap-options">
            <nvpair id="s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
            <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/><node id="3" uname="node3"/></nodes>
            <resources><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"><operations>
            <op id="web-m" name="monitor" interval="10s" timeout="20s"/></operations></primitive></resources>
            <constraints/></configuration><status/></cib>
            """;

    private static final String HEARTBEATS = """
            <cib admin_epoch="0" epoch="5" num_updates="0"><configuration><crm_config>
            <cluster_property_set id="o"><attributes><nvpair id="s" name="stonith-enabled" value="false"/></attributes>
            </cluster_property_set></crm_config><nodes/><resources>
            <primitive id="web" class="ocf" provider="heartbeat" type="Dummy"><operations>
            <op id="web-m" name="monitor" interval="10s" timeout="20s"/></operations></primitive>
            </resources><constraints/></configuration><status/></cib>
            """;

    /** By heading of the page; what is the same as on another way is typed again. */
    private static final Map<String, List<Integer>> WAYS =
            new TreeMap<>(Map.of("pcs", List.of(0, 1), "crmsh", List.of(2, 1), "Heartbeat", List.of(3)));

    private static final int BACK = 4;

    @Test
    void everyBlockIsOnOneOfTheWays() {
        List<Integer> typed = new ArrayList<>(List.of(BACK));
        WAYS.values().forEach(typed::addAll);
        assertThat(PAGE.blocks())
                .hasSize(5)
                .allSatisfy(b -> assertThat(b.where()).matches("node1|every node"));
        assertThat(typed).contains(0, 1, 2, 3, 4);
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void everyWayEndsWithTheServicesRunning() throws IOException {
        for (String program : List.of("/usr/sbin/crm", "/usr/sbin/pcs")) {
            assumeTrue(Files.isExecutable(Path.of(program)), () -> "skipped: " + program + " is not here");
        }
        try (TestCluster cluster = TestCluster.prepare("migrating-page", PageHosts.spec())) {
            PageHosts hosts = PageHosts.withArchive(cluster);
            List<String> nodes = hosts.names().subList(0, 3);
            for (String node : nodes) {
                hosts.require(node, OLD_CLUSTER);
                hosts.append(
                        node,
                        "/etc/hosts",
                        here(hosts, Page.of("getting-started/pvfs2.md").files().get("/etc/hosts")));
                hosts.append(node, "/var/tmp/old.xml", PACEMAKERS);
                hosts.append(node, "/var/lib/heartbeat/crm/cib.xml", HEARTBEATS);
            }
            for (Map.Entry<String, List<Integer>> way : WAYS.entrySet()) {
                for (int block : way.getValue()) {
                    type(hosts, nodes, PAGE.blocks().get(block));
                }
                nodes.parallelStream().forEach(cluster::startSoftware);
                hosts.await(
                        way.getKey(),
                        () -> StoryCluster.online(hosts.status("node1")).size() == nodes.size()
                                && hosts.status("node1").matches("(?s).*web\\t.*Started node[1-3].*"));
                assertThat(hosts.require("node1", "/usr/sbin/pcs status")).contains("web\t(ocf:heartbeat:Dummy)");
                type(hosts, nodes, PAGE.blocks().get(BACK));
                hosts.names().forEach(node -> hosts.require(node, "rm -rf /var/lib/systole /var/tmp/cib.xml"));
            }
        }
    }

    private static String here(PageHosts hosts, String text) {
        String typed = text;
        for (Map.Entry<String, String> printed : hosts.replacements().entrySet()) {
            typed = typed.replace(printed.getKey(), printed.getValue());
        }
        return typed;
    }

    private static void type(PageHosts hosts, List<String> nodes, Block block) {
        String typed = here(hosts, block.commands());
        for (String node : block.where().equals("node1") ? List.of("node1") : nodes) {
            // /usr/sbin of this machine is under that of the node
            hosts.require(node, "grep -q ' /usr/sbin overlay ' /proc/mounts");
            hosts.require(node, "export TERM=dumb PATH=/run/old:$PATH\n" + typed);
        }
        if (block.where().equals("node1")) {
            hosts.copyFromNode1("/var/tmp/cib.xml");
        }
    }
}
