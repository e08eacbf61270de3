package org.systole.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.controller.NodeController;
import org.systole.core.controller.event.ControllerSettings;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Event.Execution;
import org.systole.core.controller.event.Event.MonitorKey;
import org.systole.core.controller.planning.PlanMaker;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Fencing;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.OperationRecord.Ended;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.policy.Plan;

/** One process of the cluster software on one machine: the real controller, its edges simulated. */
final class SimulatedNode implements Effect.Visitor<Void> {
    private static final int RC_NOT_RUNNING = 7;

    final NodeId node;
    private final Simulation simulation;
    private final Agenda agenda;
    private final World world;
    private final Answers answers;
    private final SimulatedAgents agents;
    private final Given.Reader reader = new Given.Reader();
    private final SimulatedTakeover takeover;
    private final NodeController controller;
    private final PlanMaker planner;
    private final SortedMap<MonitorKey, Boolean> monitors = new TreeMap<>();
    private final List<Event> held = new ArrayList<>();
    private SimulatedLog.Replica replica;
    private Incarnation incarnation;
    final long began;
    boolean alive = true;
    boolean paused;
    private long pausedSince;
    private long views;

    SimulatedNode(Simulation simulation, NodeId node, Incarnation incarnation, ControllerSettings settings) {
        this.simulation = simulation;
        this.agenda = simulation.agenda;
        this.world = simulation.world;
        this.answers = new Answers(simulation.agenda, simulation.coverage);
        this.node = node;
        this.began = simulation.agenda.now();
        this.agents = new SimulatedAgents(simulation, node);
        this.takeover = new SimulatedTakeover(simulation, this);
        this.incarnation = incarnation;
        this.planner = new PlanMaker(simulation.brain.get());
        this.controller = new NodeController(settings, simulation.brain.get(), incarnation);
    }

    /** The process begins: it joins the log and says which agents it has. */
    void start() {
        tell(new Event.ActivityRestored(List.copyOf(world.machine(node).records.values())));
        replica = simulation.log.open(
                node,
                (Position p, ClusterState s) -> tell(new Event.StateAdvanced(p, s)),
                l -> tell(new Event.LeadershipChanged(l)));
        tell(new Event.AgentsChanged(simulation.agentsOf(node)));
        tick();
    }

    NodeController controller() {
        return controller;
    }

    Incarnation incarnation() {
        return incarnation;
    }

    /** Whether it has applied entries that the voters' log no longer has. */
    boolean hasDiverged() {
        return replica != null && replica.diverged;
    }

    private void tick() {
        boolean reachesLeader = simulation
                .log
                .leader()
                .filter(leader -> world.connected(node, leader))
                .isPresent();
        if (alive && !paused && hasDiverged() && reachesLeader) {
            simulation.killProcess(node);
            agenda.within(100, 3000, () -> simulation.startProcess(node));
        }
        if (alive) {
            tell(new Event.Tick());
            readClocks();
            agenda.after(500, this::tick);
        }
    }

    /** What the clocks of the others show, as far as they answer. */
    private void readClocks() {
        for (SimulatedNode other : List.copyOf(simulation.processes().values())) {
            if (other != this && !other.paused && world.connected(node, other.node) && agenda.now() % 5000 < 500) {
                long shown = simulation.seconds() + world.machine(other.node).clockOff;
                tell(new Event.ClockRead(other.node, shown * 1000, agenda.now()));
            }
        }
    }

    void tell(Event event) {
        if (!alive) {
            return;
        }
        if (paused) {
            held.add(event);
            return;
        }
        simulation.handled();
        for (Effect effect :
                controller.handle(event, agenda.now(), simulation.seconds() + world.machine(node).clockOff)) {
            effect.accept(this);
        }
        simulation.check(this);
    }

    void viewChanged(TreeMap<NodeId, Incarnation> members) {
        tell(new Event.ViewChanged(new View(++views, members)));
    }

    void pause() {
        paused = true;
        simulation.causes.add(node, "it was paused");
        pausedSince = agenda.now();
    }

    void resume() {
        paused = false;
        long unnoticed = simulation.watchdogs.isPresent() ? Watchdogs.DEADTIME : 500;
        if (alive && agenda.now() - pausedSince > unnoticed) {
            tell(new Event.Paused(agenda.now() - pausedSince));
        }
        List<Event> waiting = List.copyOf(held);
        held.clear();
        waiting.forEach(this::tell);
    }

    /** The process ends without a word; what it started goes on running. */
    void kill() {
        alive = false;
        held.clear();
        world.machine(node).operating.clear();
        simulation.log.close(node);
    }

