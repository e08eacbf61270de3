package org.systole.simulator.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.change.NodesChange.Pace;
import org.systole.core.model.Incarnation;
import org.systole.core.request.Verb;
import org.systole.core.state.Life;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.simulator.Agenda;
import org.systole.simulator.SimulatedLog;

/** The machines of one cluster, their processes, and the virtual clock that drives them. Used by one thread. */
public final class SimulatedCluster implements ObservedCluster, SimulatedLog.Environment {
    /** The wall time at which every simulation begins. */
    private static final long EPOCH_MILLIS = 1_700_000_000_000L;

    public final Setup setup;
    public final Agenda agenda;
    public final SimulatedLog log;
    public final Network network;
    public final FenceDevices devices;
    public final Provisioning provisioning;

    /** The requests that commands have submitted, in order. */
    public final List<Verb> requests = new ArrayList<>();

    /** The calls to agents, in order. */
    public final List<AgentCall> calls = new ArrayList<>();

    public final CommandRecords records = new CommandRecords();

    private final SortedMap<NodeId, Machine> machines = new TreeMap<>();
    private final SortedMap<NodeId, NodeProcess> processes = new TreeMap<>();
    private final List<Consumer<Observation>> observers = new ArrayList<>();
    private final Consumer<Violation> violations;
    private final Optional<Consumer<String>> trace;

    private int pendingTasks;
    private long lastActivity;
    private boolean halted;

    /** @param trace receives a line for everything that happens */
    public SimulatedCluster(Setup setup, Consumer<Violation> violations, Optional<Consumer<String>> trace) {
        this.setup = setup;
        this.violations = violations;
        this.trace = trace;
        this.agenda = new Agenda(new SplittableRandom(setup.seed()).nextLong());
        setup.machines().forEach(node -> machines.put(node, new Machine(node)));
        this.log = new SimulatedLog(agenda, this, setup.founders());
        setup.founders().forEach(node -> machine(node).witness = setup.isWitness(node));
        this.provisioning = new Provisioning(this);
        this.network = new Network(this);
        this.devices = new FenceDevices(this);
        log.listen((before, entry, after) -> {
            lastActivity = agenda.now();
            trace(() -> "log: " + entry.getClass().getSimpleName());
        });
        replicate();
    }

    private void replicate() {
        if (processes.values().stream()
                .anyMatch(process ->
                        process.voter().filter(voter -> !voter.isCurrent()).isPresent())) {
            log.trickle();
        }
        agenda.after(50, this::replicate);
    }

    @Override
    public Setup setup() {
        return setup;
    }

    // ---- the committed state

    @Override
    public Optional<NodeId> leader() {
        return log.leader();
    }

    @Override
    public Element configuration() {
        return log.committed().configuration();
    }

    @Override
    public void observeConfiguration(Consumer<Element> observer) {
        log.listen((before, entry, after) -> {
            if (!before.configuration().equals(after.configuration())) {
                observer.accept(after.configuration());
            }
        });
    }

    @Override
    public Element tickets() {
        return log.committed().tickets();
    }

    @Override
    public Map<String, String> transientAttributes(NodeId node) {
        return log.committed().node(node).attributes();
    }

    @Override
    public boolean isMember(NodeId node) {
        return process(node)
                .filter(process -> !process.isPaused()
                        && process.controller().quorate()
                        && log.committed().node(node).isLiving(process.incarnation()))
                .isPresent();
    }

    @Override
    public boolean isSettled(NodeId node) {
        return isMember(node)
                ? !log.committed().node(node).draining()
                : log.committed().node(node).life() == Life.DOWN;
    }

    // ---- time

    @Override
    public long now() {
        return agenda.now();
    }

    @Override
    public long wallMillis() {
        return EPOCH_MILLIS + agenda.now();
    }

