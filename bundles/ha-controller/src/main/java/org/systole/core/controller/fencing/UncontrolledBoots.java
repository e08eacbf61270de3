package org.systole.core.controller.fencing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.fencing.PowerReadings.Reading;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.model.Incarnation;
import org.systole.core.state.DuplicateMachines;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.LogLevel;

/**
 * Finds the new boots of workers that their power switches do not control: those that run while they read as off, or
 * after they have been switched off. That is a copy of the machine, or a device with a wrong outlet. A fencing of it
 * would be confirmed while it runs, so the Raft log gets an entry that keeps it out.
 */
public final class UncontrolledBoots {
    /** The usual timeout of a reading. A worker that is not known to have been off then joins without one. */
    private static final long READING_MILLIS = 20_000;

    /** The same if a device has failed its last check. */
    private static final long BRIEF_READING_MILLIS = 2000;

    /** A device may lag, so "off" counts only if it is read again after this time. */
    private static final long REPEAT_MILLIS = 10_000;

    private static final int REMEMBERED_BOOTS = 4;

    private final Knowledge known;
    private final PowerReadings power;
    private final SortedMap<NodeId, Candidate> candidates = new TreeMap<>();

    /** The log index at which each of a worker's latest boots appeared. Two machines can take turns in the view. */
    private final SortedMap<NodeId, SequencedMap<String, Long>> appearances = new TreeMap<>();

    /** A boot that has entered the view, and has not joined. */
    private final class Candidate {
        final String boot;

        /** The log index at which this node first saw it as the coordinator. Another voter's log may lag. */
        OptionalLong sinceIndex = OptionalLong.empty();

        Reading reading = new Reading(UncontrolledBoots.this::isPowerSwitch);
        long readFrom = known.nowMillis;
        boolean wasOff;

        /** Whether the worker was last known to be off, so that only a reading lets it join. */
        boolean needsReading;

        boolean uncontrolled;
        boolean recorded;

        Candidate(String boot) {
            this.boot = boot;
        }
    }

    public UncontrolledBoots(Knowledge known, PowerReadings power) {
        this.known = known;
        this.power = power;
    }

    /** Follows the view, and requests the readings that are due. Runs on every voter that has quorum. */
    public void decide() {
        appearances.keySet().removeIf(node -> !known.state.isWorker(node));
        candidates.entrySet().removeIf(candidate -> isObsolete(candidate.getKey(), candidate.getValue()));
        known.view.members().forEach((node, incarnation) -> {
            if (isNewBoot(node, incarnation.boot())) {
                candidates.computeIfAbsent(node, _ -> new Candidate(incarnation.boot()));
            }
        });
        SortedMap<NodeId, Reading> due = new TreeMap<>();
        candidates.forEach((node, candidate) -> {
            judge(node, candidate);
            if (candidate.uncontrolled) {
                record(node, candidate);
            } else if (!candidate.reading.isConclusive()
                    && known.nowMillis >= candidate.readFrom
                    && known.view.members().containsKey(node)) {
                due.put(node, candidate.reading);
            }
        });
        power.request(due);
    }

    private long firstSeen(NodeId node, String boot) {
        SequencedMap<String, Long> boots = appearances.computeIfAbsent(node, _ -> new LinkedHashMap<>());
        long index = boots.getOrDefault(boot, known.position.index());
        boots.putLast(boot, index);
        if (boots.size() > REMEMBERED_BOOTS) {
            boots.pollFirstEntry();
        }
        return index;
    }

    /** A boot that is merely silent keeps its evidence. */
    private boolean isObsolete(NodeId node, Candidate candidate) {
        Incarnation present = known.view.members().get(node);
        return !isNewBoot(node, candidate.boot)
                || (present != null && !present.boot().equals(candidate.boot));
    }

    private boolean isNewBoot(NodeId node, String boot) {
        return known.state.isWorker(node)
                && known.state
                        .node(node)
                        .incarnation()
                        .filter(recorded -> recorded.boot().equals(boot))
                        .isEmpty()
                && known.state.fencingEnabled()
                && known.state.level() >= LogLevel.IDENTICAL_COPIES;
    }

