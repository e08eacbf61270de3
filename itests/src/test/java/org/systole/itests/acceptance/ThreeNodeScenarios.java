package org.systole.itests.acceptance;

import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.systole.itests.fixture.ClusterSpec;

/** Scenarios on three nodes. node2 is active. */
final class ThreeNodeScenarios {
    private ThreeNodeScenarios() {}

    static Stream<Scenario> all() {
        return Stream.of(nodeFaults(), resourceFaults(), sharedFaults()).flatMap(Function.identity());
    }

    private static Stream<Scenario> nodeFaults() {
        return Stream.of(
                new Scenario(
                        "3-primary-power-cut",
                        ClusterSpec.ofNodes(3).withDatabase(),
                        Set.of("node2"),
                        incident -> incident.cutPower("node2")),
                new Scenario(
                        "3-active-node-unplugged", ClusterSpec.ofNodes(3), Set.of("node2"), incident -> incident.cluster
                                .bed()
                                .unplug("node2")),
                new Scenario(
                        "3-active-node-frozen", ClusterSpec.ofNodes(3), Set.of("node2"), incident -> incident.cluster
                                .bed()
                                .pause("node2")),
                new Scenario("3-cluster-software-killed", ClusterSpec.ofNodes(3), Set.of("node2"), incident -> {
                    incident.signalSoftware("node2", "KILL");
                    incident.lastFor(5);
                }),
                new Scenario(
                        "3-no-file-descriptors",
                        ClusterSpec.ofNodes(3),
                        Set.of(),
                        incident -> incident.exhaustDescriptors("node2", 8)));
    }

    private static Stream<Scenario> resourceFaults() {
        return Stream.of(
                new Scenario("3-start-fails", ClusterSpec.ofNodes(3), Set.of(), incident -> {
                    incident.failAction("node2", "daemon", "start");
                    incident.killDaemon("node2", "daemon");
                }),
                new Scenario("3-stop-fails", ClusterSpec.ofNodes(3), Set.of("node2"), incident -> {
                    incident.failAction("node2", "daemon", "stop");
                    incident.killDaemon("node2", "daemon");
                }),
                new Scenario(
                        "3-standby-during-fence-loop",
                        ClusterSpec.ofNodes(3).withOtherDaemon("node3"),
                        Set.of("node3"),
                        ThreeNodeScenarios::standbyDuringFenceLoop));
    }

    private static Stream<Scenario> sharedFaults() {
        return Stream.of(new Scenario(
                "3-disks-full-and-cleaned",
                ClusterSpec.ofNodes(3).withSmallDisks(),
                Set.of("node1", "node2", "node3"),
                incident -> {
                    incident.cluster.onEachNode(incident::fillDisk);
                    incident.changeConfiguration();
                    incident.lastFor(10);
                    incident.cluster.onEachNode(incident::cleanDisk);
                    incident.cluster.awaitSettled();
                }));
    }

    /** The third failed stop trips Systole's circuit breaker. That must not block an unrelated service. */
    private static void standbyDuringFenceLoop(Incident incident) {
        for (int fencings = 0; fencings < 3; fencings++) {
            incident.awaitFencings(fencings);
            incident.cluster.awaitSettled();
            incident.cluster.require("node3", "until [ -s /run/other.pid ]; do sleep 0.1; done");
            incident.failAction("node3", "other", "stop");
            incident.killDaemon("node3", "other");
        }
        incident.lastFor(7);
        incident.cluster.require("node1", "crm_standby -N node2 -v on");
        incident.cluster.require("node2", "while [ -e /run/daemon.pid ]; do sleep 0.1; done");
    }
}
