package org.systole.core.state.machine;

import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.core.plugin.ClusterPlugins;
import org.systole.core.plugin.PluginChange;
import org.systole.core.plugin.RolloutRules;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;

/** Applies {@code Entry.Plugins}, and adapts the plug-in state to what other entries change. */
final class PluginEntries {
    /** So many workers take a turn in a rollout. The others follow together once it has succeeded. */
    private static final int CANARY_WORKERS = 8;

    private PluginEntries() {}

    /** The version of the CIB stays the same, because the CIB does not show plug-ins. */
    static Applier.Applied apply(ClusterState state, PluginChange change, SortedSet<NodeId> turns) {
        if (change instanceof PluginChange.Publish publish) {
            return publish(state, publish);
        }
        RolloutRules rules = new RolloutRules(state.plugins(), turns);
        if (change instanceof PluginChange.Start start) {
            if (!start.set().isSingle() && state.level() < LogLevel.PLUGIN_SETS) {
                return refused(state, "a set of plug-ins needs this version on all nodes");
            }
            return rules.refusal(start)
                    .map(reason -> refused(state, reason))
                    .orElseGet(() -> accepted(state, rules.start(start)));
        }
        return rules.progress((PluginChange.Progress) change)
                .map(next -> accepted(state, next))
                .orElseGet(() -> refused(state, "this turn of the rollout is over"));
    }

    private static Applier.Applied publish(ClusterState state, PluginChange.Publish publish) {
        if (!state.followsRollouts(publish.node(), publish.inventory().incarnation())) {
            return refused(state, publish.node() + " is not a member in that incarnation");
        }
        SortedMap<NodeId, ClusterPlugins.Inventory> all =
                new TreeMap<>(state.plugins().inventories());
        all.put(publish.node(), publish.inventory());
        return accepted(state, state.plugins().withInventories(all));
    }

    /** Runs after every entry. */
    static ClusterState settled(ClusterState state, Supplier<SortedSet<NodeId>> turns) {
        ClusterPlugins plugins = state.plugins();
        if (plugins.rollout().isPresent()) {
            plugins = new RolloutRules(plugins, turns.get()).afterMembershipChange();
        }
        if (!state.nodes().keySet().containsAll(plugins.inventories().keySet())) {
            SortedMap<NodeId, ClusterPlugins.Inventory> remaining = new TreeMap<>(plugins.inventories());
            remaining.keySet().retainAll(state.nodes().keySet());
            plugins = plugins.withInventories(remaining);
        }
        return plugins.equals(state.plugins()) ? state : state.withPlugins(plugins);
    }

    /** The nodes that take a turn in a rollout. */
    static SortedSet<NodeId> turns(ClusterState state) {
        SortedSet<NodeId> nodes = state.nodes().values().stream()
                .filter(NodeRecord::online)
                .map(NodeRecord::node)
                .collect(Collectors.toCollection(TreeSet::new));
        nodes.stream().filter(state::isWorker).skip(CANARY_WORKERS).toList().forEach(node -> nodes.remove(node));
        if (nodes.isEmpty()) {
            // A faulty plug-in can leave all nodes unclean. The others catch up after the coordinator's turn.
            state.coordinator()
                    .filter(node -> state.node(node).life() == Life.UNCLEAN)
                    .ifPresent(node -> nodes.add(node));
        }
        return nodes;
    }

    private static Applier.Applied accepted(ClusterState state, ClusterPlugins next) {
        return new Applier.Applied(state.withPlugins(next), Verdict.DONE);
    }

    private static Applier.Applied refused(ClusterState state, String reason) {
        return new Applier.Applied(state, Verdict.refused(reason));
    }
}
