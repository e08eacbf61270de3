package org.systole.core.controller.fencing;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.fencing.PowerReadings.Reading;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingTopology;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.Fencing;

/**
 * Finds the new boots of workers that their power switches do not control: those that run while they read as off, or
 * after they have been switched off. That is a copy of the machine, or a device with a wrong outlet. A fencing of it
 * would be confirmed while it runs, so it must not join.
 */
public final class UncontrolledBoots {
    /** A worker whose devices have not responded by then joins without a reading. */
    private static final long READING_MILLIS = 10_000;

    private final Knowledge known;
    private final PowerReadings power;
    private final SortedMap<NodeId, Candidate> candidates = new TreeMap<>();
    private FencingDevices devices;

    /** A boot that has entered the view, and has not joined. */
    private final class Candidate {
        final String boot;
        final long sinceMillis = known.nowMillis;
        final long sinceIndex = known.position.index();
        final Reading reading = new Reading(UncontrolledBoots.this::isPowerSwitch);

        /** The evidence ends with a change of these. */
        final List<FencingTopology.Level> levels;

        /** What the device has done or reported, or empty. */
        String evidence = "";

        long evidenceMillis;

        Candidate(NodeId node, String boot) {
            this.boot = boot;
            this.levels = levels(node);
        }
    }

    public UncontrolledBoots(Knowledge known, PowerReadings power) {
        this.known = known;
        this.power = power;
    }

    /** Follows the view, and requests the readings that are missing. Only the coordinator's log is current enough. */
    @SuppressWarnings("ReferenceEquality") // unchanged devices are the same object
    public void update() {
        boolean reconfigured = devices != known.fencingDevices();
        devices = known.fencingDevices();
        candidates
                .entrySet()
                .removeIf(candidate -> isObsolete(candidate.getKey(), candidate.getValue())
                        || (reconfigured && !candidate.getValue().levels.equals(levels(candidate.getKey()))));
        SortedMap<NodeId, Reading> missing = new TreeMap<>();
        known.view.members().forEach((node, incarnation) -> {
            if (isNewBoot(node, incarnation.boot())) {
                Candidate candidate = candidates.computeIfAbsent(node, _ -> new Candidate(node, incarnation.boot()));
                if (candidate.evidence.isEmpty()) {
                    candidate.evidence = evidence(node, candidate);
                    candidate.evidenceMillis = known.nowMillis;
                }
                if (!candidate.reading.isAnswered()) {
                    missing.put(node, candidate.reading);
                }
            }
        });
        power.request(missing);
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
                && known.state.fencingEnabled();
    }

    private List<FencingTopology.Level> levels(NodeId node) {
        return known.fencingMethods().levels(node).levels();
    }

    /** A boot that has not joined does not watch its SBD slot yet. */
    private boolean isPowerSwitch(FencingDevices.Device device) {
        return known.fencingMethods().cutsPower(device) && !FencingDevices.isSbd(device.type());
    }

    /** Whether the boot in the view has to wait for the reading of its devices. */
    public boolean awaitsReading(NodeId node) {
        Candidate candidate = candidates.get(node);
        return candidate != null
                && !candidate.reading.isAnswered()
                && known.nowMillis < candidate.sinceMillis + READING_MILLIS;
    }

    /** Whether the boot in the view must count as absent. */
    public boolean contains(NodeId node) {
        return candidates.containsKey(node) && !candidates.get(node).evidence.isEmpty();
    }

    private String evidence(NodeId node, Candidate candidate) {
        if (candidate.reading.isOff()) {
            return "reports it as off";
        }
        boolean fenced = known.state.fencingHistory().stream()
                .filter(attempt -> attempt.target().equals(node) && attempt.id().index() > candidate.sinceIndex)
                .filter(attempt -> attempt.cuts() && attempt.outcome() == Fencing.Outcome.CONFIRMED)
                .flatMap(attempt -> attempt.devices().stream())
                .flatMap(id -> devices.device(id).stream())
                .anyMatch(this::isPowerSwitch);
        return fenced ? "has switched it off" : "";
    }

    /** A boot that has really ended stays in the view for a moment. */
    public List<Problem> problems() {
        long before = known.nowMillis - 2 * known.me().deadtime().toMillis();
        return candidates.keySet().stream()
                .filter(node -> known.view.members().containsKey(node) && contains(node))
                .filter(node -> candidates.get(node).evidenceMillis < before)
                .map(node -> problem(node, candidates.get(node).evidence))
                .toList();
    }

    private static Problem problem(NodeId node, String evidence) {
        return ProblemCode.DUPLICATE_NAME
                .of(
                        node,
                        "a machine that runs as " + node + " cannot join, because the fence device of " + node + " "
                                + evidence + ", and so does not control that machine")
                .withRemedy("If it is a copy, switch it off. If it is the real " + node
                        + ", correct the fence device's address or outlet.");
    }
}
