package org.systole.itests.acceptance;

import java.util.Set;
import java.util.stream.Stream;
import org.systole.itests.cluster.LinkCuts;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.NetworkLayout;

/** Faults of the network between three nodes. node2 is active. */
final class NetworkScenarios {
    private NetworkScenarios() {}

    static Stream<Scenario> all() {
        return Stream.concat(uninterrupted(), Stream.of(switchOutage(150)));
    }

    /** The scenarios in which the service must keep running. */
    static Stream<Scenario> uninterrupted() {
        return Stream.of(
                new Scenario("3-first-network-repaired", redundant(), Set.of(), incident -> {
                    incident.links.matching(LinkCuts.onNetwork(0), (from, to) -> true);
                    incident.lastFor(30);
                    incident.links.matching("", (from, to) -> false);
                    incident.lastFor(15);
                }),
                new Scenario("3-short-outages", ClusterSpec.ofNodes(3), Set.of(), incident -> {
                    for (int outage = 0; outage < 5; outage++) {
                        incident.links.only(NetworkScenarios::involvesNode2);
                        incident.lastFor(2.3);
                        incident.restoreLinks();
                        incident.lastFor(3.3);
                    }
                }),
                new Scenario("3-large-packets-dropped", ClusterSpec.ofNodes(3), Set.of(), incident -> {
                    incident.links.largerThan(1400, (from, to) -> true);
                    incident.cluster.require(
                            "node1", "crm_attribute -N node1 -n note -v $(head -c 2250 /dev/urandom | base64 -w0)");
                    incident.lastFor(15);
                }),
                new Scenario("3-firewall-drops-connections", redundant(), Set.of(), incident -> {
                    incident.links.matching(
                            LinkCuts.onNetwork(0) + " tcp flags & syn == 0", NetworkScenarios::involvesNode2);
                    incident.lastFor(15);
                }),
                new Scenario("3-relay-stops-after-repair", ClusterSpec.ofNodes(3), Set.of(), incident -> {
                    incident.links.only((from, to) -> from == 1 && to == 2);
                    incident.lastFor(30);
                    incident.restoreLinks();
                    incident.lastFor(4);
                    incident.cluster.stack().stop("node3");
                    incident.lastFor(5);
                }),
                switchOutage(5),
                switchOutage(20));
    }

    private static ClusterSpec redundant() {
        return ClusterSpec.ofNodes(3).withNetwork(new NetworkLayout(false, 2, false));
    }

    /** The ports of a switch do not return at the same moment. The active node's is the last. */
    private static Scenario switchOutage(int seconds) {
        return new Scenario(
                "3-switch-away-" + seconds + "s", ClusterSpec.ofNodes(3).withDatabase(), Set.of(), incident -> {
                    incident.cutAllLinks();
                    incident.lastFor(seconds);
                    incident.links.only(NetworkScenarios::involvesNode2);
                    incident.lastFor(2);
                    incident.restoreLinks();
                    incident.cluster.awaitSettled();
                });
    }

    private static boolean involvesNode2(int from, int to) {
        return from == 2 || to == 2;
    }
}
