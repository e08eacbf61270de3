package org.systole.core.controller.membership;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.WaitList;
import org.systole.core.controller.fencing.CleanRestarts;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Wait.Action;
import org.systole.core.model.Wait.Kind;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.StateCause;
import org.systole.core.state.machine.Return;

/** Compares the recorded members with the view, and proposes that nodes join or are declared lost. */
public final class MembershipDecisions {
    /** How long a node may take from the end of one incarnation to the beginning of the next. */
    private static final long NEW_INCARNATION_MILLIS = 15_000;

    private static final String NOT_YET = "the loss of " + WaitList.NODES + " is not declared yet: ";

    private final Knowledge known;
    private final WaitList waits;
    private final ViewHistory views;
    private final WorkerRegistration workers;
    private final SortedMap<NodeId, Long> absentSince = new TreeMap<>();

    /** When each worker was last in the view in a boot that waited for its fencing. */
    private final SortedMap<NodeId, Long> unprovenAt = new TreeMap<>();

    public MembershipDecisions(Knowledge known, WaitList waits, ViewHistory views, WorkerRegistration workers) {
        this.known = known;
        this.waits = waits;
        this.views = views;
        this.workers = workers;
    }

    /** Decides on a node in the view. {@code isRefused} is asked only about one that could join otherwise. */
    public void present(NodeRecord record, Incarnation incarnation, BooleanSupplier isRefused) {
        NodeId node = record.node();
        absentSince.remove(node);
        boolean mayBeCopy = UnprovenReboots.mayBeCopy(known.state, record, incarnation);
        if (mayBeCopy) {
            unprovenAt.put(node, known.nowMillis);
        }
        if (mayBeSwitchedOff(record) || admit(record, incarnation, isRefused)) {
            return;
        }
        if (Return.isOpen(known.state, node, incarnation)) {
            propose(node, new Entry.Joined(known.leadership.term(), node, incarnation, known.at()));
        } else if (record.online() && record.isAnotherMachine(incarnation)) {
            declareLost(record, "is absent, and another machine has started under its name", false);
        } else if (record.online() && mayBeCopy) {
            postpone(node, Kind.WORKER_CONNECTING, workers.reconnectUntil(), "workers may still connect");
            if (!waits.postpones(Action.LOSS, node)) {
                declareLost(record, Return.ABSENT, false); // so that the recorded boot can still return
            }
        }
    }

    /** A fencing also hits the boot that has waited for it, and the voters need a moment to end its lease. */
    private boolean mayBeSwitchedOff(NodeRecord record) {
        Long waited = unprovenAt.get(record.node());
        return waited != null && record.fenced() && known.nowMillis < waited + ViewHistory.VIEWS_APART_MILLIS;
    }

    /** Proposes that a new incarnation joins if it may, and returns whether it may. */
    public boolean admit(NodeRecord record, Incarnation incarnation, BooleanSupplier isRefused) {
        boolean admitted = mayJoin(record, incarnation) && !isRefused.getAsBoolean();
        if (admitted) {
            propose(record.node(), new Entry.Joined(known.leadership.term(), record.node(), incarnation, known.at()));
        }
        return admitted;
    }

    /** Declares a node that is not in the view lost, unless that waits. */
    public void absent(NodeRecord record) {
        long since = absentSince.computeIfAbsent(record.node(), node -> known.nowMillis);
        long workerDue = workers.awaitedUntil(record);
        if (record.online() || record.life() == Life.UNSEEN) {
            addWaits(record, since, workerDue);
            if (!waits.postpones(Action.LOSS, record.node())) {
                String unseen = "was not seen within the startup timeout of "
                        + known.settings.initdead().toSeconds() + " s"
                        + (record.cause() == StateCause.PEER_RESTARTED ? CleanRestarts.REASON_SUFFIX : "");
                declareLost(record, record.online() ? Return.ABSENT : unseen, false);
            }
        }
    }

