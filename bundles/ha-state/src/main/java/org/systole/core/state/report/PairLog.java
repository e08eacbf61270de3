package org.systole.core.state.report;

import java.util.Collections;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.core.model.Position;

/**
 * What a node publishes about its Raft log, so that two nodes whose logs have diverged agree on the one that continues;
 * see docs/internals/pairs.md.
 *
 * @param id the ID of the log
 * @param claims the logs that this one has continued without on an operator's confirmation, each with this log's last
 *     position at that time, or with {@link Position#NONE} if that was not recorded
 * @param serving see {@link ServiceHistory#serving}
 * @param admission the index of the newest entry that admitted a log of any node
 * @param soleVoter whether the log names its own node as the only voter of two
 * @param aloneSince see {@link ServiceHistory#aloneSince}
 */
public record PairLog(
        String id,
        SortedMap<String, Position> claims,
        boolean serving,
        long admission,
        boolean soleVoter,
        long aloneSince) {
    /** A log that lacks an admission is an earlier copy. The clocks decide only what nothing else does. */
    private static final Comparator<PairLog> PRECEDENCE = Comparator.comparing(PairLog::serving)
            .thenComparingLong(PairLog::admission)
            .thenComparing(PairLog::soleVoter)
            .thenComparingLong(PairLog::aloneSince)
            .thenComparing(PairLog::id);

    public PairLog {
        claims = Collections.unmodifiableSortedMap(new TreeMap<>(claims));
    }

    /** Whether Raft must not merge the two. Two sole voters without a claim are the result of a restored disk. */
    public boolean hasDivergedFrom(PairLog other) {
        return !id.equals(other.id)
                && (claims.containsKey(other.id) || other.claims.containsKey(id) || (soleVoter && other.soleVoter));
    }

    /**
     * Whether this log is set aside. A claim only reveals the divergence, and gives no precedence. Precedence never
     * decreases while a process runs, so two processes cannot both yield, however old their information is.
     */
    public boolean yieldsTo(PairLog other) {
        return hasDivergedFrom(other) && PRECEDENCE.compare(this, other) < 0;
    }

    /** The position up to which the continuing log has this log's acknowledged entries; NONE if that is unknown. */
    public Position forkFrom(PairLog continuing) {
        Position own = claims.get(continuing.id);
        Position other = continuing.claims.get(id);
        if (own == null || other == null) {
            return own != null ? own : other != null ? other : Position.NONE;
        }
        // After this log's own fork, both logs may use the same term for different entries.
        return new Position(other.term(), Math.min(other.index(), own.index()));
    }
}
