package org.systole.itests.damage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.itests.chaos.NodeClocks;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Layout;
import org.systole.itests.fixture.NetworkLayout;
import org.systole.itests.fixture.SystoleStack;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.platform.PlugInBuilder;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/**
 * The cluster of {@link DamageIT}, with two networks. Its service prefers node2, then node1, then node3. A pair has
 * four more services that need the same disk, so that several kinds of damage have a subject each.
 */
final class DamagedCluster implements Closeable {
    static final String ACTIVE = "node2";
    static final String STANDBY = "node1";
    static final String THIRD = "node3";
    static final String PASSWORD = "first-password";
    static final String BASE = "/var/lib/systole";
    static final String AGENTS = "/usr/lib/ocf/resource.d/test/";
    static final String WEB_FILE = "/etc/web.conf";
    static final String PLUG_IN = BASE + "/deploy/flag.jar";
    static final String SET_SECRET = "echo hidden-value | systole secret set mail passwd";

    static final String INSTALL_WEB_FILE = "echo 'pid /run/web.pid; error_log /dev/null; events {} http {"
            + " access_log off; server { listen 8003; return 200 $hostname; } }' > " + WEB_FILE;
    static final String INSTALL_PLUG_IN =
            "install -D -m 644 /var/tmp/flag.jar %1$s/deploy/.new; mv %1$s/deploy/.new %2$s".formatted(BASE, PLUG_IN);

    private static final String DECLARE_PASSWORD =
            "sed -i 's|<parameters>|&<parameter name=\"password\"/>|' /usr/sbin/fence_relay";

    private static final Map<String, Integer> PORTS = Map.of("service", 3334, "api", 8001, "mail", 8002, "web", 8003);

    private static final Map<String, String> FURTHER_SERVICES = Map.of(
            "api", "ocf:test:Api port=8001",
            "mail", "ocf:test:Mail port=8002",
            "flag", "ocf:demo:Flag",
            "web", "nginx status10url=http://localhost/status configfile=" + WEB_FILE);

    final TestCluster cluster;

    private DamagedCluster(TestCluster cluster) {
        this.cluster = cluster;
    }

    static DamagedCluster start(String name, Layout layout, Path scratch) throws IOException {
        ClusterSpec spec = ClusterSpec.of(layout)
                .withNetwork(new NetworkLayout(false, 2, false))
                .withSmallDisks()
                .withSecondChoice(STANDBY)
                .withSettings("deadtime 6")
                .deviceParameter("password", PASSWORD)
                .prepare((bed, node) -> atEachBoot(bed, node, DECLARE_PASSWORD));
        boolean isPair = layout.equals(Layout.PAIR);
        if (isPair) {
            Path plugIn = new PlugInBuilder(scratch).flag();
            spec.prepare((bed, node) -> installSoftware(bed, node, plugIn));
        }
        DamagedCluster site = new DamagedCluster(TestCluster.start(
                name, spec, bed -> new SystoleStack(bed, isPair ? NodeClocks.ENVIRONMENT : Map.of())));
        try {
            site.cluster.device().setPassword(PASSWORD);
            if (isPair) {
                site.addServices();
            } else if (layout.workers() > 0) {
                site.cluster.require(
                        THIRD,
                        "cibadmin -C -o constraints -X '<rsc_location id=\"third\" rsc=\"service\" node=\"node3\""
                                + " score=\"0\" resource-discovery=\"exclusive\"/>'");
            }
            site.awaitHealthy();
            return site;
        } catch (RuntimeException | AssertionError e) {
            site.close();
            throw e;
        }
    }

    /** A copy of the daemon's agent that also accepts a secret. */
    static String installAgent(String type) {
        return "sed 's|<parameters>|&<parameter name=\"passwd\"/>|' /var/tmp/daemon-agent.sh > /run/agent;"
                + " install /run/agent " + AGENTS + type;
    }

