package org.systole.core.controller.fencing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.FenceAgentClass;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.model.Incarnation;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DeviceReport;
import org.systole.core.state.DeviceReports;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.ResourceFacts.Fact;
import org.systole.core.state.operation.OperationRecord.Ended;
import org.systole.core.state.report.DiagnosticText;

/**
 * Has this node look at every fencing device it could have to drive, once an hour and when its parameters changed, so
 * that a wrong password is known before the first node dies. What it found goes into the log. Nodes take turns, because
 * many a device lets one visitor in at a time, and nobody looks while a node is to be fenced.
 *
 * <p>In between, the {@link RoutineDeviceChecks} write only what has changed. A failed start, monitor or fencing
 * attempt counts as a failed check, and the other nodes check the device when one node's result changes.
 */
public final class Proofs {
    private static final long GOOD_SECONDS = 3600;
    private static final long BAD_SECONDS = 60;
    private static final long CHANGED_MILLIS = 5000;
    private static final long TURN_MILLIS = 3000;
    private static final long RESEND_MILLIS = 2000;
    private static final int RC_NOT_RUNNING = 7;

    /** A check may run a program, and a cluster may have a device for each of hundreds of nodes. */
    static final int CONCURRENT_CHECKS = 16;

    private final Knowledge known;
    private final SortedSet<String> underWay = new TreeSet<>();
    private final SortedMap<String, DeviceReport> found = new TreeMap<>();
    private final Map<String, Long> changedAt = new TreeMap<>();
    private final Map<String, Long> startedAt = new TreeMap<>();
    private final RoutineDeviceChecks routine;

    /** The devices whose check in progress is recorded only if its result is new. */
    private final Set<String> routineUnderWay = new TreeSet<>();

    /** The state when each check in progress began. */
    private final Map<String, ClusterState> startedIn = new TreeMap<>();

    /** The devices whose last start or monitor on this node has failed. */
    private final Set<String> failedOperations = new TreeSet<>();

    private final Map<String, Long> redefinedAt = new TreeMap<>();
    private long requestedAt = Long.MIN_VALUE;
    private long seenRequest;
    private KeptSecrets secrets = KeptSecrets.NONE;
    private DeviceReports seenReports;
    private boolean reportUnderWay;
    private long quietUntil;
    private long begun = -1;
    private FencingDevices devices;
    private final Map<String, String> digests = new TreeMap<>();
    private List<Object> evaluated = List.of();
    private Set<NodeId> nodes = Set.of();

    public Proofs(Knowledge known) {
        this.known = known;
        this.routine = new RoutineDeviceChecks(known);
    }

    public void lifeBegan() {
        begun = -1;
        found.clear();
    }