    private void addWaits(NodeRecord record, long since, long workerDue) {
        NodeId node = record.node();
        if (!hasJoinedAndLeft(record)) {
            postpone(node, Kind.STARTUP, views.startupEnds(), "the startup timeout (initdead) is not over");
        }
        if (record.online() && !wasInView(record)) { // it joined under another leader
            postpone(node, Kind.VIEWS_DIFFER, since + ViewHistory.VIEWS_APART_MILLIS, "the coordinator is new");
        }
        postpone(node, Kind.VIEWS_DIFFER, views.mergeEnds(), "quorum has just returned, and more nodes may follow");
        if (record.online() && record.announcedNewIncarnation()) {
            postpone(node, Kind.NEW_INCARNATION, since + NEW_INCARNATION_MILLIS, "it has left in order to rejoin");
        }
        if (workerDue == Long.MAX_VALUE) {
            String reason = NOT_YET + "without startup fencing, a worker must report what it runs";
            waits.add(Kind.WORKER_CONNECTING, node, reason, WaitList.START_OR_CONFIRM);
        } else {
            postpone(node, Kind.WORKER_CONNECTING, workerDue, "workers may still connect");
        }
        // The record stays as it is, so a new process in the same boot takes over what runs.
        if (known.inMaintenance()) {
            String reason =
                    node + " is absent. During maintenance it is not fenced, and resources that it may run are not"
                            + " started elsewhere; it will be declared lost when maintenance ends: systole maintenance off";
            waits.add(Kind.MAINTENANCE, node, reason, "");
        }
    }

    private void postpone(NodeId node, Kind kind, long endMillis, String why) {
        waits.addUntil(endMillis, kind, List.of(node), NOT_YET + why);
    }

    public void declareLost(NodeRecord record, String why, boolean running) {
        propose(
                record.node(),
                new Entry.Lost(known.leadership.term(), record.node(), record.incarnation(), why, known.at(), running));
    }

    /** Proposes one change of a node at a time. */
    public void propose(NodeId node, Entry entry) {
        known.submitOnce(this, node, entry, answer -> {
            if (answer.how() == Event.Submission.How.REFUSED && !known.state.hasPendingSwitchOff(node)) {
                known.warn("SY-1121 " + node + " cannot be added or removed: " + answer.text());
            }
        });
    }

    /** Whether a change of the node has been proposed, and has no answer yet. */
    public boolean isProposed(NodeId node) {
        return known.isUnanswered(this, node);
    }

    /**
     * Whether an unclean node is about to be admitted: it is back before any fencing can have had an effect, or its
     * machine has rebooted, so that an order would hit the new boot.
     */
    public boolean isRejoining(NodeRecord record) {
        Incarnation present = known.view.members().get(record.node());
        if (present == null || record.incarnation().isEmpty()) {
            return false;
        }
        boolean needsNoFencing = Return.isOpen(known.state, record.node())
                || !record.incarnation().get().boot().equals(present.boot());
        return Return.isOpen(known.state, record.node(), present) || (needsNoFencing && mayJoin(record, present));
    }

    private boolean mayJoin(NodeRecord record, Incarnation incarnation) {
        return isJoinable(record, incarnation) && !UnprovenReboots.mayBeCopy(known.state, record, incarnation);
    }

    /** Views change often during a cold start: a node that was in one before it could join has not failed. */
    private boolean hasJoinedAndLeft(NodeRecord record) {
        Optional<Incarnation> last = views.lastSeen(record.node());
        return last.isPresent()
                && record.incarnation().isPresent()
                && (!isJoinable(record, last.get()) || views.wasSeenAsMember(record));
    }

    /** Whether the recorded incarnation or a later one was in a view, so that the node is really gone. */
    private boolean wasInView(NodeRecord record) {
        return record.incarnation().stream()
                .allMatch(recorded -> views.lastSeen(record.node())
                        .filter(last -> isAtLeast(last, recorded))
                        .isPresent());
    }

    /** A view may be older than the record, and a boot that was declared dead never joins again. */
    private static boolean isJoinable(NodeRecord record, Incarnation incarnation) {
        boolean older = record.incarnation()
                .filter(recorded -> isAtLeast(recorded, incarnation))
                .isPresent();
        return !older && !record.keepsOut(incarnation);
    }

    private static boolean isAtLeast(Incarnation one, Incarnation other) {
        return one.uuid().equals(other.uuid()) && one.counter() >= other.counter();
    }

    public List<String> problems() {
        return known.state.nodes().values().stream()
                .flatMap(record -> whyKeptOut(record).stream())
                .toList();
    }

    private Optional<String> whyKeptOut(NodeRecord record) {
        if (UnprovenReboots.isWaiting(known.state, known.view, record)) {
            return Optional.of(record.node() + " joins only after it has been fenced: it was running resources, and"
                    + " its reboot cannot be told from a copy of its machine. If it has rebooted, you can run:"
                    + " systole fence confirm " + record.node() + " --is-off");
        }
        return Optional.ofNullable(known.view.members().get(record.node()))
                .filter(present -> present.boot().equals(record.barredBoot()))
                .map(_ -> record.node() + " still runs although it was fenced or confirmed to be down, and so may"
                        + " its resources. It joins only after a reboot of its machine.");
    }
}
