package org.systole.policy.steps;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.OnFail;
import org.systole.policy.Action;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.RuntimeResource;
import org.systole.policy.steps.actions.Act;
import org.systole.policy.steps.actions.BlockReason;
import org.systole.policy.steps.actions.PossiblyActive;
import org.systole.policy.steps.actions.RequiredActions;
import org.systole.policy.steps.actions.ResourceActions;

/** Who is fenced, in which order (Pacemaker Explained, Cluster Options, concurrent-fencing), and what waits for it. */
final class Fences {
    private final ClusterSnapshot snapshot;
    private final Instances instances;
    private final NodeStatuses health;
    private final Decisions decisions;
    private final Draft draft;
    private final IndependentClones independent;
    private final SortedMap<NodeId, Integer> fences = new TreeMap<>();

    private Fences(
            ClusterSnapshot snapshot, Instances instances, NodeStatuses health, Decisions decisions, Draft draft) {
        this.snapshot = snapshot;
        this.instances = instances;
        this.health = health;
        this.decisions = decisions;
        this.draft = draft;
        this.independent = new IndependentClones(snapshot, instances, health, decisions.works());
    }

    IndependentClones independentClones() {
        return independent;
    }

    /** Adds the fencings to the draft. */
    static Fences of(
            ClusterSnapshot snapshot, Instances instances, NodeStatuses health, Decisions decisions, Draft draft) {
        Fences fences = new Fences(snapshot, instances, health, decisions, draft);
        health.nodes().stream().filter(fences::fenced).forEach(fences::fence);
        fences.inTurn();
        return fences;
    }

    /** The fencing of each node that is fenced. */
    SortedMap<NodeId, Integer> all() {
        return Collections.unmodifiableSortedMap(fences);
    }

    /** The fencing of the node; null for none. */
    Integer of(NodeStatus node) {
        return fences.get(node.id());
    }

    /** Whether a fencing is what stops the instance. A device or connection does nothing that could be stopped. */
    boolean stops(ResourceActions work) {
        return !work.instance.primitive().fencing()
                && !work.instance.primitive().connection();
    }