    @Override
    public Void submit(Effect.Submit effect) {
        byte[] entry = org.systole.core.state.codec.EntryCodec.encode(effect.entry());
        if (replica.leadership().self()) {
            simulation.log.propose(node, entry, s -> tell(new Event.Submitted(effect.ticket(), s)));
        } else {
            simulation.forward(this, entry, s -> tell(new Event.Submitted(effect.ticket(), s)));
        }
        return null;
    }

    @Override
    public Void operate(Effect.Operate effect) {
        Intent intent = effect.intent();
        String service = intent.resource().value();
        simulation.tale(node + " begins " + effect.id() + " " + intent.operation() + " " + service);
        if (Configurations.isDevice(service)) {
            perform(effect, () -> done(intent.isProbe() ? RC_NOT_RUNNING : 0));
            return null;
        }
        Optional<Given> given =
                given(intent.resource(), effect.definition(), simulation.log.decidedForCopy(effect.id()));
        simulation.invariants.operationBegins(this, intent, given);
        if (given.isEmpty() || simulation.agentMissing(node)) {
            boolean known = given.isPresent();
            String why = known ? "agent missing" : "the configuration no longer has " + service;
            finish(effect, new Execution(known, known ? Ended.NOT_INSTALLED : Ended.ERROR, 5, why, 0), 1);
            return null;
        }
        double trouble = intent.sends() || intent.receives() ? 0.2 : 0.03;
        boolean fails = simulation.troubled() && agenda.chance(trouble);
        perform(effect, () -> agents.carryOut(effect, given.get(), fails));
        return null;
    }

    /**
     * What an agent is called with, as the product has it: what the resource was started with, and what is configured
     * where nobody knows that.
     */
    private Optional<Given> given(ResourceId resource, Optional<Definition> with, boolean copy) {
        Optional<Primitive> configured =
                reader.view(controller.state().configuration()).primitive(resource);
        boolean alike = copy || configured.map(Primitive::anonymous).orElse(false);
        Optional<Definition> now = configured.map(Primitive::definition);
        return simulation.mistakes.definition(with, now).map(d -> Given.of(d, resource, alike));
    }

    /** What runs is watched as it was started. */
    Optional<Given> watched(ResourceId resource) {
        ResourceRecord record = controller.state().node(node).resources().get(resource);
        return given(resource, Optional.ofNullable(record).flatMap(ResourceRecord::definition), false);
    }

    private void perform(Effect.Operate effect, Supplier<Execution> what) {
        Intent intent = effect.intent();
        String service = intent.resource().value();
        if (intent.isProbe()
                && simulation.logWasReplaced
                && world.machine(node).operating.contains(service)) {
            // The new log does not know the earlier operation. The executor queues the probe behind it.
            agenda.after(20, () -> {
                if (alive) {
                    perform(effect, what);
                }
            });
            return;
        }
        world.beginOperation(node, service, intent.operation());
        int boot = world.machine(node).boot;
        agenda.within(1, duration(intent) + 2, () -> {
            if (alive && world.machine(node).boot == boot && world.machine(node).power) {
                Execution execution = what.get();
                world.endOperation(node, service);
                simulation.tale(node + " ends " + effect.id() + " " + intent.operation() + " " + service + " "
                        + execution.ended() + " " + execution.rc());
                tell(new Event.OperationEnded(effect.id(), execution));
            }
        });
    }

    private static Execution done(int rc) {
        return new Execution(false, Ended.DONE, rc, "", 10);
    }

    private long duration(Intent intent) {
        if (intent.sends() && simulation.troubled() && agenda.chance(0.4)) {
            simulation.migrates(node, new NodeId(intent.peer()));
            return 9000;
        }
        return agenda.chance(0.05) ? 3000 : 20;
    }

    private void finish(Effect.Operate effect, Execution execution, long millis) {
        agenda.after(millis, () -> tell(new Event.OperationEnded(effect.id(), execution)));
    }

    @Override
    public Void recordActivity(Effect.RecordActivity effect) {
        world.machine(node).store(effect);
        return null;
    }

    @Override
    public Void watch(Effect.Watch effect) {
        monitors.put(effect.key(), true);
        agenda.within(10, 300, () -> monitor(effect.key()));
        return null;
    }

    private void monitor(MonitorKey key) {
        if (alive && monitors.containsKey(key) && world.machine(node).power) {
            look(key);
            agenda.after(key.intervalMillis(), () -> monitor(key));
        }
    }

    /** The monitors of a service look at once, so that nobody has to wait for them. */
    void monitorAt(String service) {
        List.copyOf(monitors.keySet()).stream()
                .filter(k -> k.resource().value().equals(service))
                .forEach(this::look);
    }

