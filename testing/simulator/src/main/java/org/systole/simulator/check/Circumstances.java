package org.systole.simulator.check;

import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.SimulatedAgent;

/** Names what was special about an episode, so that failures with different causes get different kinds. */
final class Circumstances {
    private Circumstances() {}

    /** A slash and a name, or nothing. */
    static String of(ObservedFacts facts) {
        boolean attributesChanged = facts.episode()
                .seen(
                        Observation.Kind.STARTED,
                        Observation.Kind.STOPPED,
                        Observation.Kind.DIED,
                        Observation.Kind.PROMOTED,
                        Observation.Kind.DEMOTED)
                .anyMatch(seen -> facts.episode().configurations.stream()
                        .flatMap(configured -> configured.resource(seen.resource()).stream())
                        .map(Resource::agent)
                        .anyMatch(agent -> agent.matches(SimulatedAgent.STATEFUL + "|" + SimulatedAgent.PING)));
        if (facts.members().isEmpty()) {
            return "/quorum";
        }
        if (attributesChanged) {
            return "/attribute";
        }
        return facts.episode().configurations.stream().anyMatch(Configured::countsCapacity) ? "/capacity" : "";
    }
}
