package org.systole.core.heartbeat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.core.model.Votes;

/**
 * Decides from heartbeats which networks reach which node, and which node is gone for certain. Times are milliseconds
 * in which this node listened: pauses of its own do not count.
 *
 * <p>A silent node is given up by the group communication after {@code deadtime}. Here it is condemned earlier if all
 * of this is true: the settings call it physical, so that nothing stops it for a moment and lets it go on; it was heard
 * regularly on two networks or more, and is silent on all of them for twice as long as any pause of the last minutes;
 * its kernel, which answered before, answers on none of them; every other member is heard, and none of them still
 * hears it; and a majority of all nodes says the same.
 *
 * <p>In a large view most members hear only the {@link Lookouts} until there is a {@link RollCall}. Only lookouts know
 * how regular such a member was of late, so most of them must be among those who condemn it.
 */
public final class Detector {
    /** No shorter silence means anything, in milliseconds. */
    static final long SHORTEST = 500;

    private final Settings settings;
    private final SortedMap<NodeId, Peer> peers = new TreeMap<>();
    private SortedSet<NodeId> gone = new TreeSet<>();
    private final RollCall rollCall = new RollCall();
    private long awakeSince;
    private boolean doubts;
    private long deadtime;

    /**
     * What does not change.
     *
     * @param home this node's primary address
     * @param nodes all nodes of the cluster at first
     * @param physical those that are machines of their own
     * @param networks how many there are
     * @param deadtime in milliseconds, at first
     */
    public record Settings(
            NodeId self, String home, List<NodeId> nodes, Set<NodeId> physical, int networks, long deadtime) {}

    public Detector(Settings settings) {
        this.settings = settings;
        this.deadtime = settings.deadtime();
        nodes(settings.nodes());
    }

    /** From now on the cluster has these nodes. */
    public void nodes(Collection<NodeId> now) {
        peers.keySet().retainAll(now);
        now.stream()
                .filter(node -> !node.equals(settings.self()))
                .forEach(node -> peers.computeIfAbsent(node, n -> new Peer(settings.networks(), deadtime)));
    }

    /** From now on this silence means that a node is dead; what was heard so far counts on. */
    public void deadtime(long millis) {
        deadtime = millis;
        peers.values().forEach(peer -> peer.deadtime(millis));
    }

    /** To see whether a node's kernel answers at this address; {@link #looked} takes the answer. */
    public record Look(NodeId node, int network, String address) {}

    /** A network that does not reach a member, which another one reaches. */
    public record Loss(NodeId node, int network) {}

    /**
     * What follows.
     *
     * @param gone whom this node holds gone; the others want to know soon when that changes
     * @param condemned whom a majority holds gone
     * @param looks what has to be seen now
     * @param losses networks that do not reach a member
     * @param spared members that need not hear this node at present
     */
    public record Judgement(
            SortedSet<NodeId> gone,
            SortedSet<NodeId> condemned,
            List<Look> looks,
            List<Loss> losses,
            SortedSet<NodeId> spared) {}

    /** A heartbeat was heard on this network, from this address. */
    public void heard(int network, String address, Beat beat, long now) {
        Peer peer = peers.get(beat.from());
        if (peer != null) {
            peer.heard(network, address, beat, settings.self(), now);
            if (beat.calls()) {
                rollCall.heardCall(now);
            }
        }
    }

    /** How a look ended. */
    public void looked(Look look, boolean answered) {
        Peer peer = peers.get(look.node());
        if (peer != null) {
            peer.ways().get(look.network()).looked(answered);
        }
    }

    /** This node did not listen for a while: what it knew may be out of date, so it holds nobody gone at first. */
    public void woke(long now) {
        awakeSince = now;
        peers.values().forEach(peer -> peer.woke(now));
    }

    /** Whether something is amiss that is found out elsewhere, and that all should hear of. */
    public void doubts(boolean now) {
        doubts = now;
    }

    /** Whether nothing is expected of this node at present, so that what it says does not come regularly. */
    public boolean rests(NodeId node) {
        return peers.containsKey(node) && peers.get(node).rests();
    }

    /** Where the heartbeats of these nodes come from on a network. */
    public SortedSet<String> addresses(Set<NodeId> nodes, int network) {
        SortedSet<String> addresses = new TreeSet<>();
        nodes.stream()
                .filter(peers::containsKey)
                .forEach(node ->
                        addresses.add(peers.get(node).ways().get(network).address()));
        return addresses;
    }