    private void judge(NodeId node, Candidate candidate) {
        if (known.coordinating() && candidate.sinceIndex.isEmpty()) {
            candidate.sinceIndex = OptionalLong.of(firstSeen(node, candidate.boot));
            candidate.needsReading |= isLeftOff(node);
            candidate.readFrom = Math.max(candidate.readFrom, known.nowMillis);
        }
        if (candidate.reading.isOff() && !candidate.wasOff) {
            candidate.wasOff = true;
            candidate.needsReading = true;
            candidate.reading = new Reading(this::isPowerSwitch);
            candidate.readFrom = known.nowMillis + REPEAT_MILLIS;
        }
        candidate.uncontrolled = candidate.uncontrolled
                || candidate.reading.isOff()
                || candidate.sinceIndex.stream().anyMatch(index -> wasSwitchedOff(node, index));
    }

    /** Whether the cluster has switched the worker off, and not on again. */
    private boolean isLeftOff(NodeId node) {
        return known.state.node(node).fenced()
                && known.state.fencingHistory().stream()
                        .filter(attempt -> attempt.target().equals(node))
                        .filter(attempt -> attempt.outcome() == Fencing.Outcome.CONFIRMED)
                        .reduce((_, later) -> later)
                        .filter(last -> last.how().equals(FencingOrder.OFF))
                        .isPresent();
    }

    private boolean wasSwitchedOff(NodeId node, long afterIndex) {
        return known.state.node(node).fenced()
                && known.state.fencingHistory().stream()
                        .filter(attempt ->
                                attempt.target().equals(node) && attempt.id().index() > afterIndex)
                        .filter(attempt -> attempt.cuts() && attempt.outcome() == Fencing.Outcome.CONFIRMED)
                        .flatMap(attempt -> attempt.devices().stream())
                        .flatMap(id -> known.fencingDevices().device(id).stream())
                        .anyMatch(device ->
                                isPowerSwitch(device) && known.fencingMethods().cutsPower(device));
    }

    /**
     * A boot that has not joined does not watch its SBD slot yet, and a dummy switches nothing. A device counts even
     * while no node has published its driver.
     */
    private boolean isPowerSwitch(FencingDevices.Device device) {
        return device.cutsPower(known.fencingMethods().traits(device))
                && !FencingDevices.isSbd(device.type())
                && !device.type().equals("fence_dummy");
    }

    private void record(NodeId node, Candidate candidate) {
        if (!candidate.recorded) {
            Entry entry = new Entry.ChangeNodes(
                    DuplicateMachines.uncontrolled(node, candidate.boot), "", "systole node", known.at());
            known.submitOnce(
                    this, node, entry, answer -> candidate.recorded = answer.how() == Event.Submission.How.ACCEPTED);
        }
    }

    /** Whether the boot in the view must not join now. */
    public boolean refuses(NodeId node) {
        Candidate candidate = candidates.get(node);
        return candidate != null
                && (candidate.uncontrolled || (!candidate.reading.isConclusive() && mustAwait(node, candidate)));
    }

    private boolean mustAwait(NodeId node, Candidate candidate) {
        if (candidate.reading.isOutOfReach()) {
            // This node may still publish the driver, or another voter may record a refusal.
            return known.nowMillis < candidate.readFrom + READING_MILLIS;
        }
        boolean failing = candidate.reading.isAnswered()
                || known.state.fencing().reports().all().stream()
                        .filter(report -> !report.ok() && report.node().equals(known.self()))
                        .flatMap(report -> known.fencingDevices().device(report.device()).stream())
                        .anyMatch(device -> device.anyNode() || device.names(node));
        return candidate.needsReading
                || known.nowMillis < candidate.readFrom + (failing ? BRIEF_READING_MILLIS : READING_MILLIS);
    }

    public List<String> problems() {
        return candidates.entrySet().stream()
                .filter(entry -> known.view.members().containsKey(entry.getKey()))
                .filter(entry -> !entry.getValue().uncontrolled
                        && entry.getValue().reading.isAnswered()
                        && !entry.getValue().reading.isOutOfReach()
                        && entry.getValue().needsReading
                        && refuses(entry.getKey()))
                .map(entry -> entry.getKey() + " was switched off, and joins only when its fence device reports it as"
                        + " on, because a copy of it may have started. Repair the device: systole fencing check")
                .toList();
    }
}
