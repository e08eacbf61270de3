package org.systole.itests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.itests.acceptance.Role.ACTIVE;
import static org.systole.itests.fixture.Layout.THREE_VOTERS;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.NetworkLayout;
import org.systole.itests.fixture.SystoleStack;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/** Faults of the network in which clients reach the service. The nodes still reach each other over a second one. */
final class ServiceNetworkScenarios {
    /** Prints what changes if the service restarts or fails anywhere. */
    private static final String TRACES = "cat /run/daemon.pid; cibadmin -Q -o status | grep -c fail-count || true";

    private ServiceNetworkScenarios() {}

    static Stream<Scenario> all() {
        return Stream.of(
                new Scenario("service-switch-away-15s", ServiceNetworkScenarios::switchAway)
                        .with(ServiceNetworkScenarios::twoNetworks)
                        .alsoOnOneNode()
                        .uninterrupted(),
                new Scenario("service-link-dead", ServiceNetworkScenarios::linkDead)
                        .with(ServiceNetworkScenarios::twoNetworks),
                new Scenario("network-answers-arp", ServiceNetworkScenarios::networkAnswersArp).mayFence(ACTIVE));
    }

    private static void twoNetworks(ClusterSpec spec) {
        spec.withNetwork(new NetworkLayout(false, 2, false));
    }

    /** The active node's port returns last. Clients cannot be served without a switch, so that time is not measured. */
    private static void switchAway(Incident incident) {
        TestCluster cluster = incident.cluster;
        if (cluster.stack() instanceof SystoleStack) {
            incident.lastFor(30); // no link fails over sooner after the start of the cluster
        }
        String before = cluster.require(incident.active(), TRACES);
        cluster.members().forEach(cluster.bed()::unplug);
        incident.lastFor(15);
        if (cluster.stack() instanceof SystoleStack) {
            awaitStatus(incident, "device eth0 of " + incident.active() + " has no carrier");
        }
        incident.allBut(incident.active()).forEach(cluster.bed()::plug);
        incident.lastFor(8);
        cluster.bed().plug(incident.active());
        cluster.awaitService(incident.active());
        incident.lastFor(5);

        assertThat(cluster.require(incident.active(), TRACES)).isEqualTo(before);
        assertThat(incident.fencings()).isEmpty();
        incident.startMeasuring();
    }

    private static void awaitStatus(Incident incident, String text) {
        await().atMost(TestCluster.LIMIT)
                .pollDelay(Duration.ZERO)
                .untilAsserted(() -> assertThat(incident.cluster
                                .run(incident.active(), "systole status")
                                .output())
                        .contains(text));
    }

    /** Of three voters, the standby node has no link either. Systole must also readmit the repaired nodes. */
    private static void linkDead(Incident incident) {
        TestCluster cluster = incident.cluster;
        List<String> unplugged = cluster.layout().equals(THREE_VOTERS)
                ? List.of(incident.standby(), incident.active())
                : List.of(incident.active());
        unplugged.forEach(cluster.bed()::unplug);
        if (cluster.stack() instanceof SystoleStack) {
            String successor = unplugged.size() > 1 ? incident.third() : incident.standby();
            cluster.awaitService(successor);
            unplugged.forEach(cluster.bed()::plug);
            await("no node stays banned")
                    .atMost(TestCluster.LIMIT)
                    .pollInterval(Duration.ofSeconds(3))
                    .until(() ->
                            !cluster.require(successor, "cibadmin -Q -o status").contains("fail-count"));
        }
    }

    /** The switch answers the nodes for most addresses of the subnet, as the virtual networks of some clouds do. */
    private static void networkAnswersArp(Incident incident) {
        Bed bed = incident.cluster.bed();
        String script = """
                nft 'add table bridge proxy; add chain bridge proxy out { type filter hook output priority 0; };
                    add rule bridge proxy out oifname pc drop'
                ip link set br0 address 02:00:00:00:00:99
                for range in 32/27 64/26 128/26; do ip route add local "$1$range" dev lo; done
                """;
        String subnet = bed.addresses().virtual(0).replaceFirst("\\d+$", "");
        Programs.require(bed.onSwitch(List.of("sh", "-ec", script, "sh", subnet)));
        String probe = "arping -D -c 1 -w 2 -I eth0 " + subnet + "50";
        assertThat(incident.cluster.run(incident.standby(), probe).output()).contains("02:00:00:00:00:99");

        incident.startMeasuring();
        incident.cutPower(incident.active());
    }
}
