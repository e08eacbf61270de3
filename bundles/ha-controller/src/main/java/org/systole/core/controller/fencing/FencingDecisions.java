package org.systole.core.controller.fencing;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.WaitList;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.fencing.config.FencingRound;
import org.systole.core.fencing.config.FencingRound.Try;
import org.systole.core.fencing.config.FencingTopology.Level;
import org.systole.core.fencing.config.FencingTopology.Levels;
import org.systole.core.model.Wait;
import org.systole.core.state.Demand;
import org.systole.core.state.DuplicateMachines;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingEffect;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.InterruptedUnfencings;
import org.systole.core.transition.Walk;

/**
 * Which devices fence a node next, driven by which node. Attempts go through the levels and then through the nodes that
 * can drive them, with a growing pause after each round of levels, and never end for good: when a power switch comes
 * back, the node is fenced within one pause.
 */
public final class FencingDecisions {
    private static final long FIRST_PAUSE_MILLIS = 500;
    private static final String REBOOT = "reboot";

    private final Knowledge known;
    private final WorkerUnfencing workerUnfencing;
    private final AbandonedFencings abandoned;
    private final InterruptedReboots interrupted;
    private final SortedMap<NodeId, Long> notBefore = new TreeMap<>();
    private final SortedMap<NodeId, Integer> tried = new TreeMap<>();
    private final SortedMap<NodeId, Integer> failedRounds = new TreeMap<>();

    public FencingDecisions(Knowledge known) {
        this.known = known;
        this.workerUnfencing = new WorkerUnfencing(known);
        this.abandoned = new AbandonedFencings(known);
        this.interrupted = new InterruptedReboots(known);
    }

    /** What goes wrong without making a resource wait. */
    public List<String> problems() {
        Stream<String> stillOn = known.state.fencing().demands().keySet().stream()
                .filter(target -> isToBeSwitchedOff(target) && vain(target) > 0)
                .map(target -> target
                        + " is down, but could not be switched off as requested. No resource waits for that. To end"
                        + " the attempts, switch it off and run: systole fence confirm " + target);
        return Stream.concat(stillOn, workerUnfencing.problems().stream()).toList();
    }

    /** The targets of the fencings that are being repeated, each with how often all possible attempts have failed. */
    public SortedMap<NodeId, Integer> failedRounds() {
        return Collections.unmodifiableSortedMap(failedRounds);
    }

    private boolean isToBeSwitchedOff(NodeId target) {
        return known.state.fencingEnabled() && known.state.beingSwitchedOff(target);
    }

    /** Whether a device may be about to switch off this node, which is down, or has just done so. It must not join. */
    public boolean isSwitchingOff(NodeId node) {
        Life life = known.state.node(node).life();
        if (known.state.fencings().containsKey(node)) {
            return known.state.hasPendingSwitchOff(node);
        }
        boolean isProposed = known.state.beingSwitchedOff(node) && known.isUnanswered(this, node);
        if (isProposed || (life == Life.DOWN && mayBeInViewAlthoughOff(node))) {
            return true;
        }
        // When the last voter of two starts, its peer counts as unseen, which ends the request.
        return (known.state.beingSwitchedOff(node) || life == Life.UNSEEN)
                && known.state.fencingHistory().stream()
                        .anyMatch(attempt -> attempt.target().equals(node) && mayStillSwitchOff(attempt));
    }

    /** A node that was waiting to join when it lost power stays in the view until its silence is noticed. */
    private boolean mayBeInViewAlthoughOff(NodeId node) {
        long noticedMillis = 2 * known.me().deadtime().toMillis() + 1000;
        return known.state.fencingHistory().stream()
                .filter(attempt -> attempt.target().equals(node))
                .reduce((earlier, later) -> later)
                .filter(last -> last.outcome() == Fencing.Outcome.CONFIRMED
                        && last.how().equals(FencingOrder.OFF)
                        && last.order().effect() == FencingEffect.POWER_CUT
                        && known.fencingAges.millisSince(last) <= noticedMillis)
                .isPresent();
    }