    private static void atEachBoot(Bed bed, String node, String... commands) throws IOException {
        Files.write(bed.inside(node, "/var/tmp/install-agents.sh"), List.of(commands), StandardOpenOption.APPEND);
    }

    private static void installSoftware(Bed bed, String node, Path plugIn) throws IOException {
        NodeClocks.setOffset(bed, node, 0);
        Files.copy(plugIn, bed.inside(node, "/var/tmp/flag.jar"));
        // The mount is that of NodeClocks.disableSharedMemory.
        atEachBoot(bed, node, installAgent("Api"), installAgent("Mail"), "mount -n -t tmpfs -o ro none /dev/shm");
        String script = String.join("\n", "mkdir -p /var/lib/nginx /var/log/nginx", INSTALL_WEB_FILE, INSTALL_PLUG_IN);
        Programs.Ended ended = bed.exec(node, "sh", "-ec", script);
        assertThat(ended.exit()).as(ended.text()).isZero();
    }

    private void addServices() {
        StringBuilder batch = new StringBuilder();
        FURTHER_SERVICES.forEach((id, agent) -> batch.append("""
                resource create %1$s %2$s op monitor interval=5s
                constraint order disk then %1$s
                constraint colocation %1$s with disk
                """.formatted(id, agent)));
        cluster.require(ACTIVE, "systole batch --wait <<END\n" + batch + "END\n" + SET_SECRET);
    }

    Bed bed() {
        return cluster.bed();
    }

    /** The output of a {@code systole} command, or the reason why the node does not respond. */
    String ask(String node, String command) {
        return bed().command(Duration.ofSeconds(10), node, List.of(("systole " + command).split(" ", -1)))
                .text();
    }

    static boolean isHealthy(String status) {
        return status.contains(" HEALTHY ");
    }

    /** The node from which the client gets an answer of this service. The plug-in's service is only a file. */
    Optional<String> server(String service) {
        if (!PORTS.containsKey(service)) {
            return server("service")
                    .filter(node -> cluster.run(node, "test -e /run/flag").exit() == 0);
        }
        String request = "exec 3<>/dev/tcp/%s/%d; printf 'GET /\\r\\n' >&3; head -c 5 <&3"
                .formatted(bed().addresses().virtual(0), PORTS.get(service));
        String answer = Programs.run(bed().onClient(List.of("timeout", "2", "bash", "-ec", request)))
                .output();
        return Optional.of(answer).filter(cluster.members()::contains);
    }

    /** Waits until a node that was fenced or has lost power responds again. */
    void awaitNode(String node) {
        await(node + " responds")
                .atMost(TestCluster.LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .until(() ->
                        cluster.stack().isRunning(node) && ask(node, "status").contains(node));
    }

    /** Does what an operator does after a repair, and returns the service to {@link #ACTIVE}. */
    void restore() {
        cluster.awaitSettled();
        if (hasFailures(ACTIVE)) {
            cluster.require(ACTIVE, "crm_resource --cleanup");
        }
        cluster.run(ACTIVE, "systole failover check; systole fencing drill");
        if (!server("service").equals(Optional.of(ACTIVE))) {
            String stickiness = "crm_attribute -t rsc_defaults -n resource-stickiness -v ";
            cluster.require(ACTIVE, stickiness + 0);
            cluster.awaitService(ACTIVE);
            cluster.require(ACTIVE, stickiness + 100);
        }
        // Otherwise the fencings of earlier rows would add up to trip the circuit breaker.
        cluster.run(ACTIVE, "systole fence release --reason repaired");
        awaitHealthy();
    }

    boolean hasFailures(String askedNode) {
        return cluster.require(askedNode, "cibadmin -Q -o status").contains("fail-count");
    }

    void awaitHealthy() {
        await().atMost(TestCluster.LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> cluster.members()
                        .forEach(node -> assertThat(ask(node, "status")).contains(" HEALTHY ")));
    }

    @Override
    public void close() {
        cluster.close();
    }
}
