package org.systole.core.controller.membership;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.WaitList;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Wait.Kind;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.policy.state.WithoutQuorum;

/**
 * Which nodes this process has seen, and when it started and entered a majority. Every voter records that, because any
 * may become the coordinator.
 */
public final class ViewHistory {
    /** Within this time all nodes have seen a new member, and the parts of a split network have found each other. */
    public static final long VIEWS_APART_MILLIS = 3000;

    private final Knowledge known;
    private final SortedMap<NodeId, Incarnation> seen = new TreeMap<>();

    /** Unlike {@link #seen}, not overwritten by a later incarnation that never joins. */
    private final SortedMap<NodeId, Incarnation> seenAsMember = new TreeMap<>();

    private long startupEnds = -1;
    private boolean inMajority;
    private boolean wasInMajority;

    /** When this node was in a majority again after it had lost it. */
    private long regained = Long.MIN_VALUE;

    /** The same, or when it reached its first majority before it had joined. */
    private long entered = Long.MIN_VALUE;

    /** The last entry that may precede this majority. */
    private long oldUntilIndex;

    private boolean coordinated;

    /** False while a restarted last voter of two has neither seen its peer as a member nor knows that it is down. */
    private boolean peerIsKnown;

    public ViewHistory(Knowledge known) {
        this.known = known;
    }

    /** Runs after each event. */
    public void update() {
        if (startupEnds < 0) {
            startupEnds = known.nowMillis + known.settings.initdead().toMillis();
        }
        seen.putAll(known.view.members());
        known.view.members().forEach((node, incarnation) -> {
            if (known.state.node(node).isLiving(incarnation)) {
                seenAsMember.put(node, incarnation);
            }
        });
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
        if (!peerIsKnown && known.quorate() && known.me().isLiving(known.incarnation)) {
            peerIsKnown = !known.layout().isLastVoterOfPair(known.self())
                    || known.peer().life() == Life.DOWN
                    || (known.seesPeer()
                            && known.peer()
                                    .isLiving(known.view
                                            .members()
                                            .get(known.peer().node())));
        }
    }

    /** The newest incarnation of the node that was in a view. */
    Optional<Incarnation> lastSeen(NodeId node) {
        return Optional.ofNullable(seen.get(node));
    }

    /** Whether the recorded incarnation was in a view while it was a member. */
    boolean wasSeenAsMember(NodeRecord node) {
        return node.incarnation()
                .filter(recorded -> recorded.equals(seenAsMember.get(node.node())))
                .isPresent();
    }

    /** When {@code initdead} ends. */
    public long startupEnds() {
        return startupEnds;
    }

    /** Until when a missing node may still follow. The first pieces of a split network must not fence the others. */
    long mergeEnds() {
        return known.layout().voters().size() > 1 ? viewsAgree(regained) : Long.MIN_VALUE;
    }

    /** Beyond five nodes the pieces look for each other less often. */
    private long viewsAgree(long changedMillis) {
        return changedMillis + known.stretched(VIEWS_APART_MILLIS);
    }

    public void addStartWaits(WaitList waits) {
        // A resource could start beside a prerequisite that is only recorded as running.
        if (known.nowMillis < viewsAgree(entered) && !WithoutQuorum.frozen(known.state.options())) {
            known.state.nodes().values().stream()
                    .filter(this::mayHaveStoppedResources)
                    .forEach(node -> waits.addUntil(
                            viewsAgree(entered),
                            Kind.QUORUM_REPORTS,
                            List.of(node.node()),
                            "starts wait for " + WaitList.NODES + " to report what was stopped without quorum"));
        }
        // If this node failed before it had recorded the peer's fencing, its log still shows the peer as idle.
        if (!peerIsKnown && known.layout().isLastVoterOfPair(known.self()) && known.state.fencingEnabled()) {
            NodeId peer = known.peer().node();
            String reason = "starts wait until " + peer + " has joined or is down, because it may have continued alone";
            waits.add(Kind.PEER_UNKNOWN, peer, reason, WaitList.START_OR_CONFIRM);
        }
    }

    /** The report of such a node discards its records, which ends the wait for it. */
    private boolean mayHaveStoppedResources(NodeRecord node) {
        return node.online()
                && !node.node().equals(known.self())
                && node.resources().values().stream()
                        .anyMatch(record -> record.runs() && record.last().index() <= oldUntilIndex);
    }
}
