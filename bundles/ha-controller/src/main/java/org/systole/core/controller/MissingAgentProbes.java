package org.systole.core.controller;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.api.agent.AgentTemplate;
import org.systole.cib.view.Definition;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.ResourceRecord;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/**
 * Unblocks a repeated probe on a node that lacks the agent, as after {@code failure-timeout} has expired its "not
 * installed". Only a first probe can be answered without the agent, so the record is cleaned up. That is safe because
 * the resource is certainly inactive there.
 */
final class MissingAgentProbes {
    private final Knowledge known;
    private final SortedSet<String> underWay = new TreeSet<>();

    MissingAgentProbes(Knowledge known) {
        this.known = known;
    }

    /** A probe that has been answered since the plan's input was taken is not blocked, but done. */
    void planned(Plan plan, ClusterState input) {
        for (Plan.Step step : plan.steps()) {
            if (step.action() instanceof Action.ResourceAction probe
                    && probe.operation() == Action.Operation.PROBE
                    && isBlocked(input, probe)
                    && isBlocked(known.state, probe)) {
                cleanUp(probe);
            }
        }
    }

    private static boolean isBlocked(ClusterState state, Action.ResourceAction probe) {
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

    private void cleanUp(Action.ResourceAction probe) {
        String key = probe.node() + " " + probe.resource();
        if (underWay.add(key)) {
            known.submit(
                    new Entry.CleanUp(probe.resource(), Optional.of(probe.node()), known.at()),
                    answer -> underWay.remove(key));
        }
    }
}
