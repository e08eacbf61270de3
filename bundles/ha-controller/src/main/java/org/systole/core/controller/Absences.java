package org.systole.core.controller;

import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.Return;

/** Members that are not in view and yet not given up, and those that were given up and are back in time. */
final class Absences {
    /** How long a node may take from the end of one life to the beginning of the next. */
    private static final Duration BETWEEN_LIVES = Duration.ofSeconds(15);

    private final Knowledge known;
    private final SortedMap<NodeId, Long> since = new TreeMap<>();

    Absences(Knowledge known) {
        this.known = known;
    }

    /** Who is away counts from now on. */
    void look() {
        known.state.nodes().keySet().forEach(node -> {
            if (isPresent(node)) {
                since.remove(node);
            } else {
                since.putIfAbsent(node, known.nowMillis);
            }
        });
    }

    /** Only the coordinator observes absences, so those of an earlier term may have ended unnoticed. */
    void reset() {
        since.clear();
    }

    private boolean isPresent(NodeId node) {
        return known.view.members().containsKey(node);
    }

    /**
     * In maintenance the record of a member that is away is kept as it is: nothing it may run starts elsewhere, and a
     * new process in the same boot takes over what runs. It is given up when the maintenance ends.
     */
    boolean isWaitedFor(NodeRecord record) {
        boolean mayRunResources = record.life() == Life.ONLINE || record.life() == Life.UNSEEN;
        return mayRunResources && known.inMaintenance() && !isPresent(record.node());
    }

    /** Whether it said that it leaves only to begin a new life, and has not taken too long yet. */
    boolean isBetweenLives(NodeRecord record) {
        boolean said = record.announcedNewIncarnation();
        long away = known.nowMillis - since.getOrDefault(record.node(), known.nowMillis);
        return record.life() == Life.ONLINE && said && !isPresent(record.node()) && away < BETWEEN_LIVES.toMillis();
    }

    /** Whether it was given up for its absence, and is here again before any fencing can have had an effect. */
    boolean isBack(NodeId node) {
        Incarnation now = known.view.members().get(node);
        boolean same = now != null
                && known.state
                        .node(node)
                        .incarnation()
                        .filter(life -> life.uuid().equals(now.uuid()) && life.counter() <= now.counter())
                        .isPresent();
        return same && Return.isOpen(known.state, node);
    }
}
