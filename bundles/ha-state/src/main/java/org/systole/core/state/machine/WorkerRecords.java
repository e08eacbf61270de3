package org.systole.core.state.machine;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.change.NodesChange.AddWorkers;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;

/** How workers enter the replicated state. See docs/internals/workers.md. */
public final class WorkerRecords {
    public static final int MAX_WORKERS = 512;

    private WorkerRecords() {}

    static Optional<String> refusal(ClusterState state, AddWorkers change) {
        if (state.layout().isPair()) {
            return Optional.of(
                    "two voters cannot lose one of them once there are workers; add a third voter first: systole invite");
        }
        if (state.roll().withWorkers(change.nodes()).workers().size() > MAX_WORKERS) {
            return Optional.of("a cluster can have at most " + MAX_WORKERS + " workers");
        }
        return change.nodes().stream()
                .filter(node -> state.nodes().containsKey(node) && !state.isWorker(node))
                .findFirst()
                .map(node -> node + " is a voter; remove it first: systole remove " + node);
    }

    static ClusterState added(ClusterState state, AddWorkers change, Entry.ChangeNodes entry) {
        ClusterState next = registered(state, change.nodes(), change.mayBeActive());
        Set<String> names =
                change.nodes().stream().map(NodeId::value).collect(Collectors.toCollection(LinkedHashSet::new));
        Set<String> ids = new TreeSet<>();
        List<Element> elements = new ArrayList<>();
        Element nodes = state.configuration().childOrEmpty("nodes");
        for (Element node : nodes.children()) {
            ids.add(node.id());
            elements.add(names.remove(node.attribute("uname", "")) ? node.with("type", "remote") : node);
        }
        names.forEach(name -> elements.add(Element.of(
                "node", "id", ids.contains(name) ? "worker-" + name : name, "uname", name, "type", "remote")));
        if (elements.equals(nodes.children()) && next.roll().equals(state.roll())) {
            return state;
        }
        return next.withConfiguration(
                state.clusterId(),
                state.configuration().replacing(nodes.withChildren(elements)),
                state.version().nextConfiguration(),
                entry.user() + "\t" + entry.client() + "\t" + entry.at() + "\t" + change.sentence());
    }

    static ClusterState registered(ClusterState state, Collection<NodeId> names, boolean mayBeActive) {
        List<NodeId> added =
                names.stream().filter(name -> !state.nodes().containsKey(name)).toList();
        ClusterState next = state.withRoll(state.roll().withWorkers(added));
        for (NodeId name : added) {
            NodeRecord record = mayBeActive ? NodeRecord.unseen(name) : NodeRecord.awaited(name, "");
            next = next.withNode(record.withLevel(state.level()));
        }
        return next;
    }

    /** Whether {@link Entry.Lost} would take a worker for idle only because it has never joined. */
    public static boolean wouldBeAssumedIdle(ClusterState state, NodeRecord node) {
        return node.life() == Life.UNSEEN
                && state.isWorker(node.node())
                && !(state.fencingEnabled() && state.startupFencing());
    }

    /** After {@code systole give-up}, the log may lack operations that workers have executed. */
    static ClusterState afterVotersChanged(ClusterState state, Set<NodeId> voters) {
        if (state.layout().countVoters(voter -> !voters.contains(voter)) < 2) {
            return state;
        }
        ClusterState next = state.mapNodes(node -> state.isWorker(node.node()) ? unprobed(state, node) : node);
        return next.withRoll(next.roll().withUnreported(next.roll().workers()));
    }

    /**
     * A worker that has not reported may run what its scopes allowed. No probe would look for that any more once it
     * has left a scope, or the resource is deleted and perhaps created again with another scope or name.
     */
    static ClusterState afterScopesChanged(ClusterState before, ClusterState next) {
        if (next.level() < LogLevel.UNSEEN_SCOPE_CHANGES) {
            return next;
        }
        NavigableSet<NodeId> unreported = new TreeSet<>(next.roll().unreported());
        next.roll().workers().stream()
                .map(next::node)
                .filter(worker -> worker.life() != Life.DOWN && worker.agents().isEmpty())
                .map(NodeRecord::node)
                .filter(worker -> !unreported.contains(worker) && leavesAScope(worker, before, next))
                .forEach(unreported::add);
        return unreported.equals(next.roll().unreported())
                ? next
                : next.withRoll(next.roll().withUnreported(unreported));
    }

    private static boolean leavesAScope(NodeId worker, ClusterState before, ClusterState next) {
        return before.view().resources().stream()
                .flatMap(Resource::primitives)
                .filter(primitive -> !primitive.fencing() && !primitive.connection())
                .map(Primitive::id)
                .filter(id -> before.scopeOf(id).test(worker))
                .anyMatch(id -> next.facts().primitive(id).isEmpty()
                        || !next.scopeOf(id).test(worker));
    }

    private static NodeRecord unprobed(ClusterState state, NodeRecord worker) {
        return worker.life() == Life.DOWN
                ? worker.withLife(Life.UNSEEN, "")
                : worker.withResources(Membership.perhapsStillActive(state, worker));
    }
}
