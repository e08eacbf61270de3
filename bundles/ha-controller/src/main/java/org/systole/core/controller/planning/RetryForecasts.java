package org.systole.core.controller.planning;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.machine.Applier;
import org.systole.policy.Plan;

/**
 * Asks the scheduler which failures would have to be cleared for banned services to run. Services do not affect each
 * other, so one plan tests a candidate of each.
 */
final class RetryForecasts {
    /**
     * Bans whose removal gives a resource a node.
     *
     * @param interrupts whether resources that run would be moved for that
     */
    record Attempt(ResourceId resource, List<FailureBan> bans, boolean interrupts) {}

    private final ClusterState state;
    private final SortedMap<ResourceId, BannedService> services;
    private final SortedMap<ResourceId, List<List<FailureBan>>> candidates = new TreeMap<>();
    private final SortedMap<ResourceId, List<Attempt>> attempts = new TreeMap<>();
    private int round;

    RetryForecasts(ClusterState state, SortedMap<ResourceId, BannedService> services) {
        this.state = state;
        this.services = services;
        services.forEach((id, service) -> {
            candidates.put(id, service.candidates(state));
            attempts.put(id, new ArrayList<>());
        });
    }

    SortedMap<ResourceId, BannedService> services() {
        return services;
    }

    List<Attempt> attempts(ResourceId service) {
        return attempts.get(service);
    }

    /** The last candidate clears all bans, and is needed only if those of one node are not enough. */
    private Optional<List<FailureBan>> candidate(ResourceId service) {
        List<List<FailureBan>> all = candidates.get(service);
        boolean open = round < all.size() - 1
                || (round == all.size() - 1 && attempts.get(service).isEmpty());
        return open ? Optional.of(all.get(round)) : Optional.empty();
    }

    /** The state to plan with next; empty if all candidates are tested. */
    Optional<ClusterState> next() {
        List<FailureBan> cleared = services.keySet().stream()
                .flatMap(service -> candidate(service).stream())
                .flatMap(List::stream)
                .toList();
        ClusterState assumed = state;
        for (FailureBan ban : cleared) {
            Entry cleanUp = new Entry.CleanUp(ban.resource(), Optional.of(ban.node()), state.time());
            assumed = Applier.apply(assumed, Position.NONE, cleanUp).state();
        }
        return cleared.isEmpty() ? Optional.empty() : Optional.of(assumed);
    }

    /** Takes the plan for the state that {@link #next} has returned; empty if the scheduler has failed. */
    void planned(Optional<Plan> forecast) {
        if (forecast.isPresent()) {
            SortedMap<ResourceId, SortedSet<NodeId>> nodes = BannedService.nodesOf(forecast.get(), state);
            services.forEach((id, service) -> candidate(id)
                    .ifPresent(bans -> service.recoveredBy(nodes, state)
                            .map(resource -> new Attempt(resource, bans, service.isInterruptedBy(nodes, state)))
                            .ifPresent(attempts.get(id)::add)));
        }
        round++;
    }
}
