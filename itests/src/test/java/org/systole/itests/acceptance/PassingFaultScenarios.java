package org.systole.itests.acceptance;

import static org.systole.itests.acceptance.Role.ACTIVE;
import static org.systole.itests.fixture.Layout.PAIR_WITH_WITNESS;
import static org.systole.itests.fixture.Layout.THREE_VOTERS;
import static org.systole.itests.fixture.Layout.TWO_WORKERS;

import java.util.function.Function;
import java.util.stream.Stream;

/** Brief faults and routine work that must not end in a lasting outage. */
final class PassingFaultScenarios {
    private PassingFaultScenarios() {}

    static Stream<Scenario> all() {
        return Stream.of(
                new Scenario("starts-fail-everywhere-15s", PassingFaultScenarios::startsFailEverywhere).alsoOnOneNode(),
                new Scenario("shutdown-in-node-maintenance", PassingFaultScenarios::shutdownInMaintenance)
                        .alsoOnOneNode()
                        .uninterrupted(),
                new Scenario("shutdown-with-unmanaged-service", PassingFaultScenarios::shutdownWithUnmanagedService)
                        .alsoOnOneNode()
                        .uninterrupted(),
                new Scenario("stop-fails-while-a-voter-is-down", PassingFaultScenarios::stopFailsWhileVoterIsDown)
                        .onlyOn(PAIR_WITH_WITNESS, THREE_VOTERS, TWO_WORKERS)
                        .mayFence(ACTIVE));
    }

    /** As when the shared storage reboots. */
    private static void startsFailEverywhere(Incident incident) {
        incident.cluster.onEachNode(node -> incident.failAction(node, "daemon", "start"));
        incident.killDaemon(incident.active(), "daemon");
        incident.lastFor(15);
        incident.cluster.onEachNode(node -> incident.cluster.require(node, "rm /run/daemon.fail-start"));
    }

    private static void shutdownInMaintenance(Incident incident) {
        restartUnmanaged(
                incident, managed -> "crm_attribute -N " + incident.active() + " -n maintenance -v " + !managed);
    }

    private static void shutdownWithUnmanagedService(Incident incident) {
        restartUnmanaged(incident, managed -> "crm_resource -r service --meta -p is-managed -v " + managed);
    }

    private static void restartUnmanaged(Incident incident, Function<Boolean, String> setManaged) {
        incident.cluster.require(incident.active(), setManaged.apply(false));
        incident.cluster.stack().stop(incident.active());
        incident.lastFor(10);
        incident.cluster.startSoftware(incident.active());
        incident.cluster.require(incident.active(), "until " + setManaged.apply(true) + "; do sleep 0.5; done");
        incident.cluster.awaitSettled();
    }

    /** With three voters, the fencing takes the quorum away until its target is back. */
    private static void stopFailsWhileVoterIsDown(Incident incident) {
        incident.cluster.stack().stop(incident.third());
        incident.failAction(incident.active(), "daemon", "stop");
        incident.killDaemon(incident.active(), "daemon");
        incident.awaitFencings(1);
    }
}
