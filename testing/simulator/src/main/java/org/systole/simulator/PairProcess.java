package org.systole.simulator;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.NodeController;
import org.systole.core.controller.event.ControllerSettings;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Event.Submission;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.controller.event.TakeoverStep;
import org.systole.core.controller.planning.PlanMaker;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.View;
import org.systole.core.state.Fencing;
import org.systole.core.state.operation.OperationRecord.Ended;
import org.systole.core.state.report.PairLog;
import org.systole.core.state.report.ServiceHistory;

/** One process of a {@link PairSimulation}: the real controller on its own log. Agents and devices never fail. */
final class PairProcess implements Effect.Visitor<Void> {
    private static final int NOT_RUNNING = 7;
    private static final int PROMOTED = 8;

    final NodeId node;
    final PairDisk disk;
    final NodeController controller;
    Leadership leadership = Leadership.NONE;
    boolean alive = true;

    private final PairSimulation pair;
    private final Agenda agenda;
    private final World world;
    private final PlanMaker planner = new PlanMaker(new PolicyBrain());
    private ServiceHistory service = ServiceHistory.NONE;
    private Incarnation incarnation;
    private int applied;

    PairProcess(PairSimulation pair, NodeId node, PairDisk disk) {
        this.pair = pair;
        this.agenda = pair.agenda;
        this.world = pair.world;
        this.node = node;
        this.disk = disk;
        this.incarnation = pair.nextIncarnation(node);
        this.controller = new NodeController(
                ControllerSettings.of(node, PairSimulation.NODES, Duration.ofSeconds(20)),
                new PolicyBrain(),
                incarnation);
    }

    void start() {
        tell(new Event.ActivityRestored(List.copyOf(world.machine(node).records.values())));
        applyLog();
        TreeSet<String> agents = new TreeSet<>(Configurations.AGENTS);
        agents.add("stonith:simulated");
        tell(new Event.AgentsChanged(agents));
        tick();
    }

    private void tick() {
        if (alive) {
            tell(new Event.Tick());
            agenda.after(500, this::tick);
        }
    }

    void tell(Event event) {
        if (alive) {
            long seconds = 1_700_000_000L + agenda.now() / 1000 + world.machine(node).clockOff;
            controller.handle(event, agenda.now(), seconds).forEach(effect -> effect.accept(this));
        }
    }

    void applyLog() {
        if (applied < disk.slots.size() && disk.lost.isEmpty()) {
            for (; applied < disk.slots.size(); applied++) {
                service = service.after(disk.slots.get(applied).state(), node, incarnation);
            }
            tell(new Event.StateAdvanced(disk.last().position(), disk.last().state()));
        }
    }

    void learn(Leadership now) {
        if (!now.equals(leadership)) {
            leadership = now;
            tell(new Event.LeadershipChanged(now));
        }
    }

    void updateView() {
        TreeMap<NodeId, Incarnation> members = new TreeMap<>();
        pair.replication.viewOf(this).forEach(member -> members.put(member.node, member.incarnation));
        if (!members.equals(controller.view().members())) {
            tell(new Event.ViewChanged(new View(controller.view().number() + 1, members)));
        }
    }

    PairLog describeLog() {
        return new PairLog(
                disk.id,
                disk.claims,
                service.serving(),
                disk.last().admission(),
                disk.voters().equals(List.of(node)),
                service.aloneSince());
    }

    boolean hasJoined() {
        return controller.quorate() && controller.state().node(node).isLiving(incarnation);
    }

    @Override
    public Void submit(Effect.Submit effect) {
        pair.replication.propose(this, effect.entry(), result -> tell(new Event.Submitted(effect.ticket(), result)));
        return null;
    }

    @Override
    public Void operate(Effect.Operate effect) {
        agenda.within(1, agenda.chance(0.05) ? 3000 : 20, () -> {
            if (alive) {
                tell(new Event.OperationEnded(effect.id(), done(execute(effect))));
            }
        });
        return null;
    }

    @Override
    public Void recordActivity(Effect.RecordActivity effect) {
        world.machine(node).store(effect);
        return null;
    }

