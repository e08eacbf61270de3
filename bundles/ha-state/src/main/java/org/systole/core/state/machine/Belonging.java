package org.systole.core.state.machine;

import java.util.Optional;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.load.TwoNodeDefault;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;

/** The rules of which machines are nodes of the cluster, in its state and in its configuration alike. */
public class Belonging {
    private static final String NODES = "nodes";

    protected Belonging() {}

    /** The state with the node, which is down until it comes; empty if it was a node before. */
    Optional<ClusterState> added(ClusterState state, Entry.AddNode entry) {
        NodeRecord before = state.nodes().get(entry.node());
        if (before != null && (!before.isAwaited() || state.isWorker(entry.node()))) {
            return Optional.empty();
        }
        NodeRecord record = NodeRecord.awaited(entry.node(), "").withLevel(state.level());
        ClusterState next = state.withNode(record).withRoll(state.roll().with(entry.node(), entry.addresses()));
        return Optional.of(
                before != null
                        ? next
                        : configured(next, nodes -> listed(nodes, entry), entry.user(), entry.client(), entry.at()));
    }

    /** The scheduler would take a second entry of that name for a node that was never seen, and fence it. */
    protected Element listed(Element nodes, Entry.AddNode entry) {
        Predicate<Element> isEntry =
                node -> node.attribute("uname", "").equals(entry.node().value());
        if (nodes.children("node").noneMatch(isEntry)) {
            return nodes.and(element(nodes, entry));
        }
        return nodes.mapChildren(node -> {
            if (!isEntry.test(node)) {
                return node;
            }
            Element voter = node.without("type");
            return entry.standby() ? inStandby(voter) : voter;
        });
    }

    /** One that runs nothing until it is told to. */
    static Element inStandby(Element node) {
        Element on = Element.of("nvpair", "id", "nodes-" + node.id() + "-standby", "name", "standby", "value", "on");
        Element set = node.childOrEmpty("instance_attributes");
        Element without = set.mapChildren(pair -> pair.attribute("name", "").equals("standby") ? null : pair);
        return node.replacing((set.id().isEmpty() ? set.with("id", "nodes-" + node.id()) : without).and(on));
    }

    protected static Element element(Element nodes, Entry.AddNode entry) {
        String name = entry.node().value();
        long highest = nodes.children("node")
                .map(Element::id)
                .filter(id -> id.matches("[0-9]{1,9}"))
                .mapToLong(Long::parseLong)
                .max()
                .orElse(0);
        String id = String.valueOf(highest + 1);
        Element node = Element.of("node", "id", id, "uname", name);
        return entry.standby() ? inStandby(node) : node;
    }

    /** Why the node cannot be removed; empty if it can. */
    public static Optional<String> mustStay(ClusterState state, NodeId node) {
        NodeRecord record = state.nodes().get(node);
        if (record == null) {
            return Optional.of(
                    "there is no node " + node + "; nodes are " + state.nodes().keySet());
        }
        if (record.hasLeftResources()) {
            return Optional.of(node + " has left unmanaged resources running. Start Systole there and stop them, or"
                    + " switch the machine off and run: systole fence confirm " + node);
        }
        if (record.life() != Life.DOWN) {
            return Optional.of(node + " is " + record.life().name().toLowerCase(java.util.Locale.ROOT)
                    + "; only a node that is confirmed down can be removed. Drain it with 'systole drain " + node
                    + "', or fence it: systole fence off " + node);
        }
        if (state.isWorker(node)
                && state.view().remotes().stream()
                        .anyMatch(remote -> remote.node().equals(node))) {
            return Optional.of(
                    "the resource " + node + " declares this worker; delete it first: systole resource delete " + node);
        }
        if (state.fencings().containsKey(node)) {
            return Optional.of("fencing of " + node + " is in progress; wait until it has finished");
        }
        return LiveMigration.underWayTo(state, node)
                .map(resource ->
                        resource + " is still being migrated to " + node + "; wait until the migration has finished")
                .or(() -> state.nodes().size() == 1 ? Optional.of(node + " is the only node") : Optional.empty());
    }

    /** Whether the node may still be running, or is the target of a fencing or a live migration. */
    public static boolean isBusy(ClusterState state, NodeId node) {
        return state.nodes().containsKey(node)
                && (state.node(node).life() != Life.DOWN
                        || state.fencings().containsKey(node)
                        || LiveMigration.underWayTo(state, node).isPresent());
    }

    /** Nothing is known of the node; the configuration stays. */
    static ClusterState without(ClusterState state, NodeId node) {
        return state.without(node)
                .withRoll(state.roll().without(node))
                .withFencing(state.fencing().withoutDemands(d -> d.target().equals(node)));
    }

    ClusterState removed(ClusterState state, Entry.RemoveNode entry) {
        NodeId node = entry.node();
        return configured(
                without(state, node),
                nodes -> nodes.withChildren(nodes.children().stream()
                        .filter(n -> !n.attribute("uname", n.id()).equals(node.value()))
                        .toList()),
                entry.user(),
                entry.client(),
                entry.at());
    }

    private interface Edit {
        Element of(Element nodes);
    }

    private ClusterState configured(ClusterState state, Edit edit, String user, String client, long at) {
        Element nodes = edit.of(state.configuration().childOrEmpty(NODES));
        Element cib = Element.of("cib").and(state.configuration().replacing(nodes));
        return state.withConfiguration(
                state.clusterId(),
                withDefaults(cib, state).childOrEmpty("configuration"),
                state.version().nextConfiguration(),
                user + "\t" + client + "\t" + at + "\t");
    }

    /** A cluster that is left with two nodes gets two-node mode. */
    protected Element withDefaults(Element cib, ClusterState state) {
        return TwoNodeDefault.apply(cib, state.fullMembers().size());
    }
}
