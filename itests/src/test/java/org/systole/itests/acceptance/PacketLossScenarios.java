package org.systole.itests.acceptance;

import java.util.stream.Stream;
import org.systole.itests.fixture.LargeChange;

/** Random packet loss, which must cost neither a node nor a change. */
final class PacketLossScenarios {
    private PacketLossScenarios() {}

    static Stream<Scenario> all() {
        return Stream.of(
                new Scenario("lossy-port-during-large-change", PacketLossScenarios::lossyPort).uninterrupted());
    }

    private static void lossyPort(Incident incident) {
        incident.links.losing(15, incident.linksOf(incident.active()));
        LargeChange.make(incident.cluster, incident.standby(), "note").awaitEverywhere();
        incident.lastFor(15);
    }
}
