package org.systole.itests.acceptance;

import static org.systole.itests.acceptance.Role.ACTIVE;
import static org.systole.itests.acceptance.Role.THIRD;
import static org.systole.itests.fixture.Layout.PAIR_WITH_WITNESS;
import static org.systole.itests.fixture.Layout.THREE_VOTERS;
import static org.systole.itests.fixture.Layout.TWO_WORKERS;

import java.util.stream.Stream;
import org.systole.itests.fixture.Fencing;

/** Faults of a node's processes and resources. */
final class NodeScenarios {
    private NodeScenarios() {}

    static Stream<Scenario> all() {
        return Stream.concat(nodeFaults(), resourceFaults());
    }

    private static Stream<Scenario> nodeFaults() {
        return Stream.of(
                new Scenario("active-node-frozen", NodeScenarios::freeze).mayFence(ACTIVE),
                // Watchdog fencing applies neither to a pair nor to workers.
                new Scenario("active-node-frozen-with-watchdog", NodeScenarios::freeze)
                        .onlyOn(PAIR_WITH_WITNESS, THREE_VOTERS)
                        .with(spec -> spec.withFencing(Fencing.WATCHDOG))
                        .mayFence(ACTIVE),
                new Scenario("cluster-software-killed", NodeScenarios::killSoftware)
                        .alsoOnOneNode()
                        .mayFence(ACTIVE),
                new Scenario("no-file-descriptors", incident -> incident.exhaustDescriptors(incident.active(), 8))
                        .alsoOnOneNode());
    }

    private static Stream<Scenario> resourceFaults() {
        return Stream.of(
                new Scenario("start-fails", incident -> killDaemonAndFail(incident, "start")),
                new Scenario("stop-fails", incident -> killDaemonAndFail(incident, "stop")).mayFence(ACTIVE),
                // It needs a third node that can run resources.
                new Scenario("standby-during-fence-loop", NodeScenarios::standbyDuringFenceLoop)
                        .onlyOn(THREE_VOTERS, TWO_WORKERS)
                        .with(spec -> spec.withOtherDaemon(THIRD.node(spec.layout())))
                        .mayFence(THIRD));
    }

    private static void freeze(Incident incident) {
        incident.cluster.bed().pause(incident.active());
    }

    private static void killSoftware(Incident incident) {
        incident.signalSoftware(incident.active(), "KILL");
        incident.lastFor(5);
    }

    private static void killDaemonAndFail(Incident incident, String action) {
        incident.failAction(incident.active(), "daemon", action);
        incident.killDaemon(incident.active(), "daemon");
    }

    /** The third failed stop trips Systole's circuit breaker. That must not block an unrelated service. */
    private static void standbyDuringFenceLoop(Incident incident) {
        for (int fencings = 0; fencings < 3; fencings++) {
            incident.awaitFencings(fencings);
            incident.cluster.awaitSettled();
            incident.cluster.require(incident.third(), "until [ -s /run/other.pid ]; do sleep 0.1; done");
            incident.failAction(incident.third(), "other", "stop");
            incident.killDaemon(incident.third(), "other");
        }
        incident.lastFor(7);
        incident.cluster.require(incident.standby(), "crm_standby -N " + incident.active() + " -v on");
        incident.cluster.require(incident.active(), "while [ -e /run/daemon.pid ]; do sleep 0.1; done");
    }
}
