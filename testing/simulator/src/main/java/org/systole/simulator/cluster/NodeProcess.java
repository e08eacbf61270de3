package org.systole.simulator.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.NodesChange.Pace;
import org.systole.cib.load.InitialOptions;
import org.systole.core.controller.ControllerSettings;
import org.systole.core.controller.Effect;
import org.systole.core.controller.Event;
import org.systole.core.controller.NodeController;
import org.systole.core.controller.PlanMaker;
import org.systole.core.controller.PolicyBrain;
import org.systole.core.model.Incarnation;
import org.systole.core.model.View;
import org.systole.core.state.Capabilities;
import org.systole.core.state.EntryCodec;
import org.systole.simulator.SimulatedLog;

/** One process of Systole: the product's controller, with its effects executed on a simulated machine. */
public final class NodeProcess implements Effect.Visitor<Void> {
    private static final long TICK_MILLIS = 500;
    private static final int MOST_PLANS = 100;
    private static final long CLOCK_ROUND_MILLIS = 5000;
    private static final String EMPTY_CIB =
            "<cib admin_epoch='0' epoch='1' num_updates='0' validate-with='pacemaker-3.9'>"
                    + "<configuration><crm_config/><nodes/><resources/><constraints/></configuration><status/></cib>";

    private final SimulatedCluster cluster;
    private final Machine machine;
    private final NodeController controller;
    private final PlanMaker planner = new PlanMaker(new PolicyBrain());
    private final ProcessFencing fencing;
    private final OperationExecutor operations;
    private final SimulatedAccess access;
    private final List<Runnable> held = new ArrayList<>();
    private SimulatedLog.Replica replica;
    private Incarnation incarnation;
    private boolean alive = true;
    private boolean paused;
    private long views;
    private int plansSinceChange;
    private long lastChange;

    NodeProcess(SimulatedCluster cluster, Machine machine) {
        this.cluster = cluster;
        this.machine = machine;
        this.incarnation = cluster.nextIncarnation(machine);
        this.controller = new NodeController(
                ControllerSettings.of(machine.node, cluster.nodes(), cluster.setup.initdead()),
                new PolicyBrain(),
                incarnation);
        this.fencing = new ProcessFencing(cluster, this);
        this.access = new SimulatedAccess(cluster, this);
        this.operations = new OperationExecutor(cluster, this, fencing);
    }

    void start() {
        replica = cluster.log.open(
                machine.node,
                (position, state) -> run(() -> {
                    access.applied(state);
                    tell(new Event.StateAdvanced(position, state));
                }),
                leadership -> tell(new Event.LeadershipChanged(leadership)));
        tell(new Event.ActivityRestored(List.copyOf(machine.records.values())));
        publishCapabilities();
        tick();
        readClocks();
    }

    void end() {
        alive = false;
        held.clear();
        cluster.log.closeUnnoticed(machine.node);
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

    public Incarnation incarnation() {
        return incarnation;
    }

    public boolean isAlive() {
        return alive;
    }

    public boolean isPaused() {
        return paused;
    }

    boolean isCurrent() {
        return replica.isCurrent();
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
        if (cluster.isWitness(node())) {
            offered.add(Capabilities.WITNESS);
        } else {
            offered.addAll(fencing.capabilities());
            offered.addAll(machine.faults.undeployed ? List.of() : SimulatedAgent.TYPES);
        }
        long deadtime = cluster.setup.deadtimeMillis();
        offered.add(Capabilities.word(controller.state().roll().pace().orElse(new Pace(deadtime / 6, deadtime))));
        tell(new Event.AgentsChanged(offered));
    }

    void viewChanged(TreeMap<NodeId, Incarnation> members) {
        cluster.trace(() -> node() + " has the view " + members.keySet());
        tell(new Event.ServiceNetwork(machine.carrier));
        tell(new Event.ViewChanged(new View(++views, members)));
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
            if (millis > cluster.setup.deadtimeMillis()) {
                tell(new Event.Paused(millis));
            }
            List<Runnable> waiting = List.copyOf(held);
            held.clear();
            waiting.forEach(this::run);
            if (alive) {
                cluster.network.resumed(this);
            }
        });
    }

    void serviceEnded(String resource) {
        operations.serviceEnded(resource);
    }

    @Override
    public Void submit(Effect.Submit effect) {
        byte[] entry = EntryCodec.encode(effect.entry());
        Consumer<Event.Submission> then = result -> tell(new Event.Submitted(effect.ticket(), result));
        Optional<NodeId> leader = replica.leadership().leader();
        if (replica.leadership().self()) {
            cluster.log.propose(
                    node(),
                    entry,
                    result -> after(0, () -> {
                        if (result.how() != Event.Submission.How.UNKNOWN
                                && cluster.log.leader().equals(leader)) {
                            replica.applyAll();
                        }
                        then.accept(result);
                    }));
        } else if (leader.isPresent() && cluster.network.reaches(node(), leader.get())) {
            cluster.agenda.within(1, 10, () -> cluster.log.propose(leader.get(), entry, then));
        } else {
            after(
                    300,
                    () -> then.accept(new Event.Submission(Event.Submission.How.UNKNOWN, "no answer from the leader")));
        }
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
        fencing.fence(effect);
        return null;
    }

    @Override
    public Void takeOver(Effect.TakeOver effect) {
        fencing.takeOver(effect);
        return null;
    }

    @Override
    public Void proveDevice(Effect.ProveDevice effect) {
        fencing.prove(effect);
        return null;
    }

    @Override
    public Void readPower(Effect.ReadPower effect) {
        fencing.readPower(effect);
        return null;
    }

    @Override
    public Void feedWatchdog(Effect.FeedWatchdog effect) {
        fencing.feedWatchdog();
        return null;
    }

    @Override
    public Void findSeed(Effect.FindSeed effect) {
        try {
            Element cib = InitialOptions.apply(
                    Xml.parse("cib.xml", EMPTY_CIB), cluster.setup.founders().size());
            after(5, () -> tell(new Event.SeedFound(cib, "00000000-0000-0000-0000-000000000000")));
            return null;
        } catch (Xml.Malformed e) {
            throw new IllegalStateException(e);
        }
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
            cluster.network.changed();
        });
        return null;
    }

    @Override
    public Void leave(Effect.Leave effect) {
        cluster.trace(() -> node() + " exits: " + effect.why());
        fencing.leave();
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
        cluster.agenda.within(1, cluster.agenda.chance(0.05) ? 400 : 4, () -> tell(planned));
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
