package org.systole.policy.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Bundle;
import org.systole.cib.view.resource.CloneSet;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.RemoteNode;
import org.systole.cib.view.resource.Resource;
import org.systole.policy.ClusterSnapshot;

/**
 * Numbers the copies of a clone (Pacemaker Explained, Clones): those of a unique clone have names of their own in the
 * histories, those of an anonymous one have not, and of these the ones that run come first, by node.
 */
final class CloneCopies {
    private final ClusterSnapshot snapshot;
    private final ResourceStates sightings;
    private final RuntimeResourceMaker maker;
    /** States that no instance has got yet, by name. */
    private final Map<String, List<ResourceState>> states;

    private final int nodes;
    /** How many guests are implied by bundles below it in the document, which it does not count, by clone. */
    private final Map<ResourceId, Integer> later = new LinkedHashMap<>();

    private final Map<ResourceId, String> met = new LinkedHashMap<>();
    private final Set<ResourceId> asleep = new LinkedHashSet<>();

    /**
     * @param states what is left of the states; those of the copies are taken from it
     */
    CloneCopies(
            ClusterSnapshot snapshot,
            ResourceStates sightings,
            Map<String, List<ResourceState>> states,
            RuntimeResourceMaker maker) {
        this.snapshot = snapshot;
        this.sightings = sightings;
        this.states = states;
        this.maker = maker;
        this.nodes = (int) snapshot.configuration().nodes().stream()
                .filter(n -> !n.type().equals("ping"))
                .filter(n -> n.listed() || !deleted(n.id()))
                .count();
        List<Resource> all = snapshot.configuration().resources();
        int guests = 0;
        for (int i = all.size() - 1; i >= 0; i--) {
            if (all.get(i) instanceof Bundle bundle) {
                guests += implied(bundle);
            } else if (guests > 0) {
                later.put(all.get(i).id(), guests);
            }
        }
    }

    /** The ids under which some history speaks of copies that run nowhere, by copy. */
    Map<ResourceId, String> met() {
        return met;
    }

    /** Those of them of which only histories of remote nodes speak that are not reached. */
    Set<ResourceId> asleep() {
        return asleep;
    }

    private int max(CloneSet clone) {
        return clone.max(nodes - later.getOrDefault(clone.id(), 0));
    }

    private int implied(Bundle bundle) {
        return (int) snapshot.configuration().remotes().stream()
                .filter(r -> r.bundle() && bundle.container(r.container().orElseThrow()))
                .filter(r -> !snapshot.configuration().written(r.node()))
                .count();
    }

    /** As many copies as configured, and more where more are active: those are to be stopped. */
    List<RuntimeResource> of(CloneSet clone) {
        return clone.unique() ? uniqueCopies(clone) : anonymousCopies(clone);
    }

    private List<RuntimeResource> uniqueCopies(CloneSet clone) {
        List<RuntimeResource> copies = new ArrayList<>();
        int max = max(clone);
        for (int n = 0; n < Math.max(max, highest(clone) + 1); n++) {
            int number = n;
            copies.add(maker.copy(clone, n, n >= max, p -> {
                List<ResourceState> found = states.getOrDefault(p.id() + ":" + number, List.of());
                states.remove(p.id() + ":" + number);
                return found;
            }));
        }
        return copies;
    }

    /** The highest instance number that is active somewhere. */
    private int highest(CloneSet clone) {
        return clone.primitives()
                .flatMap(p -> states.entrySet().stream()
                        .filter(e -> e.getKey().startsWith(p.id() + ":"))
                        .filter(e -> e.getValue().stream().anyMatch(ResourceState::active))
                        .map(e -> e.getKey().substring(p.id().value().length() + 1)))
                .filter(n -> n.matches("\\d{1,6}"))
                .mapToInt(Integer::parseInt)
                .max()
                .orElse(-1);
    }

