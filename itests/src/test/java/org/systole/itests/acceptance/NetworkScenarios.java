package org.systole.itests.acceptance;

import static org.systole.itests.acceptance.Role.ACTIVE;
import static org.systole.itests.acceptance.Role.STANDBY;
import static org.systole.itests.fixture.Layout.PAIR;
import static org.systole.itests.fixture.Layout.PAIR_WITH_WITNESS;
import static org.systole.itests.fixture.Layout.THREE_VOTERS;
import static org.systole.itests.fixture.Layout.TWO_WORKERS;

import java.time.Duration;
import java.util.function.Function;
import java.util.stream.Stream;
import org.systole.itests.cluster.LinkCuts;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.NetworkLayout;

/** Faults of the network between the nodes. */
final class NetworkScenarios {
    private NetworkScenarios() {}

    static Stream<Scenario> all() {
        return Stream.of(lostNodes(), toleratedFaults().map(Scenario::uninterrupted), Stream.of(switchOutage(150)))
                .flatMap(Function.identity());
    }

    private static Stream<Scenario> lostNodes() {
        return Stream.of(
                new Scenario("link-cut", incident -> isolate(incident, incident.standby(), 15)).mayFence(STANDBY),
                new Scenario("link-cut-with-slow-device", NetworkScenarios::linkCutWithSlowDevice)
                        .with(NetworkScenarios::longHeadStart)
                        .mayFence(STANDBY),
                // In a pair, this is link-cut.
                new Scenario("active-node-isolated", incident -> isolate(incident, incident.active(), 15))
                        .onlyOn(PAIR_WITH_WITNESS, THREE_VOTERS, TWO_WORKERS)
                        .mayFence(ACTIVE),
                new Scenario("standby-node-unplugged", NetworkScenarios::standbyUnplugged).mayFence(STANDBY),
                new Scenario("active-node-unplugged", NetworkScenarios::activeUnplugged).mayFence(ACTIVE));
    }

    private static Stream<Scenario> toleratedFaults() {
        return Stream.of(
                new Scenario("first-network-repaired", NetworkScenarios::firstNetworkRepaired)
                        .with(NetworkScenarios::twoNetworks),
                new Scenario("short-outages", NetworkScenarios::shortOutages),
                new Scenario("large-packets-dropped", NetworkScenarios::largePacketsDropped),
                new Scenario("firewall-drops-connections", NetworkScenarios::firewallDropsConnections)
                        .with(NetworkScenarios::twoNetworks),
                // Only voters relay, and only for each other.
                new Scenario("relay-stops-after-repair", NetworkScenarios::relayStopsAfterRepair)
                        .onlyOn(PAIR_WITH_WITNESS, THREE_VOTERS),
                switchOutage(5),
                switchOutage(20));
    }

    private static void twoNetworks(ClusterSpec spec) {
        spec.withNetwork(new NetworkLayout(false, 2, false));
    }

    private static void longHeadStart(ClusterSpec spec) {
        if (spec.layout().equals(PAIR)) {
            spec.deviceParameter("pcmk_delay_base", "node1:0s;node2:30s");
        }
    }

    private static void isolate(Incident incident, String node, double seconds) {
        incident.links.only(incident.linksOf(node));
        incident.lastFor(seconds);
    }

    private static void linkCutWithSlowDevice(Incident incident) {
        incident.cluster.device().setOffDelay(Duration.ofSeconds(12));
        isolate(incident, incident.standby(), 25);
    }

    private static void standbyUnplugged(Incident incident) {
        incident.cluster.require(incident.active(), "crm_standby -N " + incident.standby() + " -v on");
        incident.cluster.awaitSettled();
        incident.cluster.bed().unplug(incident.standby());
        incident.awaitFencings(1);
    }

    private static void activeUnplugged(Incident incident) {
        incident.cluster.bed().unplug(incident.active());
    }

    private static void firstNetworkRepaired(Incident incident) {
        incident.links.matching(LinkCuts.onNetwork(0), (from, to) -> true);
        incident.lastFor(30);
        incident.links.matching("", (from, to) -> false);
        incident.lastFor(15);
    }

    private static void shortOutages(Incident incident) {
        for (int outage = 0; outage < 5; outage++) {
            isolate(incident, incident.active(), 2.3);
            incident.restoreLinks();
            incident.lastFor(3.3);
        }
    }

    private static void largePacketsDropped(Incident incident) {
        if (incident.cluster.layout().workers() > 0) {
            // Workers use TCP, and the filter must see single segments, as a switch does.
            incident.cluster.onEachNode(node -> incident.cluster.require(node, "ip link set eth0 gso_max_segs 1"));
        }
        incident.links.largerThan(1400, (from, to) -> true);
        incident.cluster.require(
                incident.standby(),
                "crm_attribute -N " + incident.standby() + " -n note -v $(head -c 2250 /dev/urandom | base64 -w0)");
        incident.lastFor(15);
    }

    private static void firewallDropsConnections(Incident incident) {
        incident.links.matching(LinkCuts.onNetwork(0) + " tcp flags & syn == 0", incident.linksOf(incident.active()));
        incident.lastFor(15);
    }

    private static void relayStopsAfterRepair(Incident incident) {
        int sender = incident.cluster.bed().number(incident.standby());
        int receiver = incident.cluster.bed().number(incident.active());
        incident.links.only((from, to) -> from == sender && to == receiver);
        incident.lastFor(30);
        incident.restoreLinks();
        incident.lastFor(4);
        incident.cluster.stack().stop(incident.third());
        incident.lastFor(5);
    }

    /**
     * The ports of a switch do not return at the same moment. The active node's is the last. A pair cannot distinguish
     * this from the failure of a node.
     */
    private static Scenario switchOutage(int seconds) {
        return new Scenario("switch-away-" + seconds + "s", incident -> {
                    incident.cutAllLinks();
                    incident.lastFor(seconds);
                    isolate(incident, incident.active(), 2);
                    incident.restoreLinks();
                    incident.cluster.awaitSettled();
                })
                .with(ClusterSpec::withDatabase)
                .mayFenceOn(PAIR, STANDBY);
    }
}
