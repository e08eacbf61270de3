package org.systole.simulator.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.cib.change.NodesChange.Pace;
import org.systole.core.command.FencingTools;
import org.systole.core.controller.NodeController;
import org.systole.core.controller.event.ControllerSettings;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.planning.PlanMaker;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.node.sync.Tempo;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.machine.NodesChanges;

/** One process of Systole: the product's controller, with its effects executed on a simulated machine. */
public final class NodeProcess implements Effect.Visitor<Void> {
    private static final long TICK_MILLIS = 500;
    private static final int MOST_PLANS = 100;
    private static final long CLOCK_ROUND_MILLIS = 5000;
    private static final long SETTINGS_MILLIS = 1000;

    private final SimulatedCluster cluster;
    private final Machine machine;
    private final NodeController controller;
    private final PlanMaker planner = new PlanMaker(new PolicyBrain());
    private final ProcessFencing fencing;
    private final OperationExecutor operations;
    private final SimulatedAccess access;
    private final List<Runnable> held = new ArrayList<>();
    private final NodeLink link;
    private final Tempo tempo;
    private Incarnation incarnation;
    private boolean alive = true;
    private boolean paused;

    private int plansSinceChange;
    private long lastChange;
    private List<Object> timings = List.of();

    NodeProcess(SimulatedCluster cluster, Machine machine) {
        this.cluster = cluster;
        this.machine = machine;
        this.incarnation = cluster.nextIncarnation(machine);
        this.link = machine.worker ? new WorkerLink(cluster, this) : new VoterLink(cluster, this);
        this.tempo = new Tempo(link.settings, link::setTimings);
        this.controller = new NodeController(
                ControllerSettings.of(machine.node, link.settings.nodes(), cluster.setup.initdead()),
                new PolicyBrain(),
                incarnation);
        this.fencing = new ProcessFencing(cluster, this);
        this.access = new SimulatedAccess(cluster, this);
        this.operations = new OperationExecutor(cluster, this, fencing);
    }

    void start() {
        tell(new Event.ActivityRestored(List.copyOf(machine.records.values())));
        publishCapabilities();
        link.start();
        tick();
        readClocks();
    }

    void end() {
        alive = false;
        held.clear();
        link.end();
    }

    void applied(Position position, ClusterState state) {
        state.node(node()).incarnation().ifPresent(own -> machine.counter = Math.max(machine.counter, own.counter()));
        access.applied(state);
        tell(new Event.StateAdvanced(position, state));
        state.roll().pace().ifPresent(pace -> followTimings(pace, NodesChanges.inStep(state)));
    }

    /** Only timings that have lasted for a moment count, so that a replay of the Raft log changes nothing. */
    private void followTimings(Pace pace, boolean agreed) {
        List<Object> wanted = List.of(pace, agreed);
        if (!wanted.equals(timings)) {
            timings = wanted;
            after(SETTINGS_MILLIS, () -> {
                if (wanted.equals(timings)) {
                    machine.pace = Optional.of(pace);
                    if (tempo.take(pace, agreed)) {
                        publishCapabilities();
                    }
                }
            });
        }
    }

    /** The heartbeat timeout that this process uses now. */
    public long deadtimeMillis() {
        return tempo.deadtime().toMillis();
    }

    public NodeId node() {
        return machine.node;
    }

    public Machine machine() {
        return machine;
    }

    public NodeController controller() {
        return controller;
    }

    public SimulatedAccess access() {
        return access;
    }

    FencingTools fencing() {
        return fencing;
    }

    public Incarnation incarnation() {
        return incarnation;
    }

    public boolean isAlive() {
        return alive;
    }

    public boolean isPaused() {
        return paused;
    }

    NodeLink link() {
        return link;
    }

    Optional<VoterLink> voter() {
        return link instanceof VoterLink voter ? Optional.of(voter) : Optional.empty();
    }

    /** What this machine's wall clock shows. */
    long wallMillis() {
        return cluster.wallMillis() + 1000 * machine.clockOffsetSeconds;
    }

    /** Runs a task of this process: now, when a pause ends, or never if the process has ended. */
    void run(Runnable task) {
        if (alive && paused) {
            held.add(task);
        } else if (alive) {
            task.run();
        }
    }

    void after(long millis, Runnable task) {
        cluster.agenda.after(millis, () -> run(task));
    }

    public void tell(Event event) {
        run(() -> {
            controller.handle(event, cluster.agenda.now(), wallMillis() / 1000).forEach(effect -> effect.accept(this));
            access.stepped();
        });
    }

    private void tick() {
        tell(new Event.Tick());
        after(TICK_MILLIS, this::tick);
    }

    private void readClocks() {
        for (NodeProcess other : cluster.processes()) {
            if (cluster.network.reaches(node(), other.node())) {
                tell(new Event.ClockRead(other.node(), other.wallMillis(), cluster.agenda.now()));
            }
        }
        after(CLOCK_ROUND_MILLIS, this::readClocks);
    }