    /** A device carries out a command that it has accepted, even if the executor has left since. */
    private boolean mayStillSwitchOff(Fencing attempt) {
        return attempt.how().equals(FencingOrder.OFF)
                && attempt.said().equals(InterruptedUnfencings.executorGone(attempt.executor()))
                && known.fencingAges.millisSince(attempt) < attempt.order().timeoutMillis();
    }

    /** @param cuts nodes whose power is to be cut now */
    public void decide(SortedMap<NodeId, Walk.Fence> cuts, WaitList waits) {
        abandoned.decide(waits);
        workerUnfencing.decide();
        interrupted.decide();
        SortedMap<NodeId, Walk.Fence> due = new TreeMap<>(cuts);
        known.state.fencing().demands().values().stream()
                .filter(d -> !d.cuts() || isToBeSwitchedOff(d.target()))
                .forEach(d -> due.putIfAbsent(d.target(), new Walk.Fence(d.how(), d.reason())));
        tried.keySet().retainAll(due.keySet());
        failedRounds.keySet().removeIf(target -> vain(target) == 0);
        due.forEach((target, fence) -> {
            if (!known.state.fencings().containsKey(target) && !waits.postpones(Wait.Action.FENCING, target)) {
                decide(target, fence, waits);
            }
        });
    }

    private void decide(NodeId target, Walk.Fence fence, WaitList waits) {
        Kind kind = fence.how().equals(FencingOrder.ON) ? Kind.ON : Kind.OFF;
        Optional<String> ambiguous = DuplicateMachines.fencingObstacle(known.state, target);
        if (kind == Kind.OFF && ambiguous.isPresent()) {
            waits.add(Wait.Kind.NO_ATTEMPT, target, ambiguous.get(), "");
            return;
        }
        Levels levels = kind == Kind.ON
                ? levels(target, kind)
                : attempts().irreversible(target, levels(target, kind), known.fencingAges);
        FencingRound round = attempts().round(target, levels, kind, action(target, fence));
        if (round.tries().isEmpty()) {
            waits.add(Wait.Kind.NO_ATTEMPT, target, attempts().whyNoAttempt(target, levels, kind), "");
            return;
        }
        if (kind == Kind.ON && isGivenUp(target, round)) {
            waits.add(
                    Wait.Kind.NO_ATTEMPT,
                    target,
                    target + " could not be unfenced by its devices; to retry, run: systole fence on " + target,
                    "");
            return;
        }
        pauseAfterARound(target, round);
        String pause = "all fencing levels of " + target + " have failed, and are tried again after a pause";
        waits.addUntil(notBefore.getOrDefault(target, Long.MIN_VALUE), Wait.Kind.RETRY, List.of(target), pause);
        Optional<Try> next = next(target, round);
        if (next.isEmpty() && kind == Kind.OFF) {
            waits.add(Wait.Kind.DEVICE_BUSY, target, whyWaiting(target, round), "");
        }
        if (!waits.postpones(Wait.Action.FENCING, target)) {
            next.ifPresent(attempt -> propose(target, fence, attempt));
        }
    }

    private FencingAttempts attempts() {
        return new FencingAttempts(known.fencingMethods(), known.view, known.self());
    }

    private String whyWaiting(NodeId target, FencingRound round) {
        String busy = round.tries().stream()
                .flatMap(this::busyDevices)
                .map(Device::id)
                .distinct()
                .collect(Collectors.joining(", "));
        return target + " is waiting to be fenced: other nodes are using " + busy + ", up to pcmk_action_limit";
    }

