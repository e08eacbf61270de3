package org.systole.core.controller.fencing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.state.DeviceReport;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;

/**
 * Has this node look at every fencing device it could have to drive, once an hour and when its parameters changed, so
 * that a wrong password is known before the first node dies. What it found goes into the log. Nodes take turns, because
 * many a device lets one visitor in at a time, and nobody looks while a node is to be fenced.
 */
public final class Proofs {
    private static final long GOOD_SECONDS = 3600;
    private static final long BAD_SECONDS = 60;
    private static final long CHANGED_MILLIS = 5000;
    private static final long TURN_MILLIS = 3000;
    private static final long RESEND_MILLIS = 2000;

    /** A check may run a program, and a cluster may have a device for each of hundreds of nodes. */
    static final int CONCURRENT_CHECKS = 16;

    private final Knowledge known;
    private final SortedSet<String> underWay = new TreeSet<>();
    private final SortedMap<String, DeviceReport> found = new TreeMap<>();
    private final Map<String, Long> changedAt = new TreeMap<>();
    private final Map<String, Long> startedAt = new TreeMap<>();
    private boolean reportUnderWay;
    private long quietUntil;
    private long begun = -1;
    private FencingDevices devices;
    private final Map<String, String> digests = new TreeMap<>();
    private List<Object> evaluated = List.of();
    private Set<NodeId> nodes = Set.of();

    public Proofs(Knowledge known) {
        this.known = known;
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
        if (configured != devices) {
            devices = configured;
            digests.clear();
            configured.all().forEach(device -> digests.putIfAbsent(device.id(), device.digest()));
        }
        if (underWay.size() < CONCURRENT_CHECKS && !inputs.equals(evaluated)) {
            evaluated = inputs;
            noticeNewNodes();
            startDueChecks();
        }
        report();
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
        for (Device device : due) {
            underWay.add(device.id());
            startedAt.put(device.id(), known.nowMillis);
            known.effect(new Effect.ProveDevice(device.id(), known.state.nodes().keySet()));
        }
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
                || isDueAfterChange(device.id());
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
        String digest = digests.get(e.device());
        if (digest != null && e.looked()) {
            long started = startedAt.getOrDefault(e.device(), Long.MIN_VALUE);
            changedAt.computeIfPresent(e.device(), (device, changed) -> changed < started ? null : changed);
            found.put(
                    e.device(),
                    new DeviceReport(e.device(), known.self(), digest, e.ok(), e.nodes(), e.said(), known.at()));
        }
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
