package org.systole.core.controller.forecast;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.systole.api.model.NodeId;
import org.systole.core.state.AttributeWriters;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.operation.Known;

/**
 * Agents that score a replica only after the primary is lost. With other agents, a replica without a score is unfit for
 * promotion.
 */
public final class AgentElections {
    private static final Set<String> AGENTS = Set.of("ocf:heartbeat:mariadb");

    private AgentElections() {}

    public static boolean areHeldBy(String agent) {
        return AGENTS.contains(agent);
    }

    /** A promotion score for each replica that could be elected in place of a primary on this node. */
    static List<Entry.SetAttribute> scoresWithout(NodeId lost, ClusterState state, long at) {
        List<Entry.SetAttribute> scores = new ArrayList<>();
        state.node(lost).resources().forEach((id, primary) -> {
            if (primary.known() == Known.PROMOTED && areHeldBy(primary.agent())) {
                String name = AttributeWriters.scoreOf(id);
                state.nodes().values().stream()
                        .filter(node -> node.online() && !node.attributes().containsKey(name))
                        .filter(node -> node.resources().containsKey(id)
                                && node.resources().get(id).known() == Known.STARTED)
                        .forEach(node -> scores.add(new Entry.SetAttribute(node.node(), name, Optional.of("1"), at)));
            }
        });
        return scores;
    }
}