    /** What the cluster wants a node switched on by is asked of all those devices; all else goes by the topology. */
    private Levels levels(NodeId target, Kind kind) {
        if (known.state.fencing().demand(target).filter(Demand::finishesReboot).isPresent()) {
            List<Device> devices = interrupted.devices(known.state.node(target));
            return new Levels(devices.isEmpty() ? List.of() : List.of(new Level(devices)), List.of());
        }
        NodeRecord node = known.state.node(target);
        List<Device> lacking =
                kind == Kind.ON && isAutomatic(node) ? known.fencingMethods().dueUnfencing(node) : List.of();
        if (!lacking.isEmpty()) {
            return new Levels(List.of(new Level(lacking)), List.of());
        }
        Levels all = known.fencingMethods().levels(target);
        return kind == Kind.ON && !node.online()
                ? new Levels(all.levels().stream().map(this::withoutOnTarget).toList(), all.unusable())
                : all;
    }

    /** The cluster makes no request beside that of an operator, so it continues one whose whole round has failed. */
    private boolean isAutomatic(NodeRecord node) {
        Levels all = known.fencingMethods().levels(node.node());
        return known.state
                        .fencing()
                        .demand(node.node())
                        .filter(Demand::byCluster)
                        .isPresent()
                || (needsUnfencing(node)
                        && vain(node.node())
                                >= attempts()
                                        .round(node.node(), all, Kind.ON, FencingOrder.ON)
                                        .tries()
                                        .size());
    }

    private boolean needsUnfencing(NodeRecord node) {
        return node.online()
                && !known.fencingMethods().dueUnfencing(node).isEmpty()
                && !Unfencing.mayStillUseStorage(known.state, node);
    }

    /** A node that is off cannot unfence itself. It gets power first, and is unfenced when it has joined. */
    private Level withoutOnTarget(Level level) {
        List<Device> others = level.devices().stream()
                .filter(device -> !WorkerUnfencing.isOnTarget(known.state, device))
                .toList();
        return others.isEmpty() ? level : new Level(others);
    }

    /** A pause only when all levels were tried: the next level has its turn at once. */
    private void pauseAfterARound(NodeId target, FencingRound round) {
        int vain = vain(target);
        if (vain > tried.getOrDefault(target, 0) && round.after(vain).first()) {
            long pause = Math.min(
                    known.settings.fencingRetry().toMillis(),
                    FIRST_PAUSE_MILLIS << Math.min(10, Math.max(0, round.rounds(vain) - 1)));
            notBefore.put(target, known.nowMillis + pause);
        }
        tried.put(target, vain);
        if (vain >= round.tries().size()) {
            failedRounds.put(target, vain / round.tries().size());
        }
    }

    /** What an operator asked for is tried once all round; what the cluster needs is tried for ever. */
    private boolean isGivenUp(NodeId target, FencingRound round) {
        return vain(target) >= round.tries().size()
                && !needsUnfencing(known.state.node(target))
                && !hasLostExecutor(target)
                && known.state
                        .fencing()
                        .demand(target)
                        .filter(Demand::byCluster)
                        .isEmpty();
    }

    /** Such an attempt says nothing about the devices. */
    private boolean hasLostExecutor(NodeId target) {
        return known.state.fencingHistory().reversed().stream()
                .filter(attempt -> attempt.target().equals(target))
                .limit(1)
                .anyMatch(last -> last.said().equals(InterruptedUnfencings.executorGone(last.executor())));
    }

    private int vain(NodeId target) {
        return known.state.fencing().demand(target).map(Demand::tries).orElse(0);
    }

    /** What is to be tried next, unless its devices are in other nodes' hands: a strip lets few in at a time. */
    private Optional<Try> next(NodeId target, FencingRound round) {
        int vain = vain(target);
        for (int i = 0; i < round.tries().size(); i++) {
            Try candidate = round.after(vain + i);
            if (busyDevices(candidate).findAny().isEmpty()) {
                return Optional.of(candidate);
            }
        }
        return Optional.empty();
    }

    private Stream<Device> busyDevices(Try candidate) {
        return candidate.level().devices().stream()
                .filter(d ->
                        othersAt(d.id(), candidate.executor()) >= d.options().limit());
    }

