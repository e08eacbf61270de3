package org.systole.core.controller;

import org.systole.core.state.NodeRecord;
import org.systole.policy.state.WithoutQuorum;

/**
 * The first seconds of a majority that has just formed. The nodes learn of it at different times, so one that is
 * missing may follow, and one that has stopped resources without quorum may not have reported that yet.
 */
final class QuorumReturn {
    /** Within this time all nodes have seen a new member, and the parts of a split network have found each other. */
    static final long VIEWS_APART_MILLIS = 3000;

    private final Knowledge known;
    private boolean inMajority;
    private boolean wasInMajority;
    /** When this node was in a majority again after it had lost it. */
    private long regained = Long.MIN_VALUE;
    /** The same, or when it reached its first majority before it had joined. */
    private long entered = Long.MIN_VALUE;
    /** The last entry that may precede this majority. */
    private long oldUntilIndex;

    private boolean coordinated;
    private boolean holdsStarts;

    QuorumReturn(Knowledge known) {
        this.known = known;
    }

    /** Runs after each event. Returns whether starts have just been released. */
    boolean update() {
        boolean enters = known.inMajority() && !inMajority;
        if (enters && wasInMajority) {
            regained = known.nowMillis;
        }
        if (enters && (wasInMajority || !known.me().isLiving(known.incarnation))) {
            entered = known.nowMillis;
        }
        if (enters || !coordinated) {
            oldUntilIndex = known.position.index();
        }
        coordinated = known.coordinating();
        inMajority = known.inMajority();
        wasInMajority |= inMajority;
        boolean held = holdsStarts;
        holdsStarts = isRecent(entered)
                && !WithoutQuorum.frozen(known.state.options())
                && known.state.nodes().values().stream().anyMatch(this::mayHaveStoppedResources);
        return held && !holdsStarts;
    }

    /** Whether a missing node may still come back. The first pieces of a split network must not fence the others. */
    boolean othersMayFollow() {
        return known.layout().voters().size() > 1 && isRecent(regained);
    }

    /** Whether a resource could start beside a prerequisite that is only recorded as running. */
    boolean holdsStarts() {
        return holdsStarts;
    }

    /** Beyond five nodes the pieces look for each other less often. */
    private boolean isRecent(long millis) {
        return known.nowMillis < millis + known.stretched(VIEWS_APART_MILLIS);
    }

    /** The report of such a node discards its records, which ends the wait for it. */
    private boolean mayHaveStoppedResources(NodeRecord node) {
        return node.online()
                && !node.node().equals(known.self())
                && node.resources().values().stream()
                        .anyMatch(record -> record.runs() && record.last().index() <= oldUntilIndex);
    }
}
