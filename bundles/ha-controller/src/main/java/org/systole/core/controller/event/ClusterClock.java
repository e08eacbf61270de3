package org.systole.core.controller.event;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.core.model.Votes;

/**
 * Cluster time as this node knows it. It follows the median of the clocks of the nodes present, if more than half of
 * all nodes have told theirs; where the two in the middle differ, neither is believed. Then, and while too few are
 * known, it goes on
 * from the last time that was agreed, or that the log holds, at the pace of this node's monotonic clock. So no
 * duration depends on a clock that somebody sets.
 *
 * <p>All clocks are kept as what they are ahead of the monotonic one, in milliseconds.
 */
public final class ClusterClock {
    /** Clocks that differ by no more agree. */
    static final long TOLERANCE_MILLIS = 5000;

    /** A clock that was not read for so long may have been set since. */
    private static final long FRESH_MILLIS = 60_000;

    /** By how much a difference changes before it is told anew. */
    private static final long TOLD_ANEW_SECONDS = 2;

    private final NodeId self;
    private final SortedMap<NodeId, Reading> readings = new TreeMap<>();
    private final SortedMap<NodeId, Long> told = new TreeMap<>();
    private int nodes;
    private long nowMillis;
    private long logged;
    private long ahead = Long.MIN_VALUE / 4;
    private Optional<Agreement> agreement = Optional.empty();

    private OptionalLong ownAhead = OptionalLong.empty();
    private boolean hasAgreed;

    private record Reading(long ahead, long readMillis) {}

    /** What most clocks say. */
    private record Agreement(long ahead) {}

    ClusterClock(NodeId self) {
        this.self = self;
    }

    /** A node's clock showed {@code wallMillis} when this node's monotonic one showed {@code readMillis}. */
    public void read(NodeId node, long wallMillis, long readMillis) {
        readings.put(node, new Reading(wallMillis - readMillis, readMillis));
        ownAhead = node.equals(self) ? OptionalLong.of(wallMillis - readMillis) : ownAhead;
    }

    /**
     * Takes in what is known now.
     *
     * @param monotonicMillis this node's monotonic clock
     * @param wallSeconds this node's wall clock
     * @param present the nodes in view
     * @param all how many nodes the cluster has, present or not
     * @param time what the log holds for cluster time, in seconds; 0 for nothing yet
     */
    void follow(long monotonicMillis, long wallSeconds, Set<NodeId> present, int all, long time) {
        nodes = all;
        nowMillis = monotonicMillis;
        long coarse = wallSeconds * 1000 - monotonicMillis;
        // A reading in milliseconds counts for as long as it lies within the second that the clock shows.
        long fraction = ownAhead.orElse(coarse) - coarse;
        readings.put(
                self, new Reading(fraction > -100 && fraction < 1100 ? coarse + fraction : coarse, monotonicMillis));
        readings.keySet().removeIf(n -> !n.equals(self) && !present.contains(n));
        readings.values().removeIf(r -> nowMillis - r.readMillis() > FRESH_MILLIS);
        agreement = agreed();
        hasAgreed |= agreement.isPresent();
        long held = time * 1000 - nowMillis;
        boolean learnt = time < logged || logged == 0;
        logged = time;
        if (agreement.isPresent() && (time == 0 || agreement.get().ahead() >= held - TOLERANCE_MILLIS)) {
            ahead = agreement.get().ahead();
        } else if (time == 0) {
            ahead = readings.get(self).ahead();
        } else if (learnt || ahead < held) {
            ahead = held;
        }
    }

    /** Cluster time in seconds since the epoch: never behind what the log holds. */
    long seconds() {
        return Math.max(logged, Math.floorDiv(ahead + nowMillis, 1000L));
    }

    /** The first second of cluster time in which this monotonic time has passed. */
    long secondsAt(long millis) {
        return Math.max(logged, Math.floorDiv(ahead + millis + 999, 1000L));
    }

    /** By how much cluster time is ahead of the monotonic clock; empty until the clocks have agreed once. */
    public OptionalLong offset() {
        return hasAgreed ? OptionalLong.of(ahead) : OptionalLong.empty();
    }

    /** The time that the log is to be set back to, because a wrong clock has driven it ahead; empty if it is right. */
    public OptionalLong setBackTo() {
        return agreement
                .map(a -> Math.floorDiv(a.ahead() + nowMillis, 1000L))
                .filter(now -> now < logged - TOLERANCE_MILLIS / 1000)
                .map(OptionalLong::of)
                .orElse(OptionalLong.empty());
    }

    private Optional<Agreement> agreed() {
        // This counts clocks, also those of members without a vote.
        if (!Votes.isMajority(readings.size(), nodes)) {
            return Optional.empty();
        }
        long[] all = new long[readings.size()];
        int count = 0;
        for (Reading reading : readings.values()) { // several times for each event, so without a stream
            all[count++] = reading.ahead();
        }
        Arrays.sort(all);
        long upper = all[count / 2];
        long lower = all[(count - 1) / 2];
        return upper - lower > TOLERANCE_MILLIS ? Optional.empty() : Optional.of(new Agreement(lower));
    }

    /** Whose clock is wrong, and by how much. */
    public List<String> problems() {
        long right = agreement
                .map(Agreement::ahead)
                .orElseGet(() -> readings.values().stream()
                        .map(Reading::ahead)
                        .min(Comparator.naturalOrder())
                        .orElse(0L));
        told.keySet().retainAll(readings.keySet());
        readings.forEach((node, reading) -> tell(node, reading.ahead() - right));
        return agreement.isPresent() ? wrong() : different();
    }

    /**
     * The difference is told with the seconds it had first, so that a sentence is not new each time it is asked for.
     */
    private void tell(NodeId node, long millis) {
        long seconds = Math.round(millis / 1000.0);
        if (Math.abs(millis) <= TOLERANCE_MILLIS) {
            told.remove(node);
        } else if (Math.abs(told.getOrDefault(node, 0L) - seconds) >= TOLD_ANEW_SECONDS) {
            told.put(node, seconds);
        }
    }

    private List<String> wrong() {
        List<String> all = new ArrayList<>();
        told.forEach((node, seconds) -> all.add("the clock of " + node + " is " + Math.abs(seconds) + " s "
                + (seconds > 0 ? "ahead" : "behind")
                + "; cluster time follows the median of the nodes' clocks. Correct the clock and synchronize"
                + " it with NTP"));
        return all;
    }

    /** Nobody can tell which of them is right. */
    private List<String> different() {
        List<String> all = new ArrayList<>();
        for (Map.Entry<NodeId, Long> one : told.entrySet()) {
            readings.keySet().stream()
                    .filter(n -> !told.containsKey(n))
                    .findFirst()
                    .ifPresent(other -> all.add("the clock of " + one.getKey() + " is " + one.getValue()
                            + " s ahead of that of " + other
                            + ", and there is no majority to decide which is correct; cluster time follows neither."
                            + " Correct the clocks and synchronize them with NTP"));
        }
        return all;
    }
}
