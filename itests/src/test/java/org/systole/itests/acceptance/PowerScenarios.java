package org.systole.itests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.itests.acceptance.Role.ACTIVE;
import static org.systole.itests.acceptance.Role.STANDBY;
import static org.systole.itests.fixture.Layout.PAIR;
import static org.systole.itests.fixture.Layout.TWO_WORKERS;

import java.util.stream.Stream;
import org.systole.itests.fixture.ClusterSpec;

/** Machines lose power, shut down and boot. */
final class PowerScenarios {
    private PowerScenarios() {}

    static Stream<Scenario> all() {
        return Stream.concat(powerCuts(), administration());
    }

    private static Stream<Scenario> powerCuts() {
        return Stream.of(
                new Scenario("active-power-cut", PowerScenarios::activePowerCut).mayFence(ACTIVE),
                new Scenario("primary-power-cut", PowerScenarios::activePowerCut)
                        .with(ClusterSpec::withDatabase)
                        .mayFence(ACTIVE),
                new Scenario("idle-power-cut", PowerScenarios::idlePowerCut).mayFence(STANDBY),
                new Scenario("power-cut-after-fencing-tests", PowerScenarios::powerCutAfterFencingTests)
                        .withoutFenceDelay()
                        .with(spec -> spec.withSecondChoice(STANDBY.node(spec.layout())))
                        .mayFence(STANDBY),
                new Scenario("reboot-with-long-deadtime", PowerScenarios::rebootStandby)
                        .onlyOn(PAIR)
                        .withoutFenceDelay()
                        .with(spec -> spec.withSettings("deadtime 10"))
                        .mayFence(STANDBY),
                new Scenario("power-cut-with-sbd-and-watchdog", PowerScenarios::activePowerCut)
                        .with(spec -> spec.withSbd().option("stonith-watchdog-timeout", "30s")),
                new Scenario("idle-power-cut-without-fencing", PowerScenarios::idlePowerCutWithoutFencing)
                        .with(spec -> spec.option("stonith-enabled", "false")),
                new Scenario("site-power-cut", PowerScenarios::sitePowerCut)
                        .alsoOnOneNode()
                        .mayFenceOn(TWO_WORKERS, ACTIVE),
                new Scenario("daemon-killed-while-fencing-fails", PowerScenarios::daemonKilledWhileFencingFails),
                // The voters keep their quorum, so they can fence a worker that is silent for longer than deadtime.
                new Scenario("survivor-paused-before-takeover", PowerScenarios::survivorPaused)
                        .mayFence(ACTIVE)
                        .mayFenceOn(TWO_WORKERS, STANDBY));
    }

    private static Stream<Scenario> administration() {
        return Stream.of(
                new Scenario("rolling-reboot", PowerScenarios::rollingReboot).alsoOnOneNode(),
                new Scenario("stop-fails-while-all-reboot", PowerScenarios::stopFailsWhileAllReboot)
                        .withoutFenceDelay()
                        .mayFence(ACTIVE),
                new Scenario("second-node-starts-late", PowerScenarios::standbyStartsLate),
                new Scenario("power-cut-in-maintenance", PowerScenarios::powerCutInMaintenance).mayFence(ACTIVE));
    }

    private static void activePowerCut(Incident incident) {
        incident.cutPower(incident.active());
    }

    private static void idlePowerCut(Incident incident) {
        incident.cutPower(incident.standby());
        incident.awaitFencings(1);
    }

    private static void powerCutAfterFencingTests(Incident incident) {
        incident.cluster.require(incident.active(), "stonith_admin --reboot " + incident.standby());
        incident.cluster.awaitSettled();
        incident.cluster.require(incident.standby(), "stonith_admin --reboot " + incident.active());
        incident.cluster.awaitService(incident.standby());
        incident.cluster.awaitSettled();
        incident.startMeasuring();
        incident.cutPower(incident.standby());
    }

    /** The reboot keeps the node off for less than {@code deadtime}, so a takeover follows it. */
    private static void rebootStandby(Incident incident) {
        incident.cluster.require(incident.active(), "stonith_admin --reboot " + incident.standby());
        incident.awaitFencings(1);
        incident.lastFor(15);
        incident.cluster.awaitSettled();
        incident.cluster.require(incident.standby(), "true");
        assertThat(incident.fencings()).containsExactly(incident.standby());
    }

    private static void idlePowerCutWithoutFencing(Incident incident) {
        if (incident.cluster.layout().equals(PAIR)) {
            incident.cutPowerUnprotected(incident.standby(), "fencing is disabled");
        } else {
            incident.cluster.cutPower(incident.standby());
        }
        incident.lastFor(8);
    }

    private static void sitePowerCut(Incident incident) {
        incident.cluster.onEachNode(incident.cluster::cutPower);
        incident.cluster.restorePower(incident.cluster.members().get(0));
        incident.lastFor(5);
        incident.cluster.onEachNode(incident.cluster::restorePower);
    }

    private static void daemonKilledWhileFencingFails(Incident incident) {
        incident.cutPower(incident.standby());
        incident.cluster.device().setReachable(false);
        incident.lastFor(6);
        incident.killDaemon(incident.active(), "daemon");
    }

    private static void survivorPaused(Incident incident) {
        incident.cutPower(incident.active());
        incident.lastFor(5);
        incident.signalSoftware(incident.standby(), "STOP");
        incident.lastFor(4);
        incident.signalSoftware(incident.standby(), "CONT");
    }

    private static void rollingReboot(Incident incident) {
        incident.cluster.reboot(incident.active());
        for (String node : incident.allBut(incident.active())) {
            incident.cluster.awaitSettled();
            incident.cluster.reboot(node);
        }
    }

    private static void stopFailsWhileAllReboot(Incident incident) {
        incident.failAction(incident.active(), "daemon", "stop");
        incident.cluster.onEachNode(incident.cluster::reboot);
    }

    private static void standbyStartsLate(Incident incident) {
        incident.cluster.stack().stop(incident.standby());
        incident.cluster.onEachNode(incident.cluster.stack()::stop);
        incident.allBut(incident.standby()).forEach(incident.cluster::startSoftware);
        incident.lastFor(45);
        incident.cluster.startSoftware(incident.standby());
    }

    private static void powerCutInMaintenance(Incident incident) {
        incident.cluster.require(incident.standby(), "crm_attribute -n maintenance-mode -v true");
        incident.cutPowerUnprotected(incident.active(), "maintenance mode");
        incident.lastFor(8);
        String end = "crm_attribute -n maintenance-mode -v false"; // Pacemaker's has no --force
        incident.cluster.run(incident.standby(), end + " || " + end + " --force");
    }
}
