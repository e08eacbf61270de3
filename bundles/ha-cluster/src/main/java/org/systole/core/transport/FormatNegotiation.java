package org.systole.core.transport;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.core.transport.FormatProbe.Stage;

/**
 * Decides which wire format a node sends and reads. A node always reads format 2. It sends it once every node has
 * exchanged probes with every other one, or another node has switched. It returns to format 1 for a downgraded node.
 * A new node starts in format 2, and returns to format 1 if the first node that it meets uses that.
 *
 * <p>The Raft log cannot carry this decision, because a node needs it to receive the log. Pure; times are in
 * milliseconds.
 */
final class FormatNegotiation {
    /** How long an observation counts, and how long format 1 is still read after the switch. */
    static final long VALID_MILLIS = 10_000;

    private final NodeId self;
    private final Set<NodeId> others = new TreeSet<>();
    private final Map<NodeId, Received> probes = new TreeMap<>();

    /** When each node with an earlier release was last heard. */
    private final Map<String, Long> outdated = new TreeMap<>();

    /** When each node last reported that it hears such a release. */
    private final Map<NodeId, Long> blocked = new TreeMap<>();

    private final Map<NodeId, Long> memberSince = new TreeMap<>();
    private boolean switched;

    /** Whether format 2 is only this node's default. It must not make an existing cluster switch untested. */
    private boolean provisional;

    private long readsLegacyUntil = Long.MIN_VALUE;
    private long sendsBothUntil = Long.MIN_VALUE;

    private record Received(FormatProbe probe, long time) {}

    FormatNegotiation(NodeId self, Collection<NodeId> nodes, WireFormat stored) {
        this.self = self;
        this.switched = stored == WireFormat.CURRENT;
        nodes(nodes);
    }

    /** For a node that has never run. */
    static FormatNegotiation ofNewNode(NodeId self, Collection<NodeId> nodes) {
        FormatNegotiation negotiation = new FormatNegotiation(self, nodes, WireFormat.CURRENT);
        negotiation.provisional = true;
        return negotiation;
    }

    void nodes(Collection<NodeId> nodes) {
        others.clear();
        others.addAll(nodes);
        others.remove(self);
    }

    void members(Set<NodeId> members, long now) {
        provisional &= members.size() <= 1;
        memberSince.keySet().retainAll(members);
        members.forEach(member -> memberSince.putIfAbsent(member, now));
    }

    void heardOutdated(String node, long now) {
        outdated.put(node, now);
        revert(now);
    }

    private void revert(long now) {
        if (switched) {
            sendsBothUntil = now + VALID_MILLIS;
            probes.clear();
        }
        switched = false;
        provisional = false;
    }

    /** Only the first network counts as a test of the path, because only there do the formats use different ports. */
    void received(FormatProbe probe, boolean firstNetwork, long now) {
        outdated.remove(probe.sender().value());
        blocked.remove(probe.sender());
        if (provisional && probe.stage() != Stage.SWITCHED) {
            revert(now);
        }
        if (probe.stage() == Stage.BLOCKED) {
            blocked.put(probe.sender(), now);
            revert(now);
        }
        if (firstNetwork) {
            probes.put(probe.sender(), new Received(probe, now));
        }
        update(now);
        if (probe.stage() == Stage.SWITCHED) {
            switchUnlessBlocked(now);
        }
    }

    /** Drops expired observations, and switches if all nodes are ready. */
    void update(long now) {
        outdated.values().removeIf(time -> now - time > VALID_MILLIS);
        blocked.values().removeIf(time -> now - time > VALID_MILLIS);
        probes.values().removeIf(received -> now - received.time() > VALID_MILLIS);
        if (untested().isEmpty()
                && others.stream().allMatch(node -> probes.get(node).probe().stage() == Stage.READY)) {
            switchUnlessBlocked(now);
        }
    }

    private void switchUnlessBlocked(long now) {
        if (!switched && !isBlocked()) {
            switched = true;
            readsLegacyUntil = now + VALID_MILLIS;
        }
    }

    private boolean isBlocked() {
        return !outdated.isEmpty() || !blocked.isEmpty();
    }

    private List<NodeId> untested() {
        return others.stream()
                .filter(node -> !probes.containsKey(node)
                        || !probes.get(node).probe().heard().contains(self))
                .toList();
    }

    WireFormat format() {
        return switched ? WireFormat.CURRENT : WireFormat.LEGACY;
    }

    /** Right after a return to format 1, the other nodes may not read it yet. */
    List<WireFormat> formatsToSend(long now) {
        return !switched && now < sendsBothUntil ? List.of(WireFormat.values()) : List.of(format());
    }

    boolean readsLegacy(long now) {
        return !switched || now < readsLegacyUntil;
    }

    FormatProbe probe() {
        return new FormatProbe(self, stage(), new TreeSet<>(probes.keySet()));
    }

    private Stage stage() {
        if (switched) {
            return Stage.SWITCHED;
        }
        if (!outdated.isEmpty()) {
            return Stage.BLOCKED;
        }
        return untested().isEmpty() ? Stage.READY : Stage.PROBING;
    }

    /** What prevents the switch. An earlier release is no problem, because an upgrade waits for a healthy status. */
    Optional<String> problem(int port, long now) {
        if (switched || isBlocked() || others.stream().noneMatch(node -> isEstablished(node, now))) {
            return Optional.empty();
        }
        return untestedNames(node -> isEstablished(node, now))
                .map(names -> "UDP port " + port + " does not connect " + self + " with " + names
                        + "; allow it in the firewall")
                .or(() -> untestedNames(node -> !memberSince.containsKey(node))
                        .map(names -> "the new one cannot be tested without " + names))
                .map(reason -> "the cluster network uses the old wire format, because " + reason);
    }

    private boolean isEstablished(NodeId member, long now) {
        return now - memberSince.getOrDefault(member, now) > VALID_MILLIS;
    }

    private Optional<String> untestedNames(Predicate<NodeId> filter) {
        return untested().stream().filter(filter).map(NodeId::value).reduce((first, second) -> first + ", " + second);
    }
}
