package org.systole.core.controller.fencing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.state.Demand;
import org.systole.core.state.NodeRecord;
import org.systole.support.Booleans;

/**
 * Asks the fence devices whether workers are switched off. A reading never replaces a fencing, so a wrong one can
 * interrupt a service, but cannot start it twice.
 */
public final class PowerReadings {
    private static final long FIRST_PAUSE_MILLIS = 1000;
    private static final long LONGEST_PAUSE_MILLIS = 30_000;

    /** A reading may start a program, and each of hundreds of workers may have its own device. */
    private static final int MAX_CONCURRENT_DEVICES = 16;

    /** What the devices have reported about one loss or one boot of a worker. Once off, it stays off. */
    static final class Reading {
        private final Predicate<Device> counts;
        private final Set<String> answered = new TreeSet<>();
        private final Set<String> readAt = new TreeSet<>();
        private final Set<String> offAt = new TreeSet<>();
        private List<List<String>> levels = List.of();

        /** Whether the worker has a device that counts, but this node is not the one to read it. */
        private boolean outOfReach;

        /** What the levels were resolved from. */
        private List<Object> resolvedFrom = List.of();

        /** Whether an attempt to fence it came before the reading, and may be why it is off. */
        private boolean attempted;

        /** Only the devices that count are asked. */
        Reading(Predicate<Device> counts) {
            this.counts = counts;
        }

        boolean isOff() {
            return levels.stream().anyMatch(offAt::containsAll);
        }

        boolean wasOffWithoutFencing() {
            return isOff() && !attempted;
        }

        /** Whether some level has been read, or the worker has none that any node could read. */
        boolean isConclusive() {
            return isAnswered()
                    && (levels.isEmpty() ? !outOfReach : levels.stream().anyMatch(readAt::containsAll));
        }

        boolean isOutOfReach() {
            return outOfReach;
        }

        /** Whether it has been requested, and all calls have ended, if only with a failure. */
        boolean isAnswered() {
            return !resolvedFrom.isEmpty() && levels.stream().allMatch(answered::containsAll);
        }
    }

    private record Schedule(long dueMillis, long pauseMillis) {}

    private static final Schedule AT_ONCE = new Schedule(Long.MIN_VALUE, FIRST_PAUSE_MILLIS);

    private final Knowledge known;
    private final SortedMap<String, Schedule> schedules = new TreeMap<>();

    /** By device. An answer counts only for the readings for which it was requested. */
    private final SortedMap<String, SortedMap<NodeId, Reading>> inProgress = new TreeMap<>();

    public PowerReadings(Knowledge known) {
        this.known = known;
    }

    /** Calls the devices that are due for these readings. */
    void request(SortedMap<NodeId, Reading> readings) {
        if (readings.isEmpty()) {
            return;
        }
        List<NodeRecord> readers = readers();
        List<Object> inputs = List.of(
                known.fencingDevices(),
                known.state.fencing().reports(),
                readers.stream()
                        .map(node -> List.of(node.node(), node.agents()))
                        .toList());
        SortedMap<String, SortedMap<NodeId, Reading>> wanted = new TreeMap<>();
        readings.forEach((worker, reading) -> {
            if (!inputs.equals(reading.resolvedFrom)) {
                reading.resolvedFrom = inputs;
                resolve(worker, reading, readers);
            }
            reading.levels.stream()
                    .flatMap(List::stream)
                    .forEach(device ->
                            wanted.computeIfAbsent(device, _ -> new TreeMap<>()).put(worker, reading));
        });
        wanted.keySet().removeAll(inProgress.keySet());
        wanted.forEach((device, asked) -> {
            if (asked.values().stream().anyMatch(reading -> !reading.answered.contains(device))) {
                schedules.remove(device);
            }
        });
        List<String> due = new ArrayList<>(wanted.keySet());
        due.removeIf(device -> schedule(device).dueMillis() > known.nowMillis);
        due.sort(Comparator.comparingLong(device -> schedule(device).dueMillis()));
        for (String device : due.subList(0, Math.min(due.size(), MAX_CONCURRENT_DEVICES - inProgress.size()))) {
            inProgress.put(device, wanted.get(device));
            known.effect(new Effect.ReadPower(device, wanted.get(device).keySet()));
        }
    }

    private Schedule schedule(String device) {
        return schedules.getOrDefault(device, AT_ONCE);
    }

    /** The coordinator, and then the other members that vote. The first that can operate a worker's devices reads. */
    private List<NodeRecord> readers() {
        Stream<NodeId> voters = known.state.nodes().keySet().stream()
                .filter(node ->
                        !known.state.isWorker(node) && known.view.members().containsKey(node));
        return Stream.concat(known.state.coordinator().stream(), voters)
                .distinct()
                .map(known.state::node)
                .toList();
    }

    private void resolve(NodeId worker, Reading reading, List<NodeRecord> readers) {
        List<List<Device>> levels = known.fencingMethods().levels(worker).levels().stream()
                .map(level -> level.devices().stream().filter(reading.counts).toList())
                .filter(devices -> !devices.isEmpty() && devices.stream().allMatch(PowerReadings::isReliable))
                .toList();
        reading.levels = readers.stream()
                .filter(node -> !operable(levels, node).isEmpty())
                .findFirst()
                .filter(node -> node.node().equals(known.self()))
                .map(node -> operable(levels, node))
                .orElse(List.of());
        reading.outOfReach = reading.levels.isEmpty() && !levels.isEmpty();
    }

    private static List<List<String>> operable(List<List<Device>> levels, NodeRecord node) {
        return levels.stream()
                .filter(devices -> devices.stream().allMatch(device -> device.canBeOperatedBy(node)))
                .map(devices -> devices.stream().map(Device::id).toList())
                .toList();
    }

    /** With {@code missing_as_off}, an agent reports a machine that it cannot find as off. */
    private static boolean isReliable(Device device) {
        String missingAsOff = device.parameters().getOrDefault("missing_as_off", "");
        return !Booleans.parse(missingAsOff, !missingAsOff.isEmpty());
    }

    private boolean wasAttempted(NodeId worker) {
        return known.state.fencings().containsKey(worker)
                || known.state.fencing().demand(worker).map(Demand::tries).orElse(1) > 0;
    }

    void received(Event.PowerRead result) {
        String device = result.device();
        SortedMap<NodeId, Reading> asked = inProgress.remove(device);
        if (asked == null) {
            return;
        }
        asked.forEach((worker, reading) -> {
            reading.answered.add(device);
            if (!result.unread().contains(worker)) {
                reading.readAt.add(device);
            }
            reading.attempted |= !reading.isOff() && wasAttempted(worker);
            if (result.off().contains(worker)) {
                reading.offAt.add(device);
            } else if (!reading.isOff()) {
                reading.offAt.remove(device);
            }
        });
        long pause = schedule(device).pauseMillis();
        schedules.put(device, new Schedule(known.nowMillis + pause, Math.min(LONGEST_PAUSE_MILLIS, 2 * pause)));
    }
}
