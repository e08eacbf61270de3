package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.SystoleStack;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.page.Page;
import org.systole.testbed.Bed;
import org.systole.testbed.PowerEvent;
import org.systole.testbed.story.PowerUnit;
import org.systole.testbed.story.Workspace;

/**
 * docs/how-to/sites.md typed off: two clusters and an arbitrator with the real booth. The kernels say where the shop
 * is.
 */
@Tag("cluster")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class SitesIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final Page PAGE = Page.of("how-to/sites.md");
    private static final List<String> NORTH = List.of("node1", "node2", "node3");
    private static final List<String> SOUTH = List.of("node4", "node5");
    private static final String ARBITRATOR = "node6";
    private static final String FIRST_SITE = "192.168.201.100";

    private static final String SHOP = """
            <primitive id="shop" class="ocf" provider="heartbeat" type="IPaddr2">
            <instance_attributes id="shop-a"><nvpair id="shop-ip" name="ip" value="%s"/></instance_attributes>
            <meta_attributes id="shop-m"><nvpair id="shop-r" name="target-role" value="Stopped"/></meta_attributes>
            </primitive>""";
    private static final String STRIP = """
            <primitive id="strip" class="stonith" type="fence_apc_snmp"><instance_attributes id="strip-a">
            <nvpair id="strip-i" name="ip" value="%s"/><nvpair id="strip-c" name="community" value="%s"/>
            <nvpair id="strip-m" name="pcmk_host_map" value="node1:1;node2:2;node3:3"/>
            </instance_attributes></primitive>""";

    private TestCluster cluster;
    private Bed bed;

    @Test
    void theServiceFollowsTheTicket() throws IOException {
        try (TestCluster started =
                TestCluster.start("sites", ClusterSpec.empty(3).withSpareMachines(3))) {
            cluster = started;
            bed = cluster.bed();
            setUp();
            assertThat(shops()).as("nobody has the ticket").isEmpty();
            cluster.require("node4", PAGE.commands().get(2).replace(FIRST_SITE, address(SOUTH)));
            awaitShopAt(SOUTH);
            await().atMost(SOON).until(() -> booth(NORTH).contains("leader: " + address(SOUTH)));

            bed.split(List.of(List.of("node1", "node2", "node3", ARBITRATOR), SOUTH));
            String holder = awaitShopAt(NORTH);
            assertThat(cluster.require("node5", "crm_ticket -t shop -G granted"))
                    .contains("false");
            assertThat(bed.powerEvents()).as("the south stops it").isEmpty();

            bed.heal();
            await().atMost(SOON).until(() -> booth(SOUTH).contains("leader: " + address(NORTH)));
            bed.split(List.of(List.of("node4", "node5", ARBITRATOR), NORTH));
            awaitShopAt(SOUTH);
            assertThat(bed.powerEvents())
                    .as("the north fences")
                    .filteredOn(event -> !event.on())
                    .extracting(PowerEvent::node)
                    .containsOnly(holder);
        }
    }

    @Test
    void aSiteWhoseBoothHangsStopsTheServiceBeforeTheOtherStartsIt() throws IOException {
        try (TestCluster started =
                TestCluster.start("sites-hung", ClusterSpec.empty(3).withSpareMachines(3))) {
            cluster = started;
            bed = cluster.bed();
            setUp();
            cluster.require("node4", PAGE.commands().get(2).replace(FIRST_SITE, address(SOUTH)));
            awaitShopAt(SOUTH);
            await().atMost(SOON).until(() -> booth(NORTH).contains("leader: " + address(SOUTH)));

            SOUTH.forEach(node -> cluster.require(node, "for pid in $(pidof boothd); do kill -STOP $pid; done"));

            awaitShopAt(NORTH);
            assertThat(cluster.require("node5", "crm_ticket -t shop -G granted"))
                    .contains("false");
        }
    }

    private void setUp() throws IOException {
        for (String node : SOUTH) {
            SystoleStack.installOtherCluster(
                    bed, node, SOUTH, "239.192.200.1", "76543210fedcba9876543210fedcba9876543210");
            bed.startNode(node);
        }
        bed.adopt(PowerUnit.start(bed, Workspace.find()));
        String settings = PAGE.files()
                .get("/etc/booth/booth.conf")
                .replace(FIRST_SITE, address(NORTH))
                .replace("192.168.202.100", address(SOUTH))
                .replace("192.168.203.100", bed.addresses().node(bed.number(ARBITRATOR)))
                .replace("expire = 600", "expire = 10")
                .replace("acquire-after = 60", "acquire-after = 8")
                .replace("timeout = 5", "timeout = 1");
        for (String node : bed.nodes()) {
            Files.writeString(bed.inside(node, "/etc/booth/booth.conf"), settings);
            cluster.require(node, "umask 077; echo the-key-of-booth > /etc/booth/authkey");
            // The agent logs in as root: the profiles of the machine that carries the bed must not run.
            cluster.require(node, "sed -i '/^root:/s,:/root:,:/var/tmp:,' /etc/passwd; rm -f /etc/profile");
        }
        cluster.require(ARBITRATOR, PAGE.commands().get(1));
        cluster.configure("resources", STRIP.formatted(bed.addresses().strip(), PowerUnit.COMMUNITY));
        cluster.require("node1", "crm_attribute -n stonith-enabled -v true");
        configure(NORTH, "fence");
        configure(SOUTH, "stop");
        await().atMost(SOON)
                .until(() ->
                        booth(NORTH).contains("ticket: shop") && booth(SOUTH).contains("ticket: shop"));
    }

    private void configure(List<String> site, String lossPolicy) {
        String node = site.get(0);
        await().atMost(SOON).until(() -> cluster.status().online(node).containsAll(site));
        cluster.require(node, "crm_attribute -t rsc_defaults -n resource-stickiness -v 100");
        cluster.require(node, "cibadmin -C -o resources -X '" + SHOP.formatted(shopAddress()) + "'");
        cluster.require(
                node,
                "set -e\n"
                        + PAGE.commands()
                                .get(0)
                                .replace(FIRST_SITE, address(site))
                                .replace("=stop", "=" + lossPolicy));
    }

    private String address(List<String> site) {
        return bed.addresses().virtual(site.equals(NORTH) ? 0 : 1);
    }

    private String shopAddress() {
        return bed.addresses().virtual(2);
    }

    private String booth(List<String> site) {
        return bed.exec(site.get(0), "booth", "list", "-s", address(site)).output();
    }

    /** The node that gets it; at that moment no other may have it. */
    private String awaitShopAt(List<String> site) {
        List<String> seen =
                await().atMost(SOON).until(this::shops, now -> now.stream().anyMatch(site::contains));
        assertThat(seen).as("nodes that run the shop").hasSize(1);
        return seen.get(0);
    }

    private List<String> shops() {
        return bed.nodes().stream()
                .filter(node -> bed.pid1(node).stream().anyMatch(this::hasShop))
                .toList();
    }

    private boolean hasShop(long pid) {
        try {
            return Files.readString(Path.of("/proc/" + pid + "/net/fib_trie")).contains(shopAddress() + "\n");
        } catch (IOException e) {
            return false; // it was switched off just now
        }
    }
}
