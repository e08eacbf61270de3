package org.systole.core.state.machine;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.model.Incarnation;
import org.systole.core.state.ClusterLayout;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DuplicateMachines;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.StateCause;
import org.systole.core.state.operation.ResourceRecord;

/** The rules of who becomes a member, in which life, and what that voids. */
public class Membership {
    protected Membership() {}

    /** The state with the node as a member in that life; empty if it cannot be one. */
    Optional<ClusterState> joined(ClusterState state, Entry.Joined entry) {
        if (!refusal(state, entry).isEmpty()) {
            return Optional.empty();
        }
        NodeRecord before = state.node(entry.node());
        if (before.incarnation().equals(Optional.of(entry.incarnation())) && mayReturn(state, entry.node())) {
            return Optional.of(state.withNode(before.withLife(Life.ONLINE, "")));
        }
        boolean sameBoot =
                before.incarnation().map(entry.incarnation()::sameBoot).orElse(false);
        boolean doubted = before.life() == Life.UNCLEAN && !mayReturn(state, entry.node());
        Life as = sameBoot && doubted ? Life.UNCLEAN : Life.ONLINE;
        NodeRecord after = before.joined(entry.incarnation(), as, !sameBoot);
        after = after.withResources(sameBoot ? perhapsStillActive(state, before) : perhapsBrought(before));
        after = UnpublishedJoins.joined(state, after.withAttribute(NodeRecord.SHUTDOWN, Optional.empty()), sameBoot);
        ClusterState next = withoutExecutor(state.withNode(after), entry.node(), entry.at());
        if (!sameBoot || !before.announcedNewIncarnation()) {
            next = awaitingPeer(next, before);
        }
        boolean attemptGoesOn = sameBoot && !state.beingSwitchedOff(entry.node());
        return Optional.of(attemptGoesOn ? next : withoutTarget(next, entry.node(), entry.at()));
    }

    protected boolean mayReturn(ClusterState state, NodeId node) {
        return Return.isOpen(state, node);
    }

    /**
     * When the last voter of a pair starts, its peer must join or be fenced before any resource starts. The peer may be
     * active although this log has it down: on an operator's confirmation, or because this log is from a backup.
     */
    protected ClusterState awaitingPeer(ClusterState state, NodeRecord beforeStart) {
        ClusterLayout layout = state.layout();
        if (!layout.isLastVoterOfPair(beforeStart.node()) || !state.fencingEnabled()) {
            return state;
        }
        NodeRecord peer = layout.peerOf(beforeStart.node());
        if (state.roll().witnesses().contains(peer.node()) && state.level() >= LogLevel.UNAWAITED_WITNESSES) {
            return state;
        }
        return peer.life() == Life.DOWN
                ? state.withNode(peer.withLife(Life.UNSEEN, causeOfWait(beforeStart, peer).text))
                : state;
    }

    protected StateCause causeOfWait(NodeRecord beforeStart, NodeRecord peer) {
        if (beforeStart.cause() != StateCause.DRAINED) {
            return StateCause.OTHER;
        }
        return peer.drained() ? StateCause.DRAINED : StateCause.PEER_RESTARTED;
    }

    /**
     * A new life in the same boot proves nothing stopped: what may have been active is unknown until a probe, also
     * where no agent is left to probe with. {@link LastingFailures} stay. The rest is as if never heard of.
     */
    static TreeMap<ResourceId, ResourceRecord> perhapsStillActive(ClusterState state, NodeRecord before) {
        if (before.isDownAndIdle()) {
            return perhapsBrought(before);
        }
        TreeMap<ResourceId, ResourceRecord> unknown =
                before.life() == Life.DOWN ? perhapsBrought(before) : new TreeMap<>();
        before.resources().forEach((id, record) -> {
            if (state.level() >= LogLevel.LASTING_FAILURES && LastingFailures.exist(state, before, id)) {
                unknown.put(id, LastingFailures.kept(record));
            } else {
                MovesByHand.forgotten(state, before, id, false)
                        .or(() -> Optional.of(record.doubted()).filter(_ -> !record.certainlyInactive()))
                        .ifPresent(kept -> unknown.put(id, kept));
            }
        });
        return unknown;
    }

    /**
     * A new boot proves that what ran before has ended, but not that a live migration has not delivered into it: the
     * machine may have been up again long before its new life was heard of.
     */
    private static TreeMap<ResourceId, ResourceRecord> perhapsBrought(NodeRecord before) {
        TreeMap<ResourceId, ResourceRecord> brought =
                before.life() == Life.DOWN ? ShutdownLocks.back(before) : new TreeMap<>();
        before.resources().forEach((id, record) -> {
            if (record.known().brought()) {
                brought.put(id, record.stray());
            }
        });
        return brought;
    }

    /** Why the node cannot become a member in that life; empty if it can. */
    String refusal(ClusterState state, Entry.Joined entry) {
        NodeRecord node = state.nodes().get(entry.node());
        if (node == null) {
            return entry.node() + " is not a node of this cluster; nodes are "
                    + state.nodes().keySet();
        }
        Optional<String> duplicate = refusalOfDuplicate(state, entry);
        if (duplicate.isPresent()) {
            return duplicate.get();
        }
        if (state.level() >= LogLevel.NO_JOIN_DURING_OFF && state.hasPendingSwitchOff(entry.node())) {
            return entry.node() + " is being switched off";
        }
        if (node.incarnation().isEmpty()) {
            return "";
        }
        Incarnation known = node.incarnation().get();
        Incarnation now = entry.incarnation();
        if (!known.uuid().equals(now.uuid()) && !node.isDownAndIdle()) {
            return "another machine uses the name " + entry.node() + ", and the one known by that name is "
                    + node.life();
        }
        if (now.boot().equals(node.barredBoot())) {
            return entry.node() + " was declared down during its current boot; reboot the machine before it can join";
        }
        boolean older = known.uuid().equals(now.uuid()) && now.counter() <= known.counter();
        if (older && !(known.equals(now) && mayReturn(state, entry.node()))) {
            return entry.node() + " is already known in incarnation " + known.counter() + "; incarnation "
                    + now.counter() + " is obsolete";
        }
        return "";
    }

    protected Optional<String> refusalOfDuplicate(ClusterState state, Entry.Joined entry) {
        return DuplicateMachines.refusal(
                state, entry.node(), entry.incarnation().uuid());
    }

    /** Drops the attempts that the node was carrying out in another life: nobody will say what came of them. */
    static ClusterState withoutExecutor(ClusterState state, NodeId node, long at) {
        ClusterState next = state;
        for (Fencing attempt : List.copyOf(state.fencings().values())) {
            if (attempt.executor().equals(node) && !state.node(node).isLiving(attempt.executorLife())) {
                next = ended(
                        next, attempt.ended(Fencing.Outcome.UNKNOWN, InterruptedUnfencings.executorGone(node), at));
            }
        }
        return next;
    }

    private static ClusterState withoutTarget(ClusterState state, NodeId node, long at) {
        Fencing attempt = state.fencings().get(node);
        return attempt == null
                ? state
                : ended(state, attempt.ended(Fencing.Outcome.OVERTAKEN, "the node booted meanwhile", at));
    }

    /** The state with this attempt moved to the history. */
    static ClusterState ended(ClusterState state, Fencing attempt) {
        return state.withFencing(state.fencing().ended(attempt));
    }
}
