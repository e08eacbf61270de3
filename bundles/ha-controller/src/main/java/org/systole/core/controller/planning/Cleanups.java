package org.systole.core.controller.planning;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.agent.AgentTemplate;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Definition;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.NewResources;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/** Removes the failures, locks and probe results that would keep a resource from starting for no reason. */
public final class Cleanups {
    private static final long FIRST_RETRY_MILLIS = 5000;
    private static final long LONGEST_RETRY_MILLIS = 60_000;

    private final Knowledge known;
    private NewResources seen;
    private List<Map.Entry<ResourceId, NodeId>> failedProbes = List.of();
    private long retryMillis;
    private long retryAt;

    public Cleanups(Knowledge known) {
        this.known = known;
    }

    public void decide(Planning planning) {
        removeOutdatedFailures(planning);
        retryFirstProbes();
        expireShutdownLocks();
    }

    /** Runs before a new plan begins: once a service has started, little shows that its failures are old. */
    public void planned(Planning planning, ClusterState input) {
        // A probe that has been answered since the plan's input was taken is not blocked, but done.
        for (Plan.Step step : planning.newest().orElseThrow().steps()) {
            if (step.action() instanceof Action.ResourceAction probe
                    && probe.operation() == Action.Operation.PROBE
                    && lacksAgent(input, probe)
                    && lacksAgent(known.state, probe)) {
                cleanUp(probe.resource(), probe.node());
            }
        }
        removeOutdatedFailures(planning);
    }

    /** Those that have expired, or that occurred with parameters which have changed since. */
    private void removeOutdatedFailures(Planning planning) {
        for (Action.ClusterAction chore : planning.chores()) {
            NodeId node = chore.node();
            if (chore.task() == Action.ClusterAction.Task.FORGET_FAILURES) {
                known.state.node(node).attributes().keySet().stream()
                        .filter(name -> FailureBan.counts(name, chore.resource().value()) && planning.knows(node, name))
                        .forEach(name -> known.submitOnce(
                                this,
                                List.of(node, name),
                                new Entry.SetAttribute(node, name, Optional.empty(), known.at())));
            }
        }
    }

    /**
     * Only a first probe can be answered without the agent. So the record is cleaned up for a repeated one, as after
     * {@code failure-timeout} has expired its "not installed". That is safe, because the resource is certainly inactive.
     */
    private static boolean lacksAgent(ClusterState state, Action.ResourceAction probe) {
        NodeRecord node = state.node(probe.node());
        ResourceRecord record = node.resources().get(probe.resource());
        return record != null
                && record.certainlyInactive()
                && record.pending().isEmpty()
                && node.online()
                && !node.agents().isEmpty()
                && !AgentTemplate.covers(
                        node.agents(), probe.definition().map(Definition::agent).orElse(record.agent()));
    }

    /** A failed first probe blocks a new resource, but its cause may be temporary. */
    private void retryFirstProbes() {
        if (!known.state.newResources().equals(seen)) {
            seen = known.state.newResources();
            List<Map.Entry<ResourceId, NodeId>> current = seen.failures().entrySet().stream()
                    .flatMap(entry -> entry.getValue().keySet().stream().map(node -> Map.entry(entry.getKey(), node)))
                    .toList();
            if (current.size() > failedProbes.size()) {
                retryAfter(FIRST_RETRY_MILLIS);
            }
            failedProbes = current;
        }
        if (!failedProbes.isEmpty() && known.nowMillis >= retryAt) {
            retryAfter(Math.min(2 * retryMillis, LONGEST_RETRY_MILLIS));
            failedProbes.stream()
                    .filter(probe -> known.state.node(probe.getValue()).online()
                            && known.state.node(probe.getValue()).certainlyInactive(probe.getKey()))
                    .forEach(probe -> cleanUp(probe.getKey(), probe.getValue()));
        }
    }

    private void retryAfter(long millis) {
        retryMillis = millis;
        retryAt = known.nowMillis + millis;
    }

    /** Resources wait for a node that was shut down only until {@code shutdown-lock-limit}. */
    private void expireShutdownLocks() {
        Duration limit = known.state.options().truth("shutdown-lock", false)
                ? known.state.options().duration("shutdown-lock-limit")
                : Duration.ZERO;
        if (limit.isZero()) {
            return;
        }
        long over = known.at() - limit.toSeconds();
        known.state
                .nodes()
                .values()
                .forEach(node -> node.resources().forEach((resource, record) -> {
                    boolean expired = record.lockedSince() > 0 && record.lockedSince() <= over;
                    if (expired && record.pending().isEmpty() && cleanUp(resource, node.node())) {
                        known.info("SY-1016 " + resource + " no longer waits for " + node.node()
                                + ": shutdown-lock-limit has expired");
                    }
                }));
    }

    private boolean cleanUp(ResourceId resource, NodeId node) {
        return known.submitOnce(
                this, List.of(node, resource), new Entry.CleanUp(resource, Optional.of(node), known.at()));
    }
}
