package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.IdleResources;
import org.systole.itests.fixture.NetworkLayout;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.story.Workspace;

/** Machines with IPv6, which those of the test bed lack unless a test enables it. */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class DualStackIT {
    private static final String NGINX = """
            daemon off; master_process off; pid nginx.pid; events {}
            http {
              log_format body escape=none '$request_body';
              access_log off;
              server {
                listen [::1]:8080;
                location /taken { return 204; }
                location /hook { access_log hook body; proxy_pass http://[::1]:8080/taken; }
              }
            }
            """;

    private static final String ALERTS = """
            <alert id='mail' path='email'><instance_attributes id='m'><nvpair id='m-h' name='smtp_host' value='::1'/>
              </instance_attributes><recipient id='m-r' value='ops@example.org'/></alert>
            <alert id='traps' path='snmp'><recipient id='t-r' value='[::1]'/></alert>
            <alert id='web' path='webhook'><recipient id='w-r' value='http://[::1]:8080/hook'/></alert>
            """;

    @TempDir
    private Path work;

    @Test
    void aWorkerJoinsAnIpv6Cluster() throws IOException {
        ClusterSpec spec = ClusterSpec.empty(4)
                .withWorkers()
                .withNetwork(new NetworkLayout(false, 1, true))
                .withFile("management.conf", "metrics.address=0.0.0.0\n");
        try (TestCluster cluster = TestCluster.start("ipv6-worker", spec)) {
            assertThat(cluster.require("node1", "ss -Htn state established dport = :3635"))
                    .contains("[fd77:1::");
            cluster.require("node1", "crm_attribute -n seen -v yes");
            await().atMost(TestCluster.LIMIT).until(() -> accepts(cluster, "node1", "fd77:1::2", 9664));
            await().atMost(TestCluster.LIMIT).until(() -> accepts(cluster, "node2", "fd77:1::1", 9664));
            assertFirewallAllowsThePorts(cluster, "node2");
        }
    }

    @Test
    void anIpv4ClusterNotifiesOverIpv6() throws IOException {
        ClusterSpec spec = ClusterSpec.empty(1).prepare(DualStackIT::enableIpv6);
        try (TestCluster cluster = TestCluster.start("ipv6-alerts", spec);
                Servers servers = new Servers(words -> onNode(cluster, words), work)) {
            Files.writeString(work.resolve("nginx.conf"), NGINX);
            Files.writeString(work.resolve("traps.conf"), "disableAuthorization yes\n");
            servers.start("nginx", 8080, "/usr/sbin/nginx -p $PWD -e stderr -c nginx.conf");
            servers.start("mails", 25, "/usr/bin/python3 -u -m aiosmtpd -n -l ::1:25");
            servers.start(
                    "traps",
                    162,
                    "env SNMP_PERSISTENT_DIR=$PWD/snmp /usr/sbin/snmptrapd -f -n -C -c traps.conf -m '' -Lo udp6:[::1]:162");

            cluster.configure("alerts", ALERTS);
            IdleResources.load(cluster, 1);

            await().atMost(TestCluster.LIMIT)
                    .untilAsserted(() -> assertThat(List.of("hook", "mails", "traps"))
                            .allSatisfy(server -> assertThat(servers.printed(server))
                                    .as(server)
                                    .contains("r0 runs on")));
        }
    }

    /** Of the three nodes, node3 has no IPv6. */
    @Test
    void ipv4MulticastAndListenersAreNotAffected() throws IOException {
        ClusterSpec spec = ClusterSpec.empty(3).withFile("management.conf", """
                        metrics.address=0.0.0.0
                        jmx.address=0.0.0.0
                        console.address=0.0.0.0
                        jolokia.address=::
                        """).prepare((bed, node) -> {
            if (!node.equals("node3")) {
                enableIpv6(bed, node);
            }
        });
        try (TestCluster cluster = TestCluster.start("dual-stack", spec)) {
            for (int port : List.of(7630, 8779, 9664)) {
                await().atMost(TestCluster.LIMIT)
                        .until(() -> accepts(cluster, "node1", "127.0.0.1", port)
                                && accepts(cluster, "node3", "127.0.0.1", port));
                assertThat(accepts(cluster, "node1", "::1", port))
                        .as("port %d over IPv6", port)
                        .isFalse();
            }
            await().atMost(TestCluster.LIMIT).until(() -> accepts(cluster, "node1", "::1", 8778));
            await().atMost(TestCluster.LIMIT).until(() -> accepts(cluster, "node3", "127.0.0.1", 8778));
            assertFirewallAllowsThePorts(cluster, "node1");

            cluster.bed().powerCut("node2");
            await().atMost(TestCluster.LIMIT)
                    .untilAsserted(
                            () -> assertThat(cluster.run("node1", "crm_node -p").output())
                                    .contains("node1", "node3")
                                    .doesNotContain("node2"));
            cluster.startSoftware("node2");
            await().atMost(TestCluster.LIMIT)
                    .untilAsserted(
                            () -> assertThat(cluster.run("node3", "crm_node -p").output())
                                    .contains("node1", "node2"));
        }
    }

    /** Every port on which the node listens is in one of the two services. */
    private static void assertFirewallAllowsThePorts(TestCluster cluster, String node) throws IOException {
        Path directory = Workspace.find().distribution().orElseThrow().resolve("etc/firewalld");
        String services = Files.readString(directory.resolve("systole.xml"))
                + Files.readString(directory.resolve("systole-management.xml"));
        String listening =
                cluster.require(node, "ss -Hlntup | awk '/\"java\"/ { sub(/.*:/, \"\", $5); print $1, $5 }'");

        assertThat(listening.lines())
                .contains("udp 3335")
                .allSatisfy(socket -> assertThat(services)
                        .contains(socket.replaceFirst("(\\w+) (\\d+)", "protocol=\"$1\" port=\"$2\"")));
    }

    private static void enableIpv6(Bed bed, String node) {
        bed.exec(node, "sh", "-c", "echo 0 > /proc/sys/net/ipv6/conf/all/disable_ipv6");
    }

    private static boolean accepts(TestCluster cluster, String node, String address, int port) {
        return cluster.run(node, "bash -c ': < /dev/tcp/" + address + "/" + port + "'")
                        .exit()
                == 0;
    }

    private static List<String> onNode(TestCluster cluster, List<String> words) {
        List<String> enter = List.of("nsenter", "--net", "--target=" + cluster.pid("node1", "java"));
        return Stream.concat(enter.stream(), words.stream()).toList();
    }
}
