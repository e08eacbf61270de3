package org.systole.core.controller.event;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.InstanceIds;
import org.systole.cib.view.rule.RuleZone;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.ClusterZone;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.SnapshotInput;
import org.systole.policy.state.WithoutQuorum;

/**
 * Everything a plan is made of. Immutable, so that planning runs beside the controller.
 *
 * @param number of this request; the newest counts
 * @param manner for whom the plan is
 * @param present the nodes it is for
 * @param returning where what is being stopped is to start again, by the plan before
 * @param early nodes that have asked to leave, and are planned with as if they had not (see {@code LeaveRequests})
 * @param at cluster time, seconds since the epoch
 */
public record PlanRequest(
        long number,
        Manner manner,
        ClusterState state,
        SortedSet<NodeId> present,
        SortedMap<ResourceId, NodeId> returning,
        SortedSet<NodeId> early,
        long at) {
    /** With nothing that is about to start again. */
    public PlanRequest(long number, Manner manner, ClusterState state, SortedSet<NodeId> present, long at) {
        this(number, manner, state, present, new TreeMap<>(), new TreeSet<>(), at);
    }

    /** For whom a plan is. */
    public enum Manner {
        /** The coordinator's, for a cluster with quorum. */
        TOGETHER,
        /** The coordinator's, for a state that it only assumes. Nothing of it is executed. */
        FORECAST,
        /** A node's that is without a majority, for itself. */
        ALONE,
        /** The same, and whatever the configuration says, everything on it has to stop. */
        ALONE_AND_ENDING,
        /** A worker, or one of two nodes: the others' resources are frozen, and this node recovers its own. */
        ALONE_AND_FROZEN
    }

    public PlanRequest {
        present = Collections.unmodifiableSortedSet(new TreeSet<>(present));
        returning = Collections.unmodifiableSortedMap(new TreeMap<>(returning));
        early = Collections.unmodifiableSortedSet(new TreeSet<>(early));
    }

    /** The state to plan with. */
    public ClusterState planned() {
        if (freezesOthers()) {
            List<Entry.SetAttribute> frozen = state.nodes().keySet().stream()
                    .filter(node -> !present.contains(node))
                    .map(node -> new Entry.SetAttribute(node, "maintenance", Optional.of("true"), at))
                    .toList();
            return Applier.apply(state, Position.NONE, new Entry.SetAttributes(frozen, at))
                    .state();
        }
        if (seesOnlyItself()) {
            return state.mapNodes(node -> present.contains(node.node()) ? withArrivals(node) : node);
        }
        return early.isEmpty() ? state : state.asIfStaying(early);
    }

    /** Whether what runs on the absent nodes stays there, so that no resource of this node stops for its recovery. */
    private boolean freezesOthers() {
        return manner == Manner.ALONE_AND_FROZEN || (manner == Manner.ALONE && !seesOnlyItself());
    }

    /** Whether the plan is to stop this node's resources, whatever runs elsewhere. */
    private boolean seesOnlyItself() {
        return manner == Manner.ALONE_AND_ENDING || (manner == Manner.ALONE && !WithoutQuorum.frozen(state.options()));
    }

    /** Only the sender's history shows what a live migration may have delivered, so that counts as started here. */
    private NodeRecord withArrivals(NodeRecord node) {
        NodeRecord next = node;
        for (var entry : node.resources().entrySet()) {
            ResourceRecord record = entry.getValue();
            if (record.known().brought()) {
                next = next.with(entry.getKey(), record.asStarted(entry.getKey(), at));
            }
        }
        return next;
    }

    /** Whether the scheduler may plan starts. {@code Alone} executes only those of its own resources. */
    public boolean quorate() {
        return manner == Manner.TOGETHER || manner == Manner.FORECAST || manner == Manner.ALONE_AND_FROZEN;
    }

    /**
     * What the policy is asked.
     *
     * @param cib the state's configuration and status
     */
    public SnapshotInput input(Element cib) {
        Element seen = quorate()
                ? withHeldFencings(cib)
                : cib.mapChildren(s -> s.name().equals("status") ? seen(s) : s);
        Element document = manner == Manner.ALONE_AND_ENDING ? withPolicy(seen, "stop") : seen;
        RuleZone zone = ClusterZone.of(state).map(RuleZone::of).orElse(RuleZone.UTC);
        return new SnapshotInput(document, quorate(), Instant.ofEpochSecond(at), zone, returning);
    }

    /** Another site may start what has lost its ticket, so that must stop if its node cannot be fenced now. */
    private Element withHeldFencings(Element cib) {
        if (state.view().tickets().stream()
                .noneMatch(ticket -> ticket.lossPolicy().equalsIgnoreCase("fence"))) {
            return cib;
        }
        List<String> held = state.nodes().values().stream()
                .filter(NodeRecord::online)
                .map(NodeRecord::node)
                .filter(node ->
                        state.fencing().brake().holdsRunning(node, state, at).isPresent())
                .map(NodeId::value)
                .toList();
        return held.isEmpty()
                ? cib
                : cib.replacing(cib.childOrEmpty("status").with(ClusterSnapshot.FENCING_HELD, String.join(" ", held)));
    }

    /** The status for a node that is alone. Another site may start what has lost its ticket, so that is not frozen. */
    private Element seen(Element status) {
        Predicate<String> hidden = seesOnlyItself() ? _ -> true : LostTicketDependents.of(state)::contains;
        return status.mapChildren(node -> {
            if (!node.name().equals("node_state") || present.contains(new NodeId(node.attribute("uname", node.id())))) {
                return node;
            }
            Element lost = node.with("in_ccm", "false").with("crmd", "offline").with("join", "down");
            return withoutResources(seesOnlyItself() ? lost : node, hidden);
        });
    }

    /** This node cannot stop what runs elsewhere, so its own stops must not wait for that. */
    private static Element withoutResources(Element status, Predicate<String> ids) {
        return status.withChildren(status.children().stream()
                .filter(child ->
                        !child.name().equals("lrm_resource") || !ids.test(InstanceIds.withoutNumber(child.id())))
                .map(child -> withoutResources(child, ids))
                .toList());
    }

    private static Element withPolicy(Element cib, String value) {
        boolean policy = cib.name().equals("nvpair")
                && cib.attribute("name", "").replace('_', '-').equals("no-quorum-policy");
        Element same = policy ? cib.without("id-ref").with("value", value) : cib;
        return same.withChildren(
                same.children().stream().map(child -> withPolicy(child, value)).toList());
    }
}
