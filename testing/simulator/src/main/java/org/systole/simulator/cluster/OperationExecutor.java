package org.systole.simulator.cluster;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.state.secret.SecretReferences;

/** Runs the operations and the recurring monitors of one process, one at a time for each resource. */
final class OperationExecutor {
    private final SimulatedCluster cluster;
    private final NodeProcess process;
    private final ProcessFencing fencing;
    private final SimulatedAgent agent;
    private final SortedMap<ResourceId, Deque<Effect.Operate>> queues = new TreeMap<>();
    private final SortedSet<Event.MonitorKey> monitors = new TreeSet<>();
    private final SortedSet<ResourceId> startedDevices = new TreeSet<>();

    OperationExecutor(SimulatedCluster cluster, NodeProcess process, ProcessFencing fencing) {
        this.cluster = cluster;
        this.process = process;
        this.fencing = fencing;
        this.agent = new SimulatedAgent(cluster, process);
    }

    void operate(Effect.Operate effect) {
        Deque<Effect.Operate> queue =
                queues.computeIfAbsent(effect.intent().resource(), resource -> new ArrayDeque<>());
        queue.add(effect);
        if (queue.size() == 1) {
            begin(queue);
        }
    }

    private void begin(Deque<Effect.Operate> queue) {
        Effect.Operate effect = queue.element();
        Intent intent = effect.intent();
        String action = intent.isProbe() ? "probe" : intent.operation();
        Optional<Definition> definition = effect.definition().or(() -> configured(intent.resource()));
        if (repeatsInconclusiveProbe(intent)) {
            process.after(1, () -> end(queue, SimulatedAgent.exit(5)));
            return;
        }
        long millis = 1;
        if (definition.filter(known -> !known.fencing()).isPresent() && !process.machine().faults.undeployed) {
            cluster.record(
                    Observation.Kind.CALLED, process.node(), intent.resource().value(), action);
            millis = Math.min(
                    intent.timeoutMillis() - 1,
                    agent.durationMillis(intent.resource().value(), action));
            long now = cluster.agenda.now();
            cluster.calls.add(new AgentCall(process.node(), intent.resource().value(), action, now, now + millis));
        }
        boolean timesOut = action.equals("start")
                && definition.filter(Definition::fencing).isPresent()
                && !fencing.reaches(intent.resource().value());
        Runnable end = () -> {
            if (process.isAlive()) {
                Event.Execution result = call(intent.resource(), definition, action, intent.peer());
                process.run(() -> end(queue, result));
            }
        };
        if (timesOut) {
            // With start-failure-is-fatal=false, this repeats for as long as the device is down.
            cluster.agenda.after(intent.timeoutMillis(), end);
        } else {
            cluster.busyWithin(millis, millis, end);
        }
    }

    private void end(Deque<Effect.Operate> queue, Event.Execution result) {
        Effect.Operate ended = queue.remove();
        if (!queue.isEmpty()) {
            begin(queue);
        }
        process.tell(new Event.OperationEnded(ended.id(), result));
    }

    /** Like a monitor that keeps failing, this is no new event, and the cluster can be at rest meanwhile. */
    private boolean repeatsInconclusiveProbe(Intent intent) {
        return intent.isProbe()
                && !process.machine().faults.undeployed
                && process.machine()
                        .faults
                        .withoutProgram
                        .contains(intent.resource().value())
                && process.controller()
                        .state()
                        .node(process.node())
                        .capabilities()
                        .isInconclusive(intent.resource());
    }

    private Optional<Definition> configured(ResourceId resource) {
        return process.controller().state().view().primitive(resource).map(Primitive::definition);
    }

    private Event.Execution call(ResourceId resource, Optional<Definition> definition, String action, String peer) {
        if (definition.isEmpty()) {
            return new Event.Execution(
                    false, OperationRecord.Ended.ERROR, 5, "the configuration has no " + resource, 0);
        }
        if (definition.get().fencing()) {
            return SimulatedAgent.exit(callDevice(resource, action));
        }
        if (process.machine().faults.undeployed) {
            return new Event.Execution(true, OperationRecord.Ended.NOT_INSTALLED, 5, "the agent is not deployed", 0);
        }
        SortedMap<String, String> revealed = new TreeMap<>(SecretReferences.forInstance(
                process.controller().state(),
                process.node(),
                resource,
                definition.get().parameters()));
        return agent.call(new SimulatedAgent.Call(resource.value(), definition.get(), revealed, action, peer));
    }

    private int callDevice(ResourceId device, String action) {
        if (action.equals("stop")) {
            startedDevices.remove(device);
            return 0;
        }
        if (action.equals("probe")) {
            return startedDevices.contains(device) ? 0 : 7;
        }
        if (!fencing.reaches(device.value())) {
            return 1;
        }
        startedDevices.add(device);
        return 0;
    }

    void watch(Effect.Watch effect) {
        monitors.add(effect.key());
        process.after(effect.startDelay().toMillis() + 10 + cluster.agenda.pick(300), () -> repeat(effect.key()));
    }

    void unwatch(Event.MonitorKey key) {
        monitors.remove(key);
    }

    private void repeat(Event.MonitorKey key) {
        if (monitors.contains(key)) {
            monitor(key);
            process.after(key.intervalMillis(), () -> repeat(key));
        }
    }

    private void monitor(Event.MonitorKey key) {
        if (monitors.contains(key)
                && queues.getOrDefault(key.resource(), new ArrayDeque<>()).isEmpty()) {
            Optional<Definition> definition = Optional.ofNullable(process.controller()
                            .state()
                            .node(process.node())
                            .resources()
                            .get(key.resource()))
                    .flatMap(ResourceRecord::definition)
                    .or(() -> configured(key.resource()));
            process.tell(new Event.MonitorEnded(key, call(key.resource(), definition, "monitor", "")));
        }
    }

    /** The kernel reports the end of some services at once. The others are found by their next monitor. */
    void serviceEnded(String resource) {
        long millis = cluster.agenda.chance(0.5) ? 20 : 4000;
        cluster.busyWithin(
                1,
                millis,
                () -> process.run(() -> List.copyOf(monitors).stream()
                        .filter(key -> key.resource().value().equals(resource))
                        .forEach(this::monitor)));
    }
}