    public void publishCapabilities() {
        SortedSet<String> offered = new TreeSet<>();
        if (machine.witness) {
            offered.add(Capabilities.WITNESS);
        } else {
            offered.addAll(fencing.capabilities());
            offered.addAll(machine.faults.undeployed ? List.of() : SimulatedAgent.TYPES);
            SimulatedAgent.TYPES.forEach(type -> offered.add(Capabilities.monitorWord(type, Duration.ofSeconds(4))));
        }
        offered.add(tempo.word());
        offered.addAll(link.capabilities());
        tell(new Event.AgentsChanged(offered));
    }

    void viewChanged(View view) {
        cluster.trace(() -> node() + " has the view " + view.members().keySet());
        cluster.viewChanged();
        tell(new Event.ServiceNetwork(machine.carrier));
        tell(new Event.ViewChanged(view));
    }

    /** The process freezes, as in a long garbage collection. Its services keep running. */
    public void pause(long millis) {
        if (paused) {
            return;
        }
        paused = true;
        cluster.record(Observation.Kind.UNREACHABLE, node(), "", "is paused");
        cluster.network.changed();
        cluster.busyWithin(millis, millis, () -> {
            paused = false;
            if (millis > deadtimeMillis()) {
                tell(new Event.Paused(millis));
            }
            List<Runnable> waiting = List.copyOf(held);
            held.clear();
            waiting.forEach(this::run);
            if (alive) {
                cluster.network.resumed(this, millis);
            }
        });
    }

    void serviceEnded(String resource) {
        operations.serviceEnded(resource);
    }

    @Override
    public Void submit(Effect.Submit effect) {
        link.submit(effect.entry(), result -> tell(new Event.Submitted(effect.ticket(), result)));

        return null;
    }

    @Override
    public Void operate(Effect.Operate effect) {

        operations.operate(effect);
        return null;
    }

    @Override
    public Void recordActivity(Effect.RecordActivity effect) {
        machine.records.compute(
                effect.resource(), (resource, before) -> effect.record().orElse(null));
        return null;
    }

    @Override
    public Void watch(Effect.Watch effect) {
        operations.watch(effect);
        return null;
    }

    @Override
    public Void unwatch(Effect.Unwatch effect) {
        operations.unwatch(effect.key());
        return null;
    }

    @Override
    public Void fence(Effect.Fence effect) {
        fencing.effects.fence(effect);
        return null;
    }

    @Override
    public Void takeOver(Effect.TakeOver effect) {
        fencing.effects.takeOver(effect);
        return null;
    }

    @Override
    public Void proveDevice(Effect.ProveDevice effect) {
        fencing.effects.proveDevice(effect);
        return null;
    }

    @Override
    public Void readPower(Effect.ReadPower effect) {
        fencing.effects.readPower(effect);
        return null;
    }

    @Override
    public Void feedWatchdog(Effect.FeedWatchdog effect) {
        fencing.feedWatchdog();
        return null;
    }

    @Override
    public Void findSeed(Effect.FindSeed effect) {
        after(5, () -> tell(cluster.provisioning.seed()));
        return null;
    }

    @Override
    public Void reply(Effect.Reply effect) {
        access.replied(effect.ticket(), effect.answer());
        return null;
    }

    @Override
    public Void newLife(Effect.NewLife effect) {
        after(1, () -> {
            incarnation = cluster.nextIncarnation(machine);
            tell(new Event.LifeBegan(incarnation));
            link.rejoin(incarnation);
        });
        return null;
    }

    @Override
    public Void leave(Effect.Leave effect) {
        cluster.trace(() -> node() + " exits: " + effect.why());
        if (effect.stopsWatchdog()) {
            fencing.stopWatchdog();
        }
        after(1, () -> cluster.endProcess(node(), "clean"));
        return null;
    }

    @Override
    public Void announce(Effect.Announce effect) {
        return null;
    }

    /** Mostly at once, and sometimes so late that much has changed. */
    @Override
    public Void makePlan(Effect.MakePlan effect) {
        plansSinceChange = cluster.lastActivity() == lastChange ? plansSinceChange + 1 : 0;
        lastChange = cluster.lastActivity();
        if (plansSinceChange == MOST_PLANS) {
            cluster.report("spins", node() + " makes plan after plan, although nothing changes");
        }
        Event planned = new Event.Planned(effect.request(), Optional.of(planner.make(effect.request())), "");
        cluster.agenda.within(
                1, cluster.agenda.chance(0.05) ? 400 : cluster.setup.number("plan-ms", 40), () -> tell(planned));
        return null;
    }

    @Override
    public Void resetMachine(Effect.ResetMachine effect) {
        after(1, () -> cluster.reset(node(), "reset"));
        return null;
    }

    @Override
    public Void say(Effect.Say effect) {
        cluster.records.logged(node(), effect.text());
        if (effect.level() != Effect.Say.Level.DEBUG) {
            cluster.trace(() -> node() + " logs: " + effect.text());
        }
        return null;
    }
}
