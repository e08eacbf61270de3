package org.systole.core.controller.fencing;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Event.Submission;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.TakeoverStep;
import org.systole.core.state.Entry;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.TwoNodeVote;
import org.systole.core.transition.Walk;

/**
 * One attempt to continue without the peer, valid in one view: wait, switch the peer off, become the only voter. The
 * coordinator then records the confirmation as the peer's fencing, and switches the peer on again.
 */
public final class Takeover {
    /** For an election that is due, and for a peer that has announced a new incarnation. */
    static final long GRACE_MILLIS = 15_000;

    /** A device that responds again suggests a repaired network, so the nodes get time to find each other. */
    static final long MERGE_MILLIS = 5000;

    /** Two nodes whose link was repaired during a pause find each other within this time. */
    private static final long RESUME_MILLIS = 2000;

    private final Knowledge known;
    private final Supplier<TakeoverFencing> fencing;
    private final RebootCompletion reboots;
    private final long view;

    /** The switch may be rebooting. If it returns late in the delay, the nodes still need time to find each other. */
    private final boolean checksFirst;

    private final long began;

    /** When the first step is due. */
    private final long turn;

    private long notBefore;
    private int failures;
    private String lastFailure = "";
    private boolean checked;
    private boolean busy;
    private boolean cancelled;

    public Takeover(Knowledge known, Supplier<TakeoverFencing> fencing, RebootCompletion reboots) {
        this.reboots = reboots;
        this.known = known;
        this.fencing = fencing;
        this.view = known.view.number();
        this.checksFirst = !known.serviceNetworkUp;
        this.began = known.nowMillis;
        this.turn =
                began + delay().toMillis() + (expectsQuorum() ? GRACE_MILLIS : 0) - (checksFirst ? MERGE_MILLIS : 0);
        this.notBefore = turn;
    }

    public static TakeoverStep becomeSoleVoter(Knowledge known, boolean giveUpPeerLog) {
        Entry.Voters entry =
                new Entry.Voters(known.leadership.term(), new TreeSet<>(List.of(known.self())), known.at());
        return new TakeoverStep.BecomeSoleVoter(entry, known.view.number(), giveUpPeerLog);
    }

    /** A plan fences nobody while no resource is managed, but the peer is off until its fencing is complete. */
    public static void complete(Knowledge known, SortedMap<NodeId, Walk.Fence> due) {
        if (known.layout().hasTakenOver(known.self())
                && known.state.fencingEnabled()
                && !known.inMaintenance()
                && known.peer().life() == Life.UNCLEAN) {
            due.putIfAbsent(
                    known.peer().node(), new Walk.Fence(known.state.options().fencingAction(), ""));
        }
    }

    /** How long this node lets its peer fence first. */
    private Duration delay() {
        return fencing.get().delays().of(known.me(), known.serviceNetworkUp);
    }

    private boolean expectsQuorum() {
        NodeRecord peer = known.peer();
        return peer.announcedNewIncarnation()
                || known.inMajority()
                || peer.life() == Life.DOWN
                || TwoNodeVote.isReleased(peer);
    }

    public boolean isCurrent() {
        return view == known.view.number();
    }

    /** Whether the pause that has just ended lay within the first wait, so that it has made no step late. */
    public boolean isOnTimeAfterPause(long millis) {
        return began <= known.nowMillis - millis && known.nowMillis + RESUME_MILLIS <= turn;
    }

    public void cancel() {
        cancelled = true;
        if (busy) {
            known.execute(new TakeoverStep.Cancel(), result -> {});
        }
    }

    /** What the devices reported when the latest step failed. */
    public Optional<String> failure() {
        return Optional.of(lastFailure).filter(text -> failures > 0);
    }

    public void decide() {
        if (busy || known.nowMillis < notBefore) {
            return;
        }
        List<FencingOrder> orders = fencing.get().orders(known.self(), known.incarnation, known.at());
        FencingOrder order = orders.get(failures % orders.size());
        boolean retries = failures >= orders.size();
        if ((retries || checksFirst) && !checked) {
            // Both nodes may be retrying. The delay counts from when the device responds, or they would race.
            execute(new TakeoverStep.CheckDevices(order), orders.size(), () -> {
                checked = true;
                notBefore = known.nowMillis + MERGE_MILLIS + (retries ? delay().toMillis() : 0);
            });
            return;
        }
        known.warn("SY-1142 " + order.target() + " is unreachable; switching it off with " + order.device()
                + " in order to continue alone");
        long started = known.nowMillis;
        reboots.takeoverStarted(order);
        execute(new TakeoverStep.PowerOff(order), orders.size(), () -> {
            warnIfSlow(order, Duration.ofMillis(known.nowMillis - started));
            reboots.peerSwitchedOff(order);
            execute(becomeSoleVoter(known, false), 1, () -> {
                notBefore = Long.MAX_VALUE;
                known.info("SY-1143 " + order.target() + " is off; this node is now the only voter");
            });
        });
    }

    /** SBD and kdump stop their target long before they confirm. */
    private void warnIfSlow(FencingOrder order, Duration took) {
        boolean confirmsLate = !known.peer().mailboxes().isEmpty()
                || !known.peer().watchedBySbd().isEmpty()
                || fencing.get().waitsForDump(order);
        TakeoverDelay delays = fencing.get().delays();
        if (!confirmsLate && took.plus(delays.deadtime()).compareTo(delays.headStart()) >= 0) {
            known.warn("SY-1146 " + order.device() + " needed " + took.toSeconds() + " s to switch " + order.target()
                    + " off, but the head start is only " + delays.headStart().toSeconds()
                    + " s including deadtime, so both nodes could lose power if their link breaks. Run:"
                    + " systole property set priority-fencing-delay="
                    + delays.deadtime().plus(took.multipliedBy(2)).toSeconds() + "s");
        }
    }

    private void execute(TakeoverStep step, int levels, Runnable onSuccess) {
        busy = true;
        known.execute(step, result -> {
            if (cancelled) {
                return;
            }
            busy = false;
            if (result.how() == How.ACCEPTED) {
                onSuccess.run();
            } else {
                failed(result, levels);
            }
        });
    }

    private void failed(Submission result, int levels) {
        if (!result.text().equals(lastFailure)) {
            known.warn("SY-1144 cannot take over from " + known.peer().node() + ": " + result.text() + "; retrying");
        }
        lastFailure = result.text();
        checked = false;
        failures++;
        if (failures % levels == 0) {
            reboots.takeoverFailed();
            notBefore = known.nowMillis + known.settings.fencingRetry().toMillis();
        }
    }
}
