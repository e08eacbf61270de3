package org.systole.core.heartbeat;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.systole.api.model.NodeId;

/**
 * What this node knows of another one over all networks. Its ways go by a {@link #time} of their own, which stands
 * still while the other is not expected to speak.
 */
final class Peer {
    /** Who just began to be heard may not be heard everywhere yet, in milliseconds. */
    private static final long BEGINNING = 3000;
    /** Who was heard within this time is there. */
    private static final long LATELY = 300;

    /** Longer than a heartbeat takes over two hops, and shorter than {@link Detector#SHORTEST}, in milliseconds. */
    private static final long HEARD_BY_OTHER = 400;

    private long deadtime;
    private final List<Way> ways;

    private long since = -1;
    private long backSince;
    private long awakeSince;
    private long rested;
    private long restsSince = -1;
    private SortedSet<NodeId> gone = new TreeSet<>();

    /** When it last heard each of the others on any network, in the time in which this node listened. */
    private final SortedMap<NodeId, Long> heardOthers = new TreeMap<>();

    Peer(int networks, long deadtime) {
        this.deadtime = deadtime;
        this.ways =
                IntStream.range(0, networks).mapToObj(i -> new Way(deadtime)).toList();
    }

    void deadtime(long millis) {
        deadtime = millis;
        ways.forEach(way -> way.deadtime(millis));
    }

    /** From now on its silence counts, or does not. */
    void await(boolean awaited, long listened) {
        rested = listened - time(listened);
        restsSince = awaited ? -1 : listened;
    }

    boolean rests() {
        return restsSince >= 0;
    }

    /** For how long this node has waited to hear it, of the time in which it listened. */
    long time(long listened) {
        return (rests() ? restsSince : listened) - rested;
    }

    /** This node did not listen for a while. */
    void woke(long listened) {
        awakeSince = time(listened);
    }

    List<Way> ways() {
        return ways;
    }

    void heard(int network, String address, Beat beat, NodeId self, long listened) {
        long now = time(listened);
        if (silence(now) > deadtime) {
            since = now;
            ways.forEach(Way::beginAnew);
        }
        backSince = silence(now) > Detector.SHORTEST ? now : backSince;

        gone = new TreeSet<>();
        beat.others().forEach((node, heard) -> {
            heardOthers.merge(node, listened - heard.age(), Math::max);
            if (heard.gone()) {
                gone.add(node);
            }
        });
        Beat.Heard me = beat.others().get(self);
        ways.get(network).heard(address, me == null ? Beat.LONG_AGO : me.age(), now);
    }

    /** Milliseconds since it was heard anywhere. */
    long silence(long now) {
        return ways.stream().mapToLong(way -> way.silence(now)).min().orElse(Long.MAX_VALUE);
    }

    boolean isThere(long listened) {
        return silence(time(listened)) <= LATELY;
    }

    /** Whether all is well on every network. */
    boolean isCalm(long listened) {
        return ways.stream().allMatch(way -> way.isCalm(time(listened)));
    }

    /** Whether it is there and holds that node gone. */
    boolean holdsGone(NodeId node, long listened) {
        return !rests() && isThere(listened) && gone.contains(node);
    }

    /**
     * Whether it may still reach that node. If it heard the node well after this one did, a link is broken. This node's
     * pings then prove nothing, and only the peer's own verdict can tell a pause from a failure.
     *
     * @param ownSilence for how many milliseconds this node has not heard that node
     */
    boolean mayReach(NodeId node, long ownSilence, long listened) {
        if (!heardOthers.containsKey(node)) {
            return false;
        }
        long age = listened - heardOthers.get(node);
        return age <= HEARD_BY_OTHER || (ownSilence - age > HEARD_BY_OTHER && !holdsGone(node, listened));
    }

    /** Right after one of the two stood still, all networks look as if they had been lost. */
    void judge(long listened) {
        long now = time(listened);
        boolean there =
                isThere(listened) && now - since >= BEGINNING && now - Math.max(backSince, awakeSince) >= LATELY;
        ways.forEach(way -> way.judge(there, now));
    }

    /** Whether it was heard and seen on two networks at least, and is dead on all of them. */
    boolean isDead(long shortest, long listened) {
        long now = time(listened);
        List<Way> telling = ways.stream().filter(Way::isTelling).toList();
        return telling.size() >= 2
                && silence(now) > shortest
                && telling.stream().allMatch(way -> way.isDead(shortest, now));
    }
}
