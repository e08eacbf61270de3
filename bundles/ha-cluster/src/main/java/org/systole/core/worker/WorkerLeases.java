package org.systole.core.worker;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;

/**
 * The workers that one voter has heard within {@code deadtime}. Time advances only by ticks, so a pause of the voter
 * counts against no worker. Not thread-safe.
 */
final class WorkerLeases {
    private static final int MANY = 16;
    private static final long MANY_SILENT_MILLIS = 30_000;

    /** Shorter than the coordinator's wait for a member that makes no progress, which ends with a fencing. */
    static final long SUPERSEDED_MILLIS = 30_000;

    private final Map<Holder, Long> silentMillis = new LinkedHashMap<>();

    /** The holders that wait for the recorded boot to end. */
    private final Set<Holder> waiting = new HashSet<>();

    private long waitedMillis;

    record Holder(NodeId node, Incarnation incarnation) {}

    /** Returns whether the lease is new. */
    boolean renew(Holder holder) {
        return silentMillis.put(holder, 0L) == null;
    }

    /**
     * Returns whether a lease has expired. Workers that fell silent at about the same time expire together, so that the
     * coordinator sees a switch failure as one event. That delays an expiry by at most half of {@code deadtime}.
     */
    boolean tick(long millis, long deadtimeMillis, int fencingLimit) {
        silentMillis.replaceAll((holder, silent) -> silent + millis);
        long longest =
                silentMillis.values().stream().mapToLong(Long::longValue).max().orElse(0);
        // So many would not be fenced, and if this voter is merely overloaded, recording their loss would add to that.
        if (silentMillis.values().stream()
                        .filter(silent -> silent >= deadtimeMillis)
                        .count()
                > Math.max(MANY, fencingLimit)) {
            waitedMillis += millis;
            if (waitedMillis < MANY_SILENT_MILLIS) {
                return false;
            }
        } else if (waitedMillis > 0) {
            waitedMillis = 0;
            silentMillis.replaceAll((holder, silent) -> 0L); // the others may be about to follow
            return false;
        }
        boolean othersFollow = silentMillis.values().stream()
                .anyMatch(silent -> silent >= deadtimeMillis / 2 && silent < deadtimeMillis);
        return longest >= (othersFollow ? deadtimeMillis * 3 / 2 : deadtimeMillis)
                && silentMillis.values().removeIf(silent -> silent >= deadtimeMillis);
    }

    /**
     * Ends the leases that a reboot has made obsolete, and returns whether there was one. A recorded boot that stays
     * silent gives way to a new one even if {@code deadtime} is long. A fencing also switches off a new boot that was
     * waiting, which must therefore send another heartbeat before it joins.
     */
    boolean endObsolete(ClusterState state) {
        Set<Holder> ended = new HashSet<>();
        waiting.retainAll(silentMillis.keySet());
        silentMillis.forEach((holder, silent) -> {
            NodeRecord record = state.node(holder.node());
            if (record.life() != Life.DOWN && !isRunningBoot(record, holder.incarnation())) {
                waiting.add(holder);
            } else if (waiting.remove(holder) ? record.fenced() : isSuperseded(holder, silent)) {
                ended.add(holder);
            }
        });
        return silentMillis.keySet().removeAll(ended);
    }

    private boolean isSuperseded(Holder holder, long silent) {
        return silent >= SUPERSEDED_MILLIS
                && silentMillis.entrySet().stream()
                        .anyMatch(other -> other.getValue() < SUPERSEDED_MILLIS / 2
                                && other.getKey().node().equals(holder.node())
                                && other.getKey()
                                        .incarnation()
                                        .uuid()
                                        .equals(holder.incarnation().uuid())
                                && !other.getKey().incarnation().sameBoot(holder.incarnation()));
    }

    /** Removing a holder ends its lease. */
    Set<Holder> holders() {
        return silentMillis.keySet();
    }

    /**
     * Of two processes with one name, the one of the recorded boot counts: while that has a lease, it may not have
     * ended. Next comes the recorded machine, and on one machine the later process.
     */
    static Incarnation preferred(NodeRecord record, Incarnation one, Incarnation other) {
        String recorded = record.incarnation().map(Incarnation::uuid).orElse("");
        return Collections.max(
                List.of(one, other),
                Comparator.comparing((Incarnation candidate) -> isRunningBoot(record, candidate))
                        .thenComparing(candidate -> candidate.uuid().equals(recorded))
                        .thenComparingLong(Incarnation::counter)
                        .thenComparing(Incarnation::toString));
    }

    /** Whether the cluster has recorded this boot, and does not know that it has ended. */
    static boolean isRunningBoot(NodeRecord record, Incarnation candidate) {
        return record.life() != Life.DOWN
                && record.incarnation().filter(candidate::sameBoot).isPresent();
    }
}