    private int execute(Effect.Operate effect) {
        ResourceId resource = effect.intent().resource();
        Identity identity = identity(resource);
        boolean many =
                Configurations.isDevice(resource.value()) || resource.value().equals(Configurations.PROMOTED);
        pair.tale(node + " executes " + effect.intent().operation() + " of " + resource);
        switch (effect.intent().operation()) {
            case "start" ->
                world.start(
                        node,
                        new Given(
                                resource,
                                identity.agent(),
                                new TreeMap<>(Map.of(Given.ADDRESS, resource.value())),
                                many),
                        effect.id());
            case "stop" -> world.stop(node, identity);
            case "promote" -> world.promote(node, identity);
            case "demote" -> world.demote(node, identity);
            case "monitor" -> {
                return status(identity);
            }
            default -> throw new IllegalStateException("unexpected operation " + effect.intent());
        }
        return 0;
    }

    private static Identity identity(ResourceId resource) {
        return Site.identity(resource.value());
    }

    private int status(Identity identity) {
        World.Machine machine = world.machine(node);
        return machine.promoted.contains(identity) ? PROMOTED : machine.running.containsKey(identity) ? 0 : NOT_RUNNING;
    }

    private static Event.Execution done(int code) {
        return new Event.Execution(false, Ended.DONE, code, "", 10);
    }

    /** One result is enough, because nothing fails. */
    @Override
    public Void watch(Effect.Watch effect) {
        tellLater(new Event.MonitorEnded(
                effect.key(), done(status(identity(effect.key().resource())))));
        return null;
    }

    private void tellLater(Event event) {
        agenda.after(1, () -> tell(event));
    }

    @Override
    public Void unwatch(Effect.Unwatch effect) {
        return null;
    }

    @Override
    public Void fence(Effect.Fence effect) {
        Fencing attempt = effect.attempt();
        agenda.within(5, 300, () -> {
            if (alive) {
                if (!effect.alreadyOff()) {
                    pair.powerOff(attempt.target());
                }
                tell(new Event.FencingEnded(attempt, Fencing.Outcome.CONFIRMED, "simulated"));
                agenda.after(3000, () -> switchOn(attempt));
            }
        });
        return null;
    }

    private void switchOn(Fencing attempt) {
        if (alive) {
            pair.boot(attempt.target());
            tell(new Event.FencingFinished(attempt.id()));
        }
    }

    @Override
    public Void takeOver(Effect.TakeOver effect) {
        agenda.within(5, 300, () -> {
            if (alive) {
                if (effect.step() instanceof TakeoverStep.PowerOff off) {
                    pair.powerOff(off.order().target());
                }
                boolean done = !(effect.step() instanceof TakeoverStep.BecomeSoleVoter sole)
                        || pair.replication.takeOver(this, sole);
                tell(new Event.Submitted(effect.ticket(), new Submission(done ? How.ACCEPTED : How.REFUSED, "")));
            }
        });
        return null;
    }

    @Override
    public Void readPower(Effect.ReadPower effect) {
        throw new IllegalStateException("two nodes have no workers: " + effect);
    }

    @Override
    public Void proveDevice(Effect.ProveDevice effect) {
        tellLater(new Event.DeviceProved(effect.device(), true, true, new TreeSet<>(effect.nodes()), "simulated"));
        return null;
    }

    @Override
    public Void feedWatchdog(Effect.FeedWatchdog effect) {
        return null;
    }

    @Override
    public Void findSeed(Effect.FindSeed effect) {
        tellLater(new Event.SeedFound(pair.site.cib(), "00000000-0000-0000-0000-000000000000"));
        return null;
    }

    @Override
    public Void reply(Effect.Reply effect) {
        pair.replied(effect.ticket(), effect.answer());
        return null;
    }

    @Override
    public Void newLife(Effect.NewLife effect) {
        agenda.after(1, () -> {
            if (alive) {
                incarnation = pair.nextIncarnation(node);
                tell(new Event.LifeBegan(incarnation));
                pair.replication.separate();
            }
        });
        return null;
    }

    @Override
    public Void leave(Effect.Leave effect) {
        agenda.after(1, () -> pair.exit(this));
        return null;
    }

    @Override
    public Void announce(Effect.Announce effect) {
        return null;
    }

    @Override
    public Void makePlan(Effect.MakePlan effect) {
        Event planned = new Event.Planned(effect.request(), Optional.of(planner.make(effect.request())), "");
        agenda.within(20, 100, () -> tell(planned));
        return null;
    }

    @Override
    public Void resetMachine(Effect.ResetMachine effect) {
        throw new IllegalStateException("no-quorum-policy=stop resets no machine");
    }

    @Override
    public Void say(Effect.Say effect) {
        pair.tale(node + ": " + effect.text());
        return null;
    }
}