    /** Called only while this node is a member with quorum. */
    public void decide() {
        if (known.isWorker()) {
            return;
        }
        begun = begun < 0 ? known.nowMillis : begun;
        if (known.nowMillis < begun + (turn() + 1) * TURN_MILLIS || isFencing()) {
            return;
        }
        FencingDevices configured = known.fencingDevices();
        // This runs after every event, and going through all devices would cost more than the rest of the step.
        List<Object> inputs = List.of(
                known.at(),
                configured,
                known.me().agents(),
                known.state.fencing().reports());
        followConfiguration();
        if (underWay.size() < CONCURRENT_CHECKS && !inputs.equals(evaluated)) {
            evaluated = inputs;
            noticeNewNodes();
            noticeChangedResults();
            startDueChecks();
            routine.due(device -> startedAt.getOrDefault(device.id(), Long.MIN_VALUE)).stream()
                    .filter(device -> !underWay.contains(device.id()) && underWay.size() < CONCURRENT_CHECKS)
                    .forEach(device -> {
                        routineUnderWay.add(device.id());
                        start(device);
                    });
        }
        report();
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged part of the state is the same object
    private void followConfiguration() {
        long asked = known.state.fencing().reports().asked();
        if (devices != null && asked != seenRequest) {
            requestedAt = known.nowMillis;
        }
        seenRequest = asked;
        FencingDevices configured = known.fencingDevices();
        KeptSecrets current = known.state.secrets();
        if (configured == devices && current == secrets) {
            return;
        }
        Map<String, String> before = new TreeMap<>(digests);
        devices = configured;
        digests.clear();
        configured.all().forEach(device -> digests.putIfAbsent(device.id(), device.digest()));
        before.forEach((id, digest) -> {
            if (!digest.equals(digests.get(id)) || !secrets.valuesOf(id).equals(current.valuesOf(id))) {
                redefinedAt.put(id, known.nowMillis);
                found.remove(id);
            }
        });
        secrets = current;
    }

    /** A call that began before the device's parameters changed, or before a check was requested, proves nothing. */
    private boolean isOutdated(String device, long began) {
        followConfiguration();
        return began < Math.max(requestedAt, redefinedAt.getOrDefault(device, Long.MIN_VALUE));
    }

    /** Only a change counts. Otherwise two nodes that disagree would make each other check forever. */
    @SuppressWarnings("ReferenceEquality") // reports are immutable
    private void noticeChangedResults() {
        DeviceReports before = seenReports;
        seenReports = known.state.fencing().reports();
        if (before == null || before == seenReports) {
            return;
        }
        for (DeviceReport report : seenReports.all()) {
            Predicate<DeviceReport> differs =
                    other -> other.ok() != report.ok() || !other.readAsOff().equals(report.readAsOff());
            if (!report.node().equals(known.self())
                    && before.of(report.device(), report.digest(), report.node())
                            .filter(differs)
                            .isPresent()
                    && devices.device(report.device())
                            .flatMap(this::last)
                            .filter(differs)
                            .isPresent()) {
                changedAt.putIfAbsent(report.device(), known.nowMillis + turn() * TURN_MILLIS);
            }
        }
    }

    /** The result of a device that lists its nodes names only those that the cluster had at the time. */
    private void noticeNewNodes() {
        Set<NodeId> current = known.state.nodes().keySet();
        boolean grown = !nodes.containsAll(current);
        nodes = current;
        if (!grown) {
            return;
        }
        for (Device device : devices.all()) {
            boolean incomplete = last(device)
                    .filter(report ->
                            !report.nodes().isEmpty() && !report.nodes().containsAll(current))
                    .isPresent();
            if (device.anyNode() && (incomplete || underWay.contains(device.id()))) {
                changedAt.putIfAbsent(device.id(), known.nowMillis + turn() * TURN_MILLIS);
            }
        }
    }

    /** The oldest result goes first, so that devices that keep failing cannot starve the others. */
    private void startDueChecks() {
        long turn = turn();
        List<Device> due = devices.all().stream()
                .filter(device -> !underWay.contains(device.id()) && isDue(device, turn))
                .filter(device -> device.canBeOperatedBy(known.me()))
                .sorted(Comparator.comparingLong(
                        device -> last(device).map(DeviceReport::at).orElse(Long.MIN_VALUE)))
                .limit(CONCURRENT_CHECKS - underWay.size())
                .toList();
        due.forEach(this::start);
    }

    private void start(Device device) {
        underWay.add(device.id());
        startedAt.put(device.id(), known.nowMillis);
        startedIn.put(device.id(), known.state);
        known.effect(new Effect.ProveDevice(device.id(), known.state.nodes().keySet()));
    }

    /** Nodes come one after the other, in the order of their names. */
    private long turn() {
        return known.state.fullMembers().indexOf(known.self());
    }

    private boolean isFencing() {
        // A worker can stay unclean for long, and the other devices must still be checked.
        return known.state.nodes().values().stream()
                .anyMatch(n -> n.life() == Life.UNCLEAN
                        && (known.state.fencings().containsKey(n.node())
                                || (!known.state.isWorker(n.node()) && hasDevice(n.node()))));
    }

    /** Without one, only a check can show that a device lists the node. */
    private boolean hasDevice(NodeId node) {
        return !known.fencingMethods().levels(node).levels().isEmpty();
    }

    private Optional<DeviceReport> last(Device device) {
        String digest = digests.get(device.id());
        return Optional.ofNullable(found.get(device.id()))
                .filter(r -> r.digest().equals(digest))
                .or(() -> known.state.fencing().reports().of(device.id(), digest, known.self()));
    }

    private boolean isDue(Device device, long turn) {
        Optional<DeviceReport> last = last(device);
        if (last.isEmpty()) {
            return true;
        }
        long age = known.at() - last.get().at();
        long asked = known.state.fencing().reports().asked();
        long wait = turn * TURN_MILLIS / 1000;
        return age >= (last.get().ok() ? GOOD_SECONDS : BAD_SECONDS)
                || last.get().at() < asked && known.at() >= asked + wait
                || failedBeforeUnfencing(last.get())
                || isDueAfterChange(device.id())
                || (age >= CHANGED_MILLIS / 1000
                        && !last.get().readAsOff().stream().allMatch(this::isRunning));
    }

    private boolean isRunning(NodeId node) {
        Incarnation present = known.view.members().get(node);
        return present != null && known.state.node(node).isLiving(present);
    }

    /** The pause limits the log entries that a flapping disk causes. */
    private boolean isDueAfterChange(String device) {
        return known.nowMillis > changedAt.getOrDefault(device, Long.MAX_VALUE)
                && known.nowMillis >= startedAt.getOrDefault(device, Long.MIN_VALUE) + CHANGED_MILLIS;
    }

    /** A fabric device such as fence_scsi fails its check until it has unfenced this node. */
    private boolean failedBeforeUnfencing(DeviceReport report) {
        String text = known.me().attributes().getOrDefault(NodeRecord.UNFENCED, "");
        if (report.ok() || !text.matches("\\d{1,18}")) {
            return false;
        }
        long unfencedAt = Long.parseLong(text);
        return report.at() <= unfencedAt && unfencedAt < known.at();
    }

    /** Makes a check of the device due, because its last result may be outdated. */
    public void deviceChanged(String device) {
        changedAt.put(device, known.nowMillis);
    }

    public void proved(Event.DeviceProved e) {
        underWay.remove(e.device());
        evaluated = List.of();
        boolean isRoutine = routineUnderWay.remove(e.device());
        ClusterState atStart = Objects.requireNonNullElse(startedIn.remove(e.device()), known.state);
        long started = startedAt.getOrDefault(e.device(), Long.MIN_VALUE);
        if (isOutdated(e.device(), started)) {
            return;
        }
        String digest = digests.get(e.device());
        if (digest != null && e.looked()) {
            changedAt.computeIfPresent(e.device(), (device, changed) -> changed < started ? null : changed);
            // A node that has joined during the check may really have been off.
            SortedSet<NodeId> off = new TreeSet<>(e.off());
            off.removeIf(node -> !isRunning(node)
                    || !atStart.node(node).isLiving(known.view.members().get(node)));
            DeviceReport result =
                    new DeviceReport(e.device(), known.self(), digest, e.ok(), e.nodes(), e.said(), known.at(), off);
            Optional<DeviceReport> last = devices.device(e.device()).flatMap(this::last);
            if (isRoutine && last.filter(result::agreesWith).isPresent()) {
                return;
            }
            found.put(e.device(), result);
            if (isRoutine && !e.ok()) {
                deviceChanged(e.device()); // it may only have been busy with another login
            }
        }
    }

    /** Takes the start or recurring monitor of any resource. That of a fence device is a call to the device. */
    public void operationEnded(ResourceId resource, String operation, Event.Execution result) {
        if (result.notRun()
                || result.ended() == Ended.CANCELLED
                || known.state.facts().of(resource).filter(Fact::fencing).isEmpty()) {
            return;
        }
        String device = resource.value();
        if (result.ended() == Ended.DONE && (result.rc() == 0 || result.rc() == RC_NOT_RUNNING)) {
            if (failedOperations.remove(device)) {
                deviceChanged(device);
            }
        } else {
            failedOperations.add(device);
            if (isOutdated(device, known.nowMillis - result.tookMillis())
                    || callFailed(device, "its " + operation + " failed: " + result.reason())) {
                deviceChanged(device);
            }
        }
    }

    /** A check switches nothing, so a failed attempt stands until the next regular one. */
    public void attemptEnded(Event.FencingEnded e) {
        followConfiguration();
        List<Device> used = e.attempt().devices().stream()
                .flatMap(id -> devices.device(id).stream())
                .filter(device -> device.agentClass() != FenceAgentClass.EVIDENCE)
                .toList();
        boolean failed = (e.outcome() == Fencing.Outcome.FAILED || e.outcome() == Fencing.Outcome.UNKNOWN)
                && !e.said().startsWith("not started: ")
                && known.quorate()
                && known.state.fencings().containsKey(e.attempt().target());
        for (Device device : used) {
            if (failed) {
                String action = e.attempt().cuts() ? "fence " : "unfence ";
                callFailed(device.id(), "the attempt to " + action + e.attempt().target() + " failed: " + e.said());
            }
            // The outcome does not say which of several devices has failed.
            boolean doubtful = failed ? used.size() > 1 : e.outcome() == Fencing.Outcome.CONFIRMED;
            if (doubtful && hasFailed(device)) {
                deviceChanged(device.id());
            }
        }
    }

    private boolean hasFailed(Device device) {
        return last(device).filter(report -> !report.ok()).isPresent();
    }

    /** Returns whether that is news. */
    private boolean callFailed(String id, String reason) {
        followConfiguration();
        boolean news = !known.isWorker()
                && devices.device(id).filter(device -> !hasFailed(device)).isPresent();
        if (news) {
            String said = DiagnosticText.sanitize(reason);
            found.put(
                    id, new DeviceReport(id, known.self(), digests.get(id), false, new TreeSet<>(), said, known.at()));
        }
        return news;
    }

    private void report() {
        if (reportUnderWay || found.isEmpty() || known.nowMillis < quietUntil) {
            return;
        }
        reportUnderWay = true;
        List<DeviceReport> reports = new ArrayList<>(found.values());
        known.submit(new Entry.DevicesProved(known.self(), known.incarnation, reports, known.at()), s -> {
            reportUnderWay = false;
            quietUntil = known.nowMillis + RESEND_MILLIS;
            if (s.how() == Event.Submission.How.ACCEPTED) {
                reports.forEach(r -> found.remove(r.device(), r));
            }
        });
    }
}