    /** What this node says on a network now. */
    public Beat beat(int network, long now) {
        SortedMap<NodeId, Beat.Heard> others = new TreeMap<>();
        peers.forEach((node, peer) -> {
            long silence = peer.ways().get(network).silence(peer.time(now));
            others.put(node, new Beat.Heard((int) Math.min(Beat.LONG_AGO, silence), gone.contains(node)));
        });
        return new Beat(settings.self(), settings.home(), others, rollCall.calls(now));
    }

    /** @param members who is in the view, in its order */
    public Judgement judge(Set<NodeId> members, long now) {
        List<NodeId> lookouts = Lookouts.of(members);
        SortedSet<NodeId> spared = spare(members, lookouts, now);
        List<Look> looks = new ArrayList<>();
        List<Loss> losses = new ArrayList<>();

        peers.forEach((node, peer) -> {
            peer.judge(now);
            for (int network = 0; network < settings.networks(); network++) {
                Way way = peer.ways().get(network);
                if (settings.physical().contains(node) && way.beginsLook(peer.time(now))) {
                    looks.add(new Look(node, network, way.address()));
                }
                if (way.isLost() && members.contains(node)) {
                    losses.add(new Loss(node, network));
                }
            }
        });
        gone = gone(members, now);
        return new Judgement(gone, condemned(members, lookouts, now), looks, losses, spared);
    }

    /** Settles whose silence counts from now on, and answers who need not hear this node. */
    private SortedSet<NodeId> spare(Set<NodeId> members, List<NodeId> lookouts, long now) {
        boolean amiss = doubts
                || peers.entrySet().stream()
                        .anyMatch(peer -> members.contains(peer.getKey())
                                && !peer.getValue().isCalm(now));
        rollCall.look(amiss && !lookouts.isEmpty(), members.size(), now);
        SortedSet<NodeId> far = new TreeSet<>();
        if (!lookouts.isEmpty() && !lookouts.contains(settings.self())) {
            members.stream()
                    .filter(node -> peers.containsKey(node) && !lookouts.contains(node))
                    .forEach(far::add);
        }
        peers.forEach((node, peer) -> peer.await(!far.contains(node) || rollCall.awaitsAll(now), now));
        return rollCall.speaksToAll(now) ? new TreeSet<>() : far;
    }

    /** What is known of a node, network by network, for the log. */
    public String evidence(NodeId node, long now) {
        List<String> ways = new ArrayList<>();
        Peer peer = peers.get(node);
        peer.ways().forEach(way -> ways.add(way.evidence(peer.time(now))));
        return String.join("; ", ways);
    }

    /** One node at most: when several fall silent together, it may be what connects them. */
    private SortedSet<NodeId> gone(Set<NodeId> members, long now) {
        SortedSet<NodeId> silent = new TreeSet<>();
        peers.forEach((node, peer) -> {
            if (members.contains(node) && !peer.isThere(now)) {
                silent.add(node);
            }
        });
        boolean certain = now - awakeSince > SHORTEST
                && silent.size() == 1
                && settings.physical().contains(silent.first())
                && peers.get(silent.first()).isDead(SHORTEST, now);
        return certain ? silent : new TreeSet<>();
    }

    private SortedSet<NodeId> condemned(Set<NodeId> members, List<NodeId> lookouts, long now) {
        SortedSet<NodeId> condemned = new TreeSet<>(gone);
        condemned.removeIf(node -> {
            boolean watchedByAll = lookouts.isEmpty() || lookouts.contains(node);
            // These are majorities of the observers, whether or not they vote.
            return !Votes.isMajority(1 + others(members, node, now), peers.size() + 1)
                    || !watchedByAll
                            && !Votes.isMajority(
                                    (lookouts.contains(settings.self()) ? 1 : 0) + others(lookouts, node, now),
                                    lookouts.size());
        });
        // A member that still hears the node can relay for it. In a large view only lookouts always listen.
        Collection<NodeId> listeners = lookouts.isEmpty() ? members : lookouts;
        condemned.removeIf(node -> {
            Peer silent = peers.get(node);
            long silence = silent.silence(silent.time(now));
            return listeners.stream()
                    .filter(peers::containsKey)
                    .anyMatch(member -> peers.get(member).mayReach(node, silence, now));
        });
        return condemned;
    }

    /** How many of these, this node aside, hold a node gone. */
    private long others(Collection<NodeId> judges, NodeId node, long now) {
        return judges.stream()
                .filter(judge -> peers.containsKey(judge) && peers.get(judge).holdsGone(node, now))
                .count();
    }
}
