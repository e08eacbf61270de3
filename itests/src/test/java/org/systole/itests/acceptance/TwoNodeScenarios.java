package org.systole.itests.acceptance;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.systole.itests.fixture.ClusterSpec;

/** Scenarios on two nodes. node2 is active, and node1 is idle. */
final class TwoNodeScenarios {
    private TwoNodeScenarios() {}

    static Stream<Scenario> all() {
        return Stream.of(powerCuts(), networkFaults(), otherFaults(), administration())
                .flatMap(Function.identity());
    }

    /** Pacemaker needs a delay to prevent a fence race. This one equals Systole's default head start. */
    private static ClusterSpec pair() {
        return ClusterSpec.ofNodes(2).deviceParameter("pcmk_delay_base", "node1:0s;node2:10s");
    }

    private static Stream<Scenario> powerCuts() {
        return Stream.of(
                new Scenario("2-active-power-cut", pair(), Set.of("node2"), incident -> incident.cutPower("node2")),
                new Scenario("2-idle-power-cut", pair(), Set.of("node1"), incident -> {
                    incident.cutPower("node1");
                    incident.awaitFencings(1);
                }),
                new Scenario("2-power-cut-after-fencing-tests", ClusterSpec.ofNodes(2), Set.of("node1"), incident -> {
                    incident.cluster.require("node2", "stonith_admin --reboot node1");
                    incident.cluster.awaitSettled();
                    incident.cluster.require("node1", "stonith_admin --reboot node2");
                    incident.cluster.awaitService("node1");
                    incident.cluster.awaitSettled();
                    incident.startMeasuring();
                    incident.cutPower("node1");
                }),
                new Scenario(
                        "2-power-cut-with-sbd-and-watchdog",
                        ClusterSpec.ofNodes(2).withSbd().option("stonith-watchdog-timeout", "30s"),
                        Set.of(),
                        incident -> incident.cutPower("node2")),
                new Scenario(
                        "2-idle-power-cut-without-fencing",
                        pair().option("stonith-enabled", "false"),
                        Set.of(),
                        incident -> {
                            incident.cutPowerUnprotected("node1", "fencing is disabled");
                            incident.lastFor(8);
                        }),
                new Scenario("2-site-power-cut", pair(), Set.of(), incident -> {
                    incident.cluster.onEachNode(incident.cluster::cutPower);
                    incident.cluster.restorePower("node1");
                    incident.lastFor(5);
                    incident.cluster.restorePower("node2");
                }));
    }

    private static Stream<Scenario> networkFaults() {
        return Stream.of(
                new Scenario("2-link-cut", pair(), Set.of("node1"), incident -> {
                    incident.cutAllLinks();
                    incident.lastFor(15);
                }),
                new Scenario(
                        "2-link-cut-with-slow-device",
                        pair().deviceParameter("pcmk_delay_base", "node1:0s;node2:30s"),
                        Set.of("node1"),
                        incident -> {
                            incident.cluster.device().setOffDelay(Duration.ofSeconds(12));
                            incident.cutAllLinks();
                            incident.lastFor(25);
                        }),
                new Scenario("2-standby-node-unplugged", pair(), Set.of("node1"), incident -> {
                    incident.cluster.require("node2", "crm_standby -N node1 -v on");
                    incident.cluster.awaitSettled();
                    incident.cluster.bed().unplug("node1");
                    incident.awaitFencings(1);
                }),
                new Scenario("2-active-node-unplugged", pair(), Set.of("node2"), incident -> incident.cluster
                        .bed()
                        .unplug("node2")));
    }

    private static Stream<Scenario> otherFaults() {
        return Stream.of(
                new Scenario("2-daemon-killed-while-fencing-fails", pair(), Set.of(), incident -> {
                    incident.cutPower("node1");
                    incident.cluster.device().setReachable(false);
                    incident.lastFor(6);
                    incident.killDaemon("node2", "daemon");
                }),
                new Scenario("2-survivor-paused-before-takeover", pair(), Set.of("node2"), incident -> {
                    incident.cutPower("node2");
                    incident.lastFor(5);
                    incident.signalSoftware("node1", "STOP");
                    incident.lastFor(4);
                    incident.signalSoftware("node1", "CONT");
                }),
                new Scenario("2-active-disk-full", pair().withSmallDisks(), Set.of("node2"), incident -> {
                    incident.fillDisk("node2");
                    incident.changeConfiguration();
                    incident.lastFor(10);
                }));
    }

    private static Stream<Scenario> administration() {
        return Stream.of(
                new Scenario("2-rolling-reboot", pair(), Set.of(), incident -> {
                    for (String node : List.of("node2", "node1")) {
                        incident.cluster.awaitSettled();
                        incident.cluster.reboot(node);
                    }
                }),
                new Scenario("2-stop-fails-while-both-reboot", ClusterSpec.ofNodes(2), Set.of("node2"), incident -> {
                    incident.failAction("node2", "daemon", "stop");
                    incident.cluster.onEachNode(incident.cluster::reboot);
                }),
                new Scenario("2-second-node-starts-late", pair(), Set.of(), incident -> {
                    incident.cluster.stack().stop("node1");
                    incident.cluster.stack().stop("node2");
                    incident.cluster.startSoftware("node2");
                    incident.lastFor(45);
                    incident.cluster.startSoftware("node1");
                }),
                new Scenario("2-power-cut-in-maintenance", pair(), Set.of("node2"), incident -> {
                    incident.cluster.require("node1", "crm_attribute -n maintenance-mode -v true");
                    incident.cutPowerUnprotected("node2", "maintenance mode");
                    incident.lastFor(8);
                    incident.cluster.run("node1", "crm_attribute -n maintenance-mode -v false");
                }));
    }
}
