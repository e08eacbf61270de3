package org.systole.simulator.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.ObservedCluster;

/** The failures of agents that the cluster may still remember, collected from the machines. */
final class FailureHistory {
    /** A younger failure may reach the Raft log only after a cleanup. */
    private static final long REPORTED_MILLIS = 5000;

    private final List<Observation> failures = new ArrayList<>();

    private final List<Observation> marks = new ArrayList<>();
    private final List<Observation> deaths = new ArrayList<>();

    private final BooleanSupplier hasFencing;

    FailureHistory(ObservedCluster cluster, BooleanSupplier hasFencing) {
        this.hasFencing = hasFencing;
        cluster.observe(seen -> {
            if (seen.kind() == Observation.Kind.FAILED) {
                failures.add(seen);
            }
            deaths.removeIf(death -> death.node().equals(seen.node())
                    && (death.resource().equals(seen.resource()) || seen.kind() == Observation.Kind.PROCESS_STARTED));
            if (seen.kind() == Observation.Kind.DIED && seen.detail().equals("crashed")) {
                deaths.add(seen);
            }
        });
    }

    /** @param node empty for all nodes */
    void cleanedUp(String resource, Optional<NodeId> node, long now) {
        failures.removeIf(failure -> failure.resource().equals(resource)
                && node.orElse(failure.node()).equals(failure.node())
                && now - failure.at() > REPORTED_MILLIS);
    }

    /** An operator has marked the resource as failed. */
    void marked(Observation failure) {
        marks.add(failure);
        failures.add(failure);
    }

    boolean isMark(Observation failure) {
        return marks.contains(failure);
    }

    /** The crashes of the primitive that no agent has reported yet. */
    Stream<Observation> unnoticed(Resource primitive) {
        return deaths.stream().filter(death -> death.resource().equals(primitive.id()));
    }

    boolean isEmpty() {
        return failures.isEmpty();
    }

    Stream<Observation> all() {
        return failures.stream();
    }

    Stream<Observation> of(Resource primitive) {
        return all().filter(failure -> failure.resource().equals(primitive.id()));
    }

    /** Whether the primitive has had a failure that gets one of these responses. Without fencing, fence means stop. */
    Stream<Observation> answeredWith(Resource primitive, String responses) {
        return of(primitive)
                .filter(failure ->
                        primitive.onFail(failure.detail().equals("probe") ? "monitor" : failure.detail()).stream()
                                .map(response ->
                                        response.equals("fence") && !hasFencing.getAsBoolean() ? "stop" : response)
                                .anyMatch(response -> response.matches(responses)));
    }
}