    /** Attempts under way with a device that other nodes carry out; one node sees to its own turns itself. */
    private long othersAt(String device, NodeId executor) {
        return known.state.fencings().values().stream()
                .filter(f -> f.devices().contains(device) && !f.executor().equals(executor))
                .count();
    }

    private String action(NodeId target, Walk.Fence fence) {
        Optional<Demand> demand = known.state.fencing().demand(target);
        return demand.map(Demand::how)
                .filter(h -> !h.isEmpty())
                .orElseGet(() -> wasSwitchedOffOnRequest(target) ? FencingOrder.OFF : fence.how());
    }

    /** The last voter of two fences its absent peer again after each start. That must not switch the peer on. */
    private boolean wasSwitchedOffOnRequest(NodeId target) {
        return known.state.fencingHistory().stream()
                .filter(attempt -> attempt.target().equals(target)
                        && attempt.incarnation().equals(known.state.node(target).incarnation())
                        && attempt.outcome() == Fencing.Outcome.CONFIRMED
                        && isRequested(attempt.order()))
                .reduce((earlier, later) -> later)
                .filter(last ->
                        last.how().equals(FencingOrder.OFF) && last.order().effect() != FencingEffect.ACCESS_CUT)
                .isPresent();
    }

    private static boolean isRequested(FencingOrder order) {
        return !order.who().isEmpty() && !Demand.isCluster(order.who());
    }

    /**
     * Fabric devices cannot reboot a node. Where a level has other devices too, the executor switches only those on
     * again.
     */
    private boolean mustNotReboot(Try next) {
        return next.level().devices().stream()
                .allMatch(d -> d.leavesPowerOn(known.fencingMethods().traits(d)));
    }

    private void propose(NodeId target, Walk.Fence fence, Try next) {
        NodeRecord record = known.state.node(target);
        Optional<Demand> demand = known.state.fencing().demand(target);
        String wanted = action(target, fence);
        String how = wanted.equals(REBOOT) && mustNotReboot(next) ? FencingOrder.OFF : wanted;
        FencingOrder order = new FencingOrder(
                target,
                record.incarnation(),
                how,
                next.level().devices().stream().map(d -> d.id()).toList(),
                next.executor(),
                known.state.node(next.executor()).incarnation().orElseThrow(),
                next.timeout().toMillis(),
                // The plan does not know why an operator has asked.
                demand.filter(d -> !d.how().isEmpty() && !d.reason().isEmpty())
                        .map(Demand::reason)
                        .orElse(
                                fence.reason().isEmpty() || CleanRestarts.isMarked(record.why())
                                        ? record.why()
                                        : fence.reason()),
                demand.map(Demand::who).orElse(""),
                known.at(),
                how.equals(FencingOrder.ON) ? FencingEffect.UNKNOWN : effect(next));
        submit(target, new Entry.FenceIntent(known.leadership.term(), order));
    }

    /** An attempt with an unknown outcome may be committed until a later entry is. The join must wait for that. */
    private void submit(NodeId target, Entry entry) {
        known.submitOnce(this, target, entry, answer -> {
            if (answer.how() == Event.Submission.How.UNKNOWN
                    && known.coordinating()
                    && known.state.beingSwitchedOff(target)) {
                submit(target, new Entry.Barrier(known.leadership.term(), known.self(), known.at()));
            }
        });
    }

    private FencingEffect effect(Try next) {
        List<Device> devices = next.level().devices();
        if (devices.stream()
                .allMatch(d -> d.leavesPowerOn(known.fencingMethods().traits(d)))) {
            return FencingEffect.ACCESS_CUT;
        }
        if (devices.stream().anyMatch(known.fencingMethods()::cutsPower)) {
            return FencingEffect.POWER_CUT;
        }
        return devices.stream().anyMatch(known.fencingMethods()::mayCutPower)
                ? FencingEffect.UNDECLARED
                : FencingEffect.UNKNOWN;
    }
}