    private List<RuntimeResource> anonymousCopies(CloneSet clone) {
        List<NodeId> places = new ArrayList<>();
        List<NodeId> beyond = new ArrayList<>();
        List<NodeId> gone = new ArrayList<>();
        int max = max(clone);
        List<NodeId> idle = new ArrayList<>();
        for (NodeId node : snapshot.statusOrder()) {
            boolean lost = max < places() && lost(clone, node);
            List<NodeId> found = lost ? known(clone, node, t -> true) : running(clone, node);
            idle.add(node);
            if (!lost && !found.isEmpty()) {
                if (found.get(0) == null) {
                    meet(clone, idle, places.size()); // a stop under way takes the number they know
                }
                idle = new ArrayList<>(List.of(node));
            }
            boolean full = !beyond.isEmpty() && places.size() >= max;
            List<NodeId> first = found.subList(0, Math.min(1, found.size()));
            (lost || full ? beyond : gone(node) ? gone : places).addAll(first);
            found.stream().skip(1).forEach(beyond::add); // one on each node is enough, where all are alike
        }
        places.addAll(gone);
        meet(clone, idle, places.size());
        clone.primitives()
                .forEach(p -> Optional.ofNullable(sightings.asleep().get(p.id().value()))
                        .ifPresent(id -> meetAsleep(new ResourceId(p.id() + ":" + places.size()), id)));
        while (!beyond.isEmpty() && places.size() < max) {
            places.add(null);
        }
        places.addAll(beyond);
        List<RuntimeResource> copies = new ArrayList<>();
        Map<NodeId, Integer> used = new LinkedHashMap<>();
        for (int n = 0; n < Math.max(max, places.size()); n++) {
            boolean placed = n < places.size() && places.get(n) != null;
            NodeId node = placed ? places.get(n) : null;
            int nth = placed ? used.merge(node, 1, Integer::sum) - 1 : 0;
            copies.add(maker.copy(clone, n, n >= max, p -> placed ? nth(activeOn(p, node), nth) : List.of()));
        }
        clone.primitives().forEach(p -> states.remove(p.id().value()));
        return copies;
    }

    /** The nodes there are, the guests of bundles among them. */
    private long places() {
        return snapshot.reports().stream()
                .filter(r -> !r.node().type().equals("ping"))
                .count();
    }

    /** The node as often as copies run there, and nothing where only a stop or demotion of one was begun. */
    private List<NodeId> running(CloneSet clone, NodeId node) {
        return known(clone, node, t -> counts(t) || t.ending());
    }

    /** The node where a copy runs and nothing where one does not: on a lost node each history takes a number. */
    private List<NodeId> known(CloneSet clone, NodeId node, Predicate<ResourceState> which) {
        return clone.primitives()
                .map(p -> of(p, node)
                        .filter(which)
                        .map(t -> counts(t) ? node : null)
                        .toList())
                .max(Comparator.comparing(List::size))
                .orElse(List.of());
    }

    private void meetAsleep(ResourceId copy, String id) {
        if (met.putIfAbsent(copy, id) == null) {
            asleep.add(copy);
        }
    }

    /** Notes that nodes which run no copy know of the one with that number, which is the next in line. */
    private void meet(CloneSet clone, List<NodeId> idle, int number) {
        clone.primitives()
                .forEach(p -> idle.stream()
                        .flatMap(n -> of(p, n))
                        .filter(t -> t.known() && !t.active() && !t.busy() && !t.ending())
                        .findFirst()
                        .ifPresent(t -> met.put(new ResourceId(p.id() + ":" + number), t.id())));
    }

    /**
     * Copies on an unclean node that need not be fenced first are given up, and do not count any more, where there are
     * more nodes than copies; else there is one for each other node anyway.
     */
    private boolean lost(CloneSet clone, NodeId node) {
        boolean unclean = snapshot.reports().stream()
                .filter(r -> r.node().id().equals(node))
                .anyMatch(r -> sightings.membership(r).unclean());
        return unclean
                && clone.primitives()
                        .allMatch(p -> !p.fencing()
                                && (p.requires().equals("quorum")
                                        || p.requires().equals("nothing")));
    }

    /** Whether it is a guest whose container or connection has ended: its copies give way to those that still run. */
    private boolean gone(NodeId node) {
        RemoteNodeState life = sightings.lives().get(node);
        return life != null && life.guest() && life.unclean() && (life.host() == null || !runs(life.remote()));
    }

    private boolean runs(RemoteNode guest) {
        return sightings.states().getOrDefault(guest.container().orElseThrow().value(), List.of()).stream()
                .anyMatch(ResourceState::active);
    }

    private static List<ResourceState> nth(List<ResourceState> active, int index) {
        return index < active.size() ? List.of(active.get(index)) : List.of();
    }

    private List<ResourceState> activeOn(Primitive primitive, NodeId node) {
        return of(primitive, node).filter(CloneCopies::counts).toList();
    }

    private Stream<ResourceState> of(Primitive primitive, NodeId node) {
        return states.getOrDefault(primitive.id().value(), List.of()).stream()
                .filter(t -> t.node().equals(node));
    }

    private static boolean counts(ResourceState state) {
        return state.active() || state.busy();
    }

    /** Whether it is a remote node whose connection is no longer configured. */
    private boolean deleted(NodeId node) {
        return snapshot.configuration().remotes().stream()
                .anyMatch(r -> r.node().equals(node)
                        && snapshot.configuration().primitive(r.connection()).isEmpty());
    }
}