    /**
     * The fencings that come before its start (Pacemaker Explained, Resources, requires): all of them where any unclean
     * node might still hold what it uses; else those of nodes of which nobody knows whether it runs there. A fencing
     * device that runs nowhere harms nobody; in a cluster it starts at once, as it may be needed for the fencing.
     */
    List<Integer> before(ResourceActions work) {
        // a connection uses nothing that an unclean node might hold
        boolean connects = work.instance.primitive().connection();
        String requires = connects ? "quorum" : work.instance.primitive().requires();
        if (requires.equals("fencing") || requires.equals("unfencing")) {
            return fences.entrySet().stream()
                    .filter(f -> concerns(work.instance, f.getKey()))
                    .map(Map.Entry::getValue)
                    .toList();
        }
        boolean asks = requires.equals("quorum");
        PossiblyActive doubts = new PossiblyActive(snapshot, instances);
        return fences.entrySet().stream()
                .filter(f -> asks
                        && concerns(work.instance, f.getKey())
                        && doubts.mayRun(work.instance, health.node(f.getKey())))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** A deleted resource that still runs on the node may be this one under its former name. */
    private boolean concerns(Instance instance, NodeId node) {
        if (!snapshot.origin().scopesFencing()) {
            return true;
        }
        if (instance.primitive().fencing() && health.node(node).report().node().worker()) {
            return false;
        }
        boolean shared = !independent.contains(instance.top());
        Stream<Instance> related =
                instances.unit(instance.top()).filter(unit -> shared).stream().flatMap(RuntimeResource::instances);
        return (shared
                        && snapshot.configuration()
                                .scopes()
                                .includes(instance.primitive().id(), node))
                || Stream.concat(related, instances.orphans().stream())
                        .flatMap(other -> other.active().stream())
                        .anyMatch(active -> active.node().equals(node));
    }

    /** What a fencing brings about for a part of a whole, the whole begins with after it. */
    void wholes(PseudoActions brackets) {
        for (ResourceActions work : fences.isEmpty()
                ? List.<ResourceActions>of()
                : decisions.works().values()) {
            boolean goes = stops(work) && work.wants(Act.STOP) && !independent.contains(work.instance.top());
            for (NodeStatus place : goes ? work.places : List.<NodeStatus>of()) {
                Integer fence = place.unclean() ? fences.get(place.id()) : null;
                if (fence != null) {
                    brackets.stop(work).forEach(s -> draft.orderOptional(fence, s));
                }
            }
        }
    }

    /** Guests are off after what contains them. */
    void guests(Map<ResourceActions, Steps> byWork) {
        health.nodes().forEach(n -> guest(n, byWork));
    }

    private void guest(NodeStatus node, Map<ResourceActions, Steps> byWork) {
        ResourceActions container = node.guest() && fences.containsKey(node.id())
                ? decisions.works().get(node.remote().remote().container().orElseThrow())
                : null;
        if (container != null) {
            guest(node, container, byWork.get(container));
        }
    }

    /** A guest is off once what contains it is: stopped, or its host fenced. */
    private void guest(NodeStatus guest, ResourceActions container, Steps steps) {
        int off = fences.get(guest.id());
        boolean after = container.places.stream().anyMatch(p -> p.index() > guest.index());
        for (int stop : steps.stops) {
            boolean implied = draft.action(stop) instanceof Action.Pseudo;
            if (!implied || after) {
                draft.orderMandatory(stop, off);
            }
        }
        for (NodeStatus place : container.places) {
            Integer host = place.unclean() ? fences.get(place.id()) : null;
            if (host != null) {
                draft.orderMandatory(host, off);
            }
        }
    }

    private boolean fenced(NodeStatus node) {
        boolean wanted = snapshot.configuration().options().fencingEnabled() || node.guest();
        return node.unclean() && (wanted && possible(node) && !handsOff() || node.beingFenced());
    }

    /** Nobody is fenced for what nobody may start elsewhere. */
    private boolean handsOff() {
        return decisions.works().values().stream().noneMatch(ResourceActions::managed);
    }

    /** Whether the node can be fenced at all: for a guest, whether what contains it can be stopped. */
    private boolean possible(NodeStatus node) {
        if (!node.guest()) {
            return RequiredActions.canFence(node, snapshot, health);
        }
        ResourceActions container =
                decisions.works().get(node.remote().remote().container().orElseThrow());
        return container == null
                || container.places.stream()
                        .allMatch(p -> !p.unclean() || RequiredActions.canFence(p, snapshot, health));
    }

    private void fence(NodeStatus node) {
        String how = snapshot.configuration().options().fencingAction();
        if (node.guest()) {
            ResourceId container = node.remote().remote().container().orElseThrow();
            Action pseudo = new Action.Pseudo(
                    Action.Pseudo.FENCE + (returns(decisions.works().get(container)) ? "reboot" : "off"),
                    container,
                    node.id().value());
            fences.put(node.id(), draft.add(pseudo, false, BlockReason.NONE, node.uncleanReason()));
            return;
        }
        BlockReason obstacle =
                RequiredActions.canFence(node, snapshot, health) ? BlockReason.NONE : BlockReason.NO_QUORUM;
        fences.put(
                node.id(),
                draft.add(new Action.Fence(node.id(), how), node.beingFenced(), obstacle, node.uncleanReason()));
    }

    /**
     * Whether what contains a guest is there afterwards or would be started again, able or not. What nobody may touch
     * stays, but not what a failure has blocked. Seen by experiment with Pacemaker.
     */
    private static boolean returns(ResourceActions container) {
        if (container == null) {
            return false; // it was deleted, and has stopped
        }
        boolean blocked = container.instance.active().stream().anyMatch(t -> t.answer() == OnFail.BLOCK);
        boolean frozen = container.management.rule().equals("TICKET");
        return container.start || container.outdated || !container.managed() && !blocked && !frozen;
    }

    /** The coordinator comes last, as it leads the others' fencing; the others one by one if they must. */
    private void inTurn() {
        SortedMap<NodeId, Integer> real = new TreeMap<>(fences);
        real.keySet().removeIf(n -> health.node(n).guest()); // these need no device
        real.keySet().removeIf(n -> health.node(n).report().node().worker()); // one that fails must not delay others
        Integer before = null;
        for (NodeStatus node : health.nodes()) {
            Integer fence = real.get(node.id());
            if (fence == null) {
                continue;
            }
            boolean coordinator =
                    node.report().attributes().getOrDefault("#is_dc", "").equals("true");
            if (coordinator) {
                real.values().forEach(f -> draft.orderOptional(f, fence));
            } else {
                if (before != null && !snapshot.configuration().options().concurrentFencing()) {
                    draft.orderOptional(before, fence);
                }
                before = fence;
            }
        }
    }
}