    /** Runs until the condition holds, the time is over or the simulation is halted. Returns the condition. */
    public boolean advanceUntil(long millis, BooleanSupplier condition) {
        boolean[] over = {false};
        agenda.after(millis, () -> over[0] = true);
        while (!over[0] && !halted && !condition.getAsBoolean()) {
            agenda.step();
        }
        return condition.getAsBoolean();
    }

    public void advance(long millis) {
        advanceUntil(millis, () -> false);
    }

    /** Ends every wait, now and later. */
    public void halt() {
        halted = true;
    }

    public boolean isHalted() {
        return halted;
    }

    /** When a machine or the Raft log last changed, or something in progress ended. */
    public long lastActivity() {
        return lastActivity;
    }

    /** A worker receives a new view later than the voters, so the cluster is not at rest yet. */
    void viewChanged() {
        lastActivity = agenda.now();
    }

    // ---- observations

    @Override
    public List<AgentCall> calls() {
        return calls;
    }

    @Override
    public void observe(Consumer<Observation> observer) {
        observers.add(observer);
    }

    public void record(Observation.Kind kind, NodeId node, String resource, String detail) {
        Observation observation = new Observation(agenda.now(), kind, node, resource, detail);
        lastActivity = agenda.now();
        trace(observation::toString);
        observers.forEach(observer -> observer.accept(observation));
    }

    public void trace(Supplier<String> line) {
        trace.ifPresent(out -> out.accept("%8.3f  %s".formatted(agenda.now() / 1000.0, line.get())));
    }

    @Override
    public void report(String kind, String text) {
        trace(() -> "VIOLATION " + kind + ": " + text);
        violations.accept(new Violation(kind, text));
    }

    @Override
    public void violation(String what) {
        report("raft", what);
    }

    // ---- machines

    @Override
    public Machine machine(NodeId node) {
        return machines.get(node);
    }

    @Override
    public Collection<Machine> machines() {
        return machines.values();
    }

    @Override
    public List<NodeId> nodes() {
        return provisioning.nodes();
    }

    /** The nodes that are no workers, whether or not they have a vote now. */
    public List<NodeId> voters() {
        return nodes().stream().filter(node -> !isWorker(node)).toList();
    }

    public boolean isWorker(NodeId node) {
        return machine(node).worker;
    }

    @Override
    public boolean hasWorkersKey(NodeId node) {
        return isWorker(node) && setup.has("workers-key");
    }

    @Override
    public boolean isWitness(NodeId node) {
        return machine(node).witness || log.committed().roll().witnesses().contains(node);
    }

    /** The timings that were set last. */
    public Pace pace() {
        return log.committed()
                .roll()
                .pace()
                .orElseGet(() -> new Pace(setup.deadtimeMillis() / 6, setup.deadtimeMillis()));
    }

    /** Does nothing unless the machine is off, works and gets power. */
    public void boot(NodeId node) {
        Machine machine = machine(node);
        if (machine.power || machine.broken || !devices.suppliesPower(machine)) {
            return;
        }
        machine.power = true;
        machine.boot++;
        record(Observation.Kind.BOOTED, node, "", "");
        long longest = setup.number("boot-ms", 2000);
        startProcessWithin(node, longest / 4, longest);
    }

    /** Switches the machine off. For the causes, see {@link Observation.Kind#POWER_LOST} */
    public void cutPower(NodeId node, String cause) {
        Machine machine = machine(node);
        if (!machine.power) {
            return;
        }
        record(Observation.Kind.POWER_LOST, node, "", cause);
        machine.power = false;
        List.copyOf(machine.services.keySet()).forEach(resource -> endService(node, resource, "with its machine"));
        machine.records.clear();
        machine.clients.clear();
        endProcess(node, "with its machine");
    }

    public void reset(NodeId node, String cause) {
        cutPower(node, cause);
        boot(node);
    }

    /** The service ends without a stop. */
    public void endService(NodeId node, String resource, String why) {
        if (machine(node).services.remove(resource) != null) {
            record(Observation.Kind.DIED, node, resource, why);
            process(node).ifPresent(process -> process.serviceEnded(resource));
        }
    }

