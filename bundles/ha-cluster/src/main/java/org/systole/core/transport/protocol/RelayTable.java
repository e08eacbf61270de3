package org.systole.core.transport.protocol;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.core.heartbeat.Lookouts;
import org.systole.core.model.Votes;
import org.systole.core.transport.protocol.RelayLink.Limits;

/**
 * Decides which nodes are missing, whom to ask for a route, and which route to use. It has no clock or thread; times
 * are in milliseconds since it was created. A path lists all nodes from its origin to its target.
 */
final class RelayTable {
    /** Neighbours asked in one tick besides those that relay already. More would flood a large cluster. */
    private static final int NEW_HELPERS = 3;

    private final NodeId self;
    private final SortedMap<NodeId, RelayLink> links = new TreeMap<>();

    /** The members that send this node keepalives, and since when. */
    private final SortedMap<NodeId, Long> regular = new TreeMap<>();

    private Limits limits;
    private Set<NodeId> members = Set.of();
    private SortedSet<NodeId> missing = new TreeSet<>();
    private long tickedAt;
    private long awakeSince;
    private int rotation;
    private boolean calm;

    RelayTable(NodeId self, Collection<NodeId> nodes, Limits limits) {
        this.self = self;
        this.limits = limits;
        nodes(nodes);
    }

    void nodes(Collection<NodeId> nodes) {
        links.keySet().retainAll(nodes);
        nodes.stream().filter(node -> !node.equals(self)).forEach(node -> links.putIfAbsent(node, new RelayLink()));
    }

    void use(Limits next, long now) {
        limits = next;
        awakeSince = now;
    }

    Limits limits() {
        return limits;
    }

    /** The members are in the order of the view. */
    void members(Set<NodeId> view, long now) {
        members = view;
        List<NodeId> lookouts = Lookouts.of(view);
        Collection<NodeId> senders = lookouts.isEmpty() || lookouts.contains(self) ? view : lookouts;
        regular.keySet().retainAll(senders);
        senders.forEach(node -> regular.putIfAbsent(node, now));
    }

    boolean knows(NodeId node) {
        return links.containsKey(node);
    }

    private Optional<RelayLink> link(NodeId node) {
        return Optional.ofNullable(links.get(node));
    }

    void heardDirectly(NodeId node, long now) {
        link(node).ifPresent(link -> link.heardDirectly(now));
    }

    void heardRelayed(NodeId node, long now) {
        link(node).ifPresent(link -> link.heardRelayed(now));
    }

    void sent(NodeId node, long now) {
        link(node).ifPresent(link -> link.sent(now, answerLimit()));
    }

    /** Retransmissions are rarer in a large cluster. */
    private long answerLimit() {
        return Math.round(limits.silence() * Timings.crowd(links.size() + 1));
    }

    /** Drops unused routes and determines who is missing. */
    void tick(long now) {
        if (now - tickedAt > limits.silence() / 2 + (calm ? limits.tick() : 0)) {
            awakeSince = now; // this node was paused, so silence proves nothing
        }
        tickedAt = now;
        missing = new TreeSet<>();
        links.forEach((node, link) -> {
            link.expire(now, limits);
            if (!members.contains(node)) {
                link.forgetOutages(); // nodes in different views do not hear each other regularly
            }
            if (isMissing(node, link, now)) {
                missing.add(node);
            }
        });
        calm = links.entrySet().stream().allMatch(link -> needsNoTick(link.getKey(), link.getValue(), now));
    }

    /** Whether the next tick would have nothing to do, whatever is heard until then. */
    boolean isCalm() {
        return calm;
    }

    private boolean needsNoTick(NodeId node, RelayLink link, long now) {
        return link.path().isEmpty()
                && (members.contains(node)
                        ? link.directSilence(now) + 2 * limits.tick() <= limits.silence()
                        : Votes.isMajority(members.size(), links.size() + 1));
    }

    private boolean isMissing(NodeId node, RelayLink link, long now) {
        if (!link.path().isEmpty()) {
            return link.directSilence(now) > limits.silence();
        }
        long silence = Math.min(link.directSilence(now), now - Math.max(awakeSince, regular.getOrDefault(node, 0L)));
        if (members.contains(node)) {
            return silence > limits.silence() && (regular.containsKey(node) || link.isUnanswered(now, answerLimit()));
        }
        // A majority sends no requests for nodes that are down: a node that is left out asks for itself.
        int nodes = links.size() + 1; // all that relay, voters or not
        return !Votes.isMajority(members.size(), nodes) && silence > limits.silence() * Timings.pairs(nodes);
    }

    /** The nodes that should be heard directly and are not, as of the last tick. */
    SortedSet<NodeId> missing() {
        return Collections.unmodifiableSortedSet(missing);
    }

    /** The neighbours to ask for routes to the missing nodes. */
    List<NodeId> helpers(long now) {
        if (missing.isEmpty()) {
            return List.of();
        }
        Set<NodeId> helpers = new LinkedHashSet<>();
        missing.stream().map(this::path).filter(path -> !path.isEmpty()).forEach(path -> helpers.add(path.get(1)));
        List<NodeId> others = new ArrayList<>(links.keySet());
        others.removeIf(node -> helpers.contains(node) || links.get(node).directSilence(now) > limits.silence());
        Collections.rotate(others, rotation);
        rotation += NEW_HELPERS;
        others.stream().limit(NEW_HELPERS).forEach(helpers::add);
        return List.copyOf(helpers);
    }

    /** This node's working paths to the targets, except those through the requester. */
    List<List<NodeId>> offers(NodeId requester, List<NodeId> targets, long now) {
        return targets.stream()
                .flatMap(target -> workingPath(target, now).stream())
                .filter(path -> !path.contains(requester))
                .toList();
    }

    private Optional<List<NodeId>> workingPath(NodeId target, long now) {
        return link(target).flatMap(link -> {
            // Hearing a node that needs a route to this one does not show that the direct link carries both ways.
            boolean relayed = link.isOffered(now, limits);
            long silence = relayed ? link.relayedSilence(now) : link.directSilence(now);
            return silence > limits.silence()
                    ? Optional.empty()
                    : Optional.of(relayed ? link.path() : List.of(self, target));
        });
    }

    /** A path from a neighbour to a target is usable. Says whether the route to that target changed. */
    boolean offered(List<NodeId> fromNeighbour, long now) {
        if (fromNeighbour.contains(self)) {
            return false;
        }
        List<NodeId> path = new ArrayList<>(List.of(self));
        path.addAll(fromNeighbour);
        return link(path.get(path.size() - 1))
                .map(link -> link.offered(path, now, limits))
                .orElse(false);
    }

    /** The route to a node; empty if there is none. */
    List<NodeId> path(NodeId target) {
        return link(target).map(RelayLink::path).orElse(List.of());
    }

    /** All routes, by their target. */
    SortedMap<NodeId, List<NodeId>> routes() {
        SortedMap<NodeId, List<NodeId>> routes = new TreeMap<>();
        links.forEach((node, link) -> {
            if (!link.path().isEmpty()) {
                routes.put(node, link.path());
            }
        });
        return routes;
    }

    /** Whether the node was recently heard through a relay. */
    boolean isRelayed(NodeId node, long now) {
        return link(node)
                .filter(link -> link.relayedSilence(now) <= limits.silence())
                .isPresent();
    }

    /** The routes that an operator should know of. */
    List<BrokenLink> brokenLinks(long now) {
        return links.values().stream()
                .filter(link -> link.isBroken(now, limits))
                .map(link -> new BrokenLink(link.path()))
                .toList();
    }
}
