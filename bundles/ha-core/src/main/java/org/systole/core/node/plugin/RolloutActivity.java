package org.systole.core.node.plugin;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.core.plugin.Rollout;
import org.systole.core.state.ClusterState;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.ResourceRecord;

/** Records what a node's trial must know about the earlier part of a rollout. One thread writes, and any may read. */
public final class RolloutActivity {
    private volatile Optional<Observed> observed = Optional.empty();

    /** An operation that activates a resource on a node that has had its turn. */
    record Start(String agent, Intent operation) {}

    /** @param before the last state in which no node had the new version, or the first one that this node saw */
    record Observed(String rollout, ClusterState before, List<Start> starts) {}

    /** Called for each applied entry; does not block. */
    public void applied(ClusterState state) {
        observed = state.plugins().rollout().map(rollout -> next(rollout, state));
    }

    private Observed next(Rollout rollout, ClusterState state) {
        Observed last = of(rollout).orElseGet(() -> new Observed(rollout.id(), state, List.of()));
        if (rollout.changed().isEmpty()) {
            return new Observed(rollout.id(), state, List.of());
        }
        Stream<Start> pending = rollout.changed().stream()
                .flatMap(node -> state.node(node).resources().values().stream())
                .flatMap(RolloutActivity::start);
        return new Observed(
                rollout.id(),
                last.before(),
                Stream.concat(last.starts().stream(), pending).distinct().toList());
    }

    private static Stream<Start> start(ResourceRecord record) {
        return record.pending().stream()
                .map(ResourceRecord.Pending::intent)
                .filter(Intent::activates)
                .map(operation -> new Start(record.agent(), operation));
    }

    Optional<Observed> of(Rollout rollout) {
        return observed.filter(it -> it.rollout().equals(rollout.id()));
    }
}