    /** An operator starts a service without the cluster. */
    public void startService(NodeId node, String resource) {
        machine(node).services.putIfAbsent(resource, new Machine.Service(new TreeMap<>()));
    }

    /** Whether the resource is recorded as stopped on the node, and not merely as not installed. */
    public boolean hasFoundStopped(NodeId node, String resource) {
        ResourceRecord record = log.committed().node(node).resources().get(new ResourceId(resource));
        return record != null && record.certainlyInactive() && !record.saidNotInstalled();
    }

    /** An operator moves a service without the cluster, if that runs on one other machine. */
    public void moveService(NodeId node, String resource) {
        List<Machine> sources =
                machines().stream().filter(machine -> machine.runs(resource)).toList();
        if (sources.size() == 1 && machine(node).power && !machine(node).runs(resource)) {
            Machine.Service service = sources.getFirst().services.get(resource);
            endService(sources.getFirst().node, resource, "was moved by hand");
            machine(node).services.put(resource, service);
        }
    }

    /** An operator repairs the machine and its cables, and starts what is not running. No outlet is switched on. */
    public void repair(NodeId node) {
        Machine machine = machine(node);
        machine.broken = false;
        machine.faults.clear();
        process(node).ifPresent(NodeProcess::publishCapabilities);
        network.move(node, 0, true);
        if (machine.power) {
            startProcess(node);
        } else if (nodes().contains(node)) {
            boot(node);
        }
    }

    @Override
    public boolean isDamaged(NodeId node) {
        Machine machine = machine(node);
        return machine.broken
                || machine.partition != 0
                || machine.faults.canFail()
                || machine.faults.checksHang
                || (!isRunning(node) && devices.suppliesPower(machine));
    }

    // ---- processes

    @Override
    public boolean isRunning(NodeId node) {
        return processes.containsKey(node);
    }

    public Optional<NodeProcess> process(NodeId node) {
        return Optional.ofNullable(processes.get(node));
    }

    public List<NodeProcess> processes() {
        return List.copyOf(processes.values());
    }

    /** Starts Systole later, unless the machine reboots before. */
    public void startProcessWithin(NodeId node, long low, long high) {
        int boot = machine(node).boot;
        busyWithin(low, high, () -> {
            if (machine(node).boot == boot) {
                startProcess(node);
            }
        });
    }

    public void startProcess(NodeId node) {
        if (machine(node).power && provisioning.mayStart(node) && !processes.containsKey(node)) {
            NodeProcess process = new NodeProcess(this, machine(node));
            processes.put(node, process);
            record(Observation.Kind.PROCESS_STARTED, node, "", "");
            process.start();
            network.changed();
        }
    }

    /** Ends Systole's process. For the reasons, see {@link Observation.Kind#PROCESS_ENDED} */
    public void endProcess(NodeId node, String why) {
        NodeProcess process = processes.remove(node);
        if (process != null) {
            record(Observation.Kind.PROCESS_ENDED, node, "", why);
            process.end();
            network.processEnded(process);
        }
    }

    Incarnation nextIncarnation(Machine machine) {
        long lowest = machine.worker ? wallMillis() / 1000 + machine.clockOffsetSeconds : 0;
        machine.counter = Math.max(machine.counter, lowest) + 1;
        return new Incarnation(machine.uuid(), machine.bootId(), machine.counter);
    }

    // ---- what is still to happen

    /** Like {@link Agenda#within}, but the cluster is not at rest until the task has run. */
    public void busyWithin(long low, long high, Runnable task) {
        pendingTasks++;
        agenda.within(low, high, () -> {
            pendingTasks--;
            lastActivity = agenda.now();
            task.run();
        });
    }

    @Override
    public boolean isBusy() {
        return pendingTasks > 0;
    }

    // ---- the Raft log's view of the network

    @Override
    public boolean connected(NodeId a, NodeId b) {
        return network.reaches(a, b);
    }

    @Override
    public boolean isMute(NodeId node) {
        return false;
    }
}
