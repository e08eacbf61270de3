package org.systole.core.controller.fencing;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.state.Demand;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.IntentId;
import org.systole.core.transition.Walk;

/** Has a node switched on again whose reboot was interrupted, or whose first device could not confirm its half. */
public final class InterruptedReboots {
    /** An executor that lives this long after the confirmation has sent its command. */
    private static final long FINISHED_MILLIS = 60_000;

    /** Later, an operator may be working on the machine. */
    private static final long LATEST_SECONDS = 600;

    private final Knowledge known;
    private final SortedSet<IntentId> settled = new TreeSet<>();

    InterruptedReboots(Knowledge known) {
        this.known = known;
    }

    void decide() {
        List<Fencing> history = known.state.fencingHistory();
        if (history.isEmpty() || known.at() - history.get(history.size() - 1).ended() > LATEST_SECONDS) {
            settled.clear();
            return;
        }
        for (NodeRecord node : known.state.nodes().values()) {
            if (node.fenced()
                    && !known.view.members().containsKey(node.node())
                    && known.state.fencing().demand(node.node()).isEmpty()) {
                attempts(node)
                        .reduce((earlier, later) -> later)
                        .filter(last -> last.outcome() == Fencing.Outcome.CONFIRMED
                                && last.how().equals("reboot"))
                        .filter(last -> !settled.contains(last.id()) && known.at() - last.ended() <= LATEST_SECONDS)
                        .ifPresent(last -> decide(node, last));
            }
        }
    }

    /**
     * The {@code off} of a reboot can arrive after its target has booted and joined, and no {@code on} follows it. A
     * plan fences the node again only while some resource is managed.
     */
    public static void repeatOvertaken(Knowledge known, SortedMap<NodeId, Walk.Fence> due) {
        if (!known.state.fencingEnabled() || known.inMaintenance()) {
            return;
        }
        SortedSet<NodeId> targets = new TreeSet<>();
        for (Fencing attempt : known.state.fencingHistory()) {
            if (attempt.outcome() == Fencing.Outcome.CONFIRMED) {
                targets.remove(attempt.target());
            } else if (attempt.outcome() == Fencing.Outcome.OVERTAKEN
                    && attempt.switchesOnAgain()
                    && known.at() - attempt.ended() <= LATEST_SECONDS) {
                targets.add(attempt.target());
            }
        }
        targets.stream()
                .filter(node -> known.state.node(node).life() == Life.UNCLEAN)
                .forEach(node -> due.putIfAbsent(node, new Walk.Fence("reboot", "")));
    }

    private void decide(NodeRecord node, Fencing last) {
        boolean finished = isStillRunning(last) && isPastSwitchOn(last);
        // A new attempt supersedes the last one, whose executor would then leave its own devices off.
        if (!finished && !isInterrupted(last)) {
            return;
        }
        settled.add(last.id());
        if (!devices(node).isEmpty()) {
            known.info("SY-1515 an executor may not have finished the reboot of " + node.node() + "; switching it on");
            known.submit(
                    new Entry.FenceRequest(
                            node.node(), FencingOrder.ON, known.self().value(), Demand.FINISHES_REBOOT, known.at()),
                    result -> {});
        }
    }

    private Stream<Fencing> attempts(NodeRecord node) {
        return known.state.fencingHistory().stream()
                .filter(attempt -> attempt.target().equals(node.node()) && attempt.targetsBootOf(node));
    }

    /** The power switches that such attempts may have left off. Fabric devices stay off, and SBD only resets. */
    List<Device> devices(NodeRecord node) {
        Set<String> leftOff = new TreeSet<>();
        attempts(node).filter(Fencing::switchesOnAgain).forEach(attempt -> {
            if (isInterrupted(attempt)) {
                leftOff.addAll(attempt.devices());
            } else if (attempt.outcome() == Fencing.Outcome.CONFIRMED) {
                attempt.devices().forEach(leftOff::remove);
            }
        });
        FencingDevices all = known.fencingDevices();
        return leftOff.stream()
                .flatMap(id -> all.device(id).stream())
                .filter(device -> known.fencingMethods().cutsPower(device)
                        && !device.staysOff(known.fencingMethods().traits(device))
                        && !FencingDevices.isSbd(device.type()))
                .toList();
    }

    /**
     * Whether the attempt may have switched the node off, and no {@code on} follows. An unclean executor may still send
     * it. So does one that shuts down, unless it is killed first.
     */
    private boolean isInterrupted(Fencing attempt) {
        if (attempt.outcome() != Fencing.Outcome.CONFIRMED) {
            return attempt.outcome() == Fencing.Outcome.UNKNOWN;
        }
        NodeRecord executor = known.state.node(attempt.executor());
        return executor.drained(attempt.executorLife())
                ? !isStillRunning(attempt) && isPastSwitchOn(attempt)
                : !executor.mayFence(attempt.executorLife());
    }

    private boolean isStillRunning(Fencing attempt) {
        NodeRecord executor = known.state.node(attempt.executor());
        return (executor.isLiving(attempt.executorLife()) || executor.drained(attempt.executorLife()))
                && known.view.members().containsKey(executor.node());
    }

    private boolean isPastSwitchOn(Fencing attempt) {
        return known.fencingAges.millisSince(attempt) > FINISHED_MILLIS;
    }
}
