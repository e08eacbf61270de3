package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Layout;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Programs;

/**
 * Sound but unusual set-ups raise no alarm. They take turns on one pair, beside its usual service. Each node also has
 * {@code lan}, a second device on the cluster's switch that is down, and {@code wan}, which has no address.
 */
@Tag("cluster")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SoundSetupsIT {
    private static final String WAN =
            "resource create wan IPaddr2 ip=198.51.100.10 cidr_netmask=24 nic=wan --group site\n";
    private static final String VIP = "resource create vip IPaddr2 ip=$VIP op monitor interval=2s --group site\n";
    private static final String DATA =
            "resource create data Filesystem device=/dev/disk/by-label/label1 directory=/san/1 --group site\n";
    private static final String NGINX =
            "resource create web nginx status10url=http://localhost/status --group site configfile=";

    /** What lies on the disk of {@link #DATA}. */
    private static final String CONTENTS = """
            mount /dev/disk/by-label/label1 /san/1
            mkdir /san/1/www /san/1/bin
            cp /usr/bin/sleep /san/1/bin/worker
            echo 'pid /run/site.pid; error_log /dev/null; events {}' > /san/1/nginx.conf
            umount /san/1
            """;

    private TestCluster cluster;
    private String undo = "";

    /** The batch creates the service that is drilled. The scripts run on both nodes, before and after. */
    record Setup(String name, String batch, String service, String prepare, String undo) {
        Setup(String name, String batch) {
            this(name, batch, "site", "", "");
        }

        Setup onNodes(String before, String after) {
            return new Setup(name, batch, service, before, after);
        }

        Setup drilling(String other) {
            return new Setup(name, batch, other, prepare, undo);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Setup> networks() {
        return Stream.of(
                new Setup("two devices on one switch", VIP).onNodes("ip link set lan up", "ip link set lan down"),
                new Setup("an address in a subnet that the nodes do not have", WAN),
                new Setup(
                        "a default route behind an address",
                        WAN + "resource create route Route destination=0.0.0.0/0 gateway=198.51.100.1 device=wan"
                                + " --group site"),
                new Setup(
                        "a route from an address",
                        VIP + "resource create route Route destination=203.0.113.0/24 device=eth0 source=$VIP"
                                + " --group site"),
                new Setup(
                        "an address in the subnet of another",
                        WAN + "resource create second IPaddr2 ip=198.51.100.11 --group site"),
                new Setup("a server that listens only on the address", WAN + NGINX + "/etc/bound.conf")
                        .onNodes(
                                "echo 'pid /run/site.pid; error_log /dev/null; events {} http { access_log off;"
                                        + " server { listen 198.51.100.10:80; } }' > /etc/bound.conf;"
                                        + " mkdir -p /var/lib/nginx /var/log/nginx",
                                "rm /etc/bound.conf"),
                new Setup(
                        "an address that a script announces",
                        WAN + "resource create announce SendArp ip=198.51.100.10 nic=wan --group site"),
                new Setup("IPv6", "resource create vip IPaddr2 ip=2001:db8::10 cidr_netmask=64 nic=wan --group site")
                        .onNodes(
                                "echo 0 > /proc/sys/net/ipv6/conf/wan/disable_ipv6",
                                "echo 1 > /proc/sys/net/ipv6/conf/wan/disable_ipv6"),
                new Setup("an address on a bridge", WAN.replace("nic=wan", "nic=br0"))
                        .onNodes("ip link add br0 up type bridge; ip link set wan master br0", "ip link del br0"),
                new Setup(
                        "an address on a device that a resource creates",
                        "resource create link iface-macvlan device=wan name=mv0 --group site\n"
                                + WAN.replace("nic=wan", "nic=mv0")));
    }

    static Stream<Setup> disks() {
        return Stream.of(
                new Setup("a disk by label", VIP + DATA.replace("/dev/disk/by-label/", "LABEL=")),
                new Setup(
                        "a disk by UUID",
                        DATA.replace(
                                "/dev/disk/by-label/label1",
                                "UUID=$(blkid -p -s UUID -o value /dev/disk/by-label/label1)")),
                new Setup(
                        "nested mounts",
                        DATA + "resource create logs Filesystem device=/dev/disk/by-label/label2"
                                + " directory=/san/1/logs --group site"),
                new Setup(
                        "a bind mount from a shared disk",
                        DATA + "resource create www Filesystem device=/san/1/www directory=/var/www fstype=none"
                                + " options=bind --group site"),
                new Setup("a mount point behind a symbolic link", DATA.replace("/san/1", "/var/data"))
                        .onNodes("ln -s /san/1 /var/data", "rm /var/data"),
                new Setup("a configuration on a shared disk", VIP + DATA + NGINX + "/san/1/nginx.conf"),
                new Setup(
                        "a link to a configuration on a shared disk",
                        DATA + "resource create link symlink link=/etc/site.conf target=/san/1/nginx.conf"
                                + " --group site\n" + NGINX + "/etc/site.conf"),
                new Setup(
                        "a program on a shared disk",
                        DATA + "resource create worker anything binfile=/san/1/bin/worker cmdline_options=3600"
                                + " --group site"));
    }

    static Stream<Setup> placements() {
        return Stream.of(
                new Setup("a service on a cloned tmpfs", VIP + """
                        resource create cache Filesystem device=tmpfs directory=/var/cache/site fstype=tmpfs
                        clone create cache interleave=true
                        constraint order cache-clone then site
                        constraint colocation site with cache-clone"""),
                new Setup("a promotable clone with an address", VIP + """
                        resource create db ocf:pacemaker:Stateful
                        clone create db promotable=true
                        constraint order promote db-clone then start site
                        constraint colocation site with promoted db-clone""").drilling("db-clone"),
                new Setup("a disk and an address that only constraints join", VIP + """
                        resource create data Filesystem device=/dev/disk/by-label/label1 directory=/san/1
                        constraint order data then site
                        constraint colocation data with site"""),
                new Setup(
                        "a service that a rule pins to a node",
                        VIP
                                + "constraint location site rule score=500 '#uname' eq node1\n"
                                + "constraint location site rule score=-INFINITY defined retired"),
                new Setup("a service that follows a link monitor", VIP + """
                        resource create link ethmonitor interface=eth0
                        clone create link
                        constraint location site rule score=-INFINITY ethmonitor-eth0 ne 1"""),
                new Setup("an opt-in cluster", VIP + """
                        property set symmetric-cluster=false
                        constraint location site prefers node1=200 node2=0
                        constraint location service prefers node1=0
                        constraint location power prefers node1=0 node2=0""").onNodes("", "systole property set symmetric-cluster=true"));
    }

    @BeforeAll
    void startPair() throws IOException {
        assumeTrue(
                Stream.of("/usr/sbin/nginx", "/usr/lib/ocf/resource.d/heartbeat/Route")
                                .allMatch(program -> Files.isExecutable(Path.of(program)))
                        && Files.isExecutable(Path.of("/usr/lib/ocf/resource.d/pacemaker/Stateful")),
                "skipped: apt-get install nginx-light resource-agents pacemaker-resource-agents");
        cluster = TestCluster.start("sound-setups", ClusterSpec.of(Layout.PAIR).withDisks(2));
        onSwitch("ip link add outside up type bridge");
        for (String node : cluster.members()) {
            addDevice(node, "lan", "br0");
            addDevice(node, "wan", "outside");
            cluster.require(node, "ip link set wan up");
        }
        cluster.require("node1", CONTENTS + "systole config export > /var/tmp/usual.yaml");
    }

    private void addDevice(String node, String name, String bridge) {
        onSwitch("ip link add %1$s-%2$s up master %3$s type veth peer name %1$s netns %4$d"
                .formatted(name, node, bridge, cluster.bed().pid1(node).orElseThrow()));
    }

    private void onSwitch(String command) {
        Programs.require(cluster.bed().onSwitch(List.of(command.split(" ", -1))));
    }

    @AfterEach
    void removeSetup() {
        cluster.require("node1", "systole apply --prune -f /var/tmp/usual.yaml --yes --wait");
        cluster.members().forEach(node -> cluster.require(node, undo));
    }

    @AfterAll
    void stopPair() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource({"networks", "disks", "placements"})
    void isHealthyAndPassesADrill(Setup setup) {
        undo = setup.undo();
        cluster.members().forEach(node -> cluster.require(node, setup.prepare()));
        cluster.require(
                "node1",
                "VIP=" + cluster.bed().addresses().virtual(1) + "; systole batch --wait <<END\n" + setup.batch()
                        + "\nEND");
        awaitHealthy();

        String checks = cluster.require("node1", "systole failover check");
        System.out.println(setup + ":\n" + checks);
        assertThat(checks).contains("No check has failed.");
        assertThat(status()).contains(" HEALTHY ");

        assertThat(cluster.require("node1", "systole drill " + setup.service() + " --yes"))
                .contains("The drill has passed.");
        awaitHealthy();
        assertThat(cluster.fencings()).isEmpty();
    }

    private String status() {
        return cluster.run("node1", "systole status").text();
    }

    private void awaitHealthy() {
        await().atMost(Duration.ofSeconds(40))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(status()).contains(" HEALTHY "));
    }
}
