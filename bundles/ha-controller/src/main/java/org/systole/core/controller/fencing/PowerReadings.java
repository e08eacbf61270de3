package org.systole.core.controller.fencing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.fencing.config.FencingTopology;
import org.systole.core.state.Demand;
import org.systole.support.Booleans;

/**
 * Asks the fence devices whether lost workers are switched off. A reading only ends the suspension of a fencing. It
 * never replaces the fencing, so a wrong one can interrupt a service, but cannot start it twice.
 */
final class PowerReadings {
    private static final long FIRST_PAUSE_MILLIS = 1000;
    private static final long LONGEST_PAUSE_MILLIS = 30_000;

    /** A reading may start a program, and each of hundreds of workers may have its own device. */
    private static final int MAX_CONCURRENT_DEVICES = 16;

    /** What is known about one loss of a worker. */
    private static final class Loss {
        final long since;
        final Set<String> offAt = new TreeSet<>();
        List<List<String>> levels = List.of();

        /** What the levels were resolved from. */
        List<Object> resolvedFrom = List.of();

        /** Whether an attempt to fence it came before the reading, and may be why it is off. */
        boolean attempted;

        Loss(long since) {
            this.since = since;
        }

        boolean isOff() {
            return levels.stream().anyMatch(offAt::containsAll);
        }
    }

    private record Schedule(long dueMillis, long pauseMillis) {}

    private static final Schedule AT_ONCE = new Schedule(Long.MIN_VALUE, FIRST_PAUSE_MILLIS);

    private final Knowledge known;
    private final SortedMap<NodeId, Loss> losses = new TreeMap<>();
    private final SortedMap<String, Schedule> schedules = new TreeMap<>();

    /** By device. An answer counts only for the losses about which it was asked. */
    private final SortedMap<String, SortedMap<NodeId, Loss>> inProgress = new TreeMap<>();

    PowerReadings(Knowledge known) {
        this.known = known;
    }

    /** Whether a worker that {@link #update} has just seen was read as off. */
    boolean isOff(NodeId worker) {
        return losses.get(worker).isOff();
    }

    /** Whether the worker was off without any fencing, during its latest loss, and that loss had begun by then. */
    boolean hadLostPower(NodeId worker, long seconds) {
        Loss loss = losses.get(worker);
        return loss != null && loss.since <= seconds && loss.isOff() && !loss.attempted;
    }

    /** The cluster time at which the worker's latest loss began, if this node coordinated during it. */
    Optional<Long> lostAt(NodeId worker) {
        return Optional.ofNullable(losses.get(worker)).map(loss -> loss.since);
    }

    /** Drops the readings of earlier losses of these workers. */
    void update(Collection<Demand> demands) {
        losses.keySet().removeIf(worker -> !known.state.isWorker(worker));
        for (Demand demand : demands) {
            Loss loss = losses.get(demand.target());
            if (loss == null || loss.since != demand.since()) {
                losses.put(demand.target(), new Loss(demand.since()));
            }
        }
    }

    /** Requests the readings that are due for these workers, which {@link #update} must have seen. */
    void request(Collection<NodeId> workers) {
        if (workers.isEmpty()) {
            return;
        }
        FencingDevices devices = known.fencingDevices();
        FencingTopology topology =
                FencingTopology.of(devices, known.state.fencing().reports());
        List<Object> inputs =
                List.of(devices, known.state.fencing().reports(), known.me().agents());
        SortedMap<String, SortedMap<NodeId, Loss>> wanted = new TreeMap<>();
        for (NodeId worker : workers) {
            Loss loss = losses.get(worker);
            boolean first = loss.levels.isEmpty();
            if (!inputs.equals(loss.resolvedFrom)) {
                loss.resolvedFrom = inputs;
                loss.levels = readableLevels(topology, worker);
            }
            for (String device : loss.levels.stream().flatMap(List::stream).toList()) {
                wanted.computeIfAbsent(device, id -> new TreeMap<>()).put(worker, loss);
                if (first) {
                    schedules.remove(device);
                }
            }
        }
        schedules.keySet().retainAll(wanted.keySet());
        List<String> due = new ArrayList<>(wanted.keySet());
        due.removeIf(
                device -> inProgress.containsKey(device) || schedule(device).dueMillis() > known.nowMillis);
        due.sort(Comparator.comparingLong(device -> schedule(device).dueMillis()));
        for (String device : due.subList(0, Math.min(due.size(), MAX_CONCURRENT_DEVICES - inProgress.size()))) {
            inProgress.put(device, wanted.get(device));
            schedules.put(device, schedule(device));
            known.effect(new Effect.ReadPower(device, wanted.get(device).keySet()));
        }
    }

    private Schedule schedule(String device) {
        return schedules.getOrDefault(device, AT_ONCE);
    }

    private List<List<String>> readableLevels(FencingTopology topology, NodeId worker) {
        return topology.of(worker).levels().stream()
                .map(level -> level.devices().stream()
                        .filter(device -> !device.isHeuristic())
                        .toList())
                .filter(devices -> !devices.isEmpty() && devices.stream().allMatch(this::isReadable))
                .map(devices -> devices.stream().map(Device::id).toList())
                .toList();
    }

    /** With {@code missing_as_off}, an agent reports a machine that it cannot find as off. */
    private boolean isReadable(Device device) {
        String missingAsOff = device.parameters().getOrDefault("missing_as_off", "");
        return device.canBeOperatedBy(known.me()) && !Booleans.parse(missingAsOff, !missingAsOff.isEmpty());
    }

    private boolean wasAttempted(NodeId worker) {
        return known.state.fencings().containsKey(worker)
                || known.state.fencing().demand(worker).map(Demand::tries).orElse(1) > 0;
    }

    void received(Event.PowerRead reading) {
        String device = reading.device();
        SortedMap<NodeId, Loss> asked = inProgress.remove(device);
        if (asked == null) {
            return;
        }
        asked.forEach((worker, loss) -> {
            loss.attempted |= !loss.isOff() && wasAttempted(worker);
            if (reading.off().contains(worker)) {
                loss.offAt.add(device);
            } else if (!loss.isOff()) {
                loss.offAt.remove(device);
            }
        });
        schedules.computeIfPresent(
                device,
                (id, last) -> new Schedule(
                        known.nowMillis + last.pauseMillis(), Math.min(LONGEST_PAUSE_MILLIS, 2 * last.pauseMillis())));
    }
}