    private void look(MonitorKey key) {
        Optional<Given> given = watched(key.resource());
        if (Configurations.isDevice(key.resource().value())) {
            tell(new Event.MonitorEnded(key, answers.present()));
        } else if (given.isPresent()) {
            Execution found = agents.watched(given.get());
            tell(new Event.MonitorEnded(key, simulation.mistakes.monitored(key, found)));
        }
    }

    @Override
    public Void unwatch(Effect.Unwatch effect) {
        monitors.remove(effect.key());
        return null;
    }

    @Override
    public Void fence(Effect.Fence effect) {
        if (effect.attempt().devices().equals(List.of(NodeRecord.WATCHDOG_DEVICE))) {
            simulation.watchdogs.orElseThrow().await(this, effect.attempt());
        } else {
            simulation.powerSwitch.ifPresentOrElse(device -> device.fence(this, effect), () -> switchPower(effect));
        }
        return null;
    }

    /** These devices switch a machine on again by themselves. */
    private void switchPower(Effect.Fence effect) {
        if (effect.alreadyOff()) {
            agenda.after(1, () -> fenced(effect.attempt(), Fencing.Outcome.CONFIRMED, "by the takeover"));
        } else {
            simulation.switchPower(this, effect.attempt());
        }
    }

    @Override
    public Void takeOver(Effect.TakeOver effect) {
        takeover.execute(effect.step(), s -> tell(new Event.Submitted(effect.ticket(), s)));
        return null;
    }

    /** Under random faults, a device also lies. */
    @Override
    public Void readPower(Effect.ReadPower effect) {
        boolean responds = simulation
                .powerSwitch
                .map(devices -> devices.responds(effect.device()))
                .orElse(true);
        TreeSet<NodeId> off = new TreeSet<>(effect.nodes());
        off.removeIf(worker ->
                !responds || (world.machine(worker).power && !(simulation.troubled() && agenda.chance(0.05))));
        agenda.within(5, responds ? 500 : 5000, () -> tell(new Event.PowerRead(effect.device(), off)));
        return null;
    }

    @Override
    public Void proveDevice(Effect.ProveDevice effect) {
        boolean looked = agenda.chance(0.9);
        boolean ok = simulation
                .powerSwitch
                .map(devices -> devices.responds(effect.device()))
                .orElseGet(() -> !simulation.troubled() || agenda.chance(0.8));
        Event.DeviceProved proved = new Event.DeviceProved(
                effect.device(), looked, ok, ok ? new TreeSet<>(effect.nodes()) : new TreeSet<>(), "simulated");
        agenda.within(5, 200, () -> tell(proved));
        return null;
    }

    @Override
    public Void feedWatchdog(Effect.FeedWatchdog effect) {
        simulation.watchdogs.ifPresent(dogs -> dogs.feed(this));
        return null;
    }

    void fenced(Fencing attempt, Fencing.Outcome outcome, String said) {
        tell(new Event.FencingEnded(attempt, outcome, said));
        if (simulation.powerSwitch.isEmpty() || outcome != Fencing.Outcome.CONFIRMED) {
            tell(new Event.FencingFinished(attempt.id()));
        }
    }

    @Override
    public Void findSeed(Effect.FindSeed effect) {
        agenda.after(
                5,
                () -> tell(new Event.SeedFound(
                        Optional.ofNullable(simulation.seed)
                                .or(() -> simulation.site.map(Site::cib))
                                .orElseGet(() -> Configurations.cib(simulation.options)),
                        "00000000-0000-0000-0000-000000000000")));
        return null;
    }

    @Override
    public Void reply(Effect.Reply effect) {
        simulation.replied(effect.ticket(), effect.answer());
        return null;
    }

    @Override
    public Void newLife(Effect.NewLife effect) {
        incarnation = simulation.nextLife(node);
        tell(new Event.LifeBegan(incarnation));
        simulation.networkChanged();
        return null;
    }

    @Override
    public Void leave(Effect.Leave effect) {
        simulation.left(this);
        return null;
    }

    @Override
    public Void announce(Effect.Announce effect) {
        simulation.announced(effect.event());
        return null;
    }

    /** Mostly at once, now and then so late that much has changed meanwhile. */
    @Override
    public Void makePlan(Effect.MakePlan effect) {
        Plan plan = planner.make(effect.request());
        simulation.predictions.check(effect.request(), plan);
        Event planned = new Event.Planned(effect.request(), Optional.of(plan), "");
        agenda.within(1, agenda.chance(0.05) ? 400 : 4, () -> tell(planned));
        return null;
    }

    /** As on a machine that cannot be reset: what runs has to be stopped. */
    @Override
    public Void resetMachine(Effect.ResetMachine effect) {
        simulation.said(node, "is not reset: " + effect.why());
        return null;
    }

    @Override
    public Void say(Effect.Say effect) {
        simulation.said(node, effect.text());
        return null;
    }
}
