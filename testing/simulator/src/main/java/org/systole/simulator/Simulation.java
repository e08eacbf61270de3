package org.systole.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.systole.api.model.NodeId;
import org.systole.api.notify.ClusterEvent;
import org.systole.cib.Element;
import org.systole.core.controller.event.Brain;
import org.systole.core.controller.event.ControllerSettings;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Event.Submission;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.model.Incarnation;
import org.systole.core.request.Answer;
import org.systole.core.state.Capabilities;
import org.systole.core.state.Fencing;
import org.systole.core.state.Life;

/**
 * One simulated cluster from one seed: faults until enough events were handled, then healing, then a look whether the
 * cluster came back. Call {@link #run} once.
 */
public final class Simulation {
    private static final int STORY_LINES = Integer.getInteger("simulation.story", 400);
    private static final long EPOCH = 1_700_000_000L;

    final Options options;
    final Supplier<Brain> brain;
    final Agenda agenda;
    final World world;
    final SimulatedLog log;
    final Invariants invariants;
    final Predictions predictions;
    final Causes causes;
    final Mistakes mistakes;
    final Coverage coverage = new Coverage();
    private final SortedMap<NodeId, SimulatedNode> processes = new TreeMap<>();
    private final SortedMap<NodeId, Long> lives = new TreeMap<>();
    private final SortedSet<NodeId> withoutAgent = new TreeSet<>();
    private final SortedSet<NodeId> leftCleanly = new TreeSet<>();
    private final SortedMap<NodeId, SortedSet<Identity>> ranWithQuorum = new TreeMap<>();
    private final List<String> story = new ArrayList<>();
    boolean logWasReplaced;
    private final List<NodeId> machines;
    private final List<NodeId> founders;
    private final ControllerSettings template;
    final Operators operators;
    final Optional<Site> site;
    final Optional<PowerSwitch> powerSwitch;
    final Optional<Watchdogs> watchdogs;
    private final Optional<Hearing> hearing;
    /** The configuration from which a new Raft log starts; null for the first one. */
    Element seed;
    /** Changes each view before a node is told. */
    Consumer<SortedMap<NodeId, Incarnation>> viewFilter = members -> {};
    /** When the random faults begin. */
    long firstFaultMillis;

    private Chaos chaos;
    private int handled;
    private boolean troubled;
    private boolean staysAway;
    private boolean workersRegistered;

    /** @param brain makes one brain for each process */
    public Simulation(Options options, Supplier<Brain> brain) {
        this(options, brain, Optional.empty());
    }

    /** With a site, agents and devices fail only when the caller makes them fail. */
    Simulation(Options options, Supplier<Brain> brain, Optional<Site> site) {
        this.site = site;
        this.troubled = site.isEmpty();
        this.options = options;
        this.brain = brain;
        this.firstFaultMillis = options.hasWorkers() ? 8000 : 1200;
        this.agenda = new Agenda(options.seed());
        this.causes = new Causes(agenda);
        this.mistakes = new Mistakes(options);
        int spare = options.habits().contains(Options.Habit.NODES) ? 1 : 0;
        this.machines = IntStream.rangeClosed(1, options.nodes() + spare)
                .mapToObj(i -> new NodeId("node" + i))
                .toList();
        this.founders = machines.subList(0, options.nodes());
        this.world = new World(agenda, machines);
        this.log = new SimulatedLog(
                agenda,
                world,
                options.hasWorkers() ? founders.subList(0, WorkerLayout.VOTERS) : founders,
                new Planted(options.bugs()),
                coverage);
        this.invariants = new Invariants(this);
        this.predictions = new Predictions(this);
        this.operators = new Operators(this);
        this.powerSwitch = site.map(configured -> new PowerSwitch(this, configured));
        boolean watched =
                site.map(s -> s.has(Site.Feature.WATCHDOG)).orElse(options.supply() == Options.Supply.WATCHDOG);
        this.watchdogs = watched ? Optional.of(new Watchdogs(this)) : Optional.empty();
        this.hearing = options.hears() && site.isEmpty() && !options.hasWorkers()
                ? Optional.of(new Hearing(this))
                : Optional.empty();
        this.template = ControllerSettings.of(founders.get(0), founders, java.time.Duration.ofSeconds(20));
    }

    /**
     * How it ended.
     *
     * @param violations what must never happen and did
     * @param story the last lines of what the nodes said and what befell them
     */
    public record Outcome(
            Options options, int events, List<String> violations, Coverage coverage, List<String> story) {}

    public Outcome run() {
        founders.forEach(n -> agenda.within(0, 500, () -> startProcess(n)));
        hearing.ifPresent(Hearing::begin);
        chaos = new Chaos(this);
        agenda.after(firstFaultMillis, chaos::strike);
        while (handled < options.events() && world.violations().isEmpty() && agenda.step()) {
            coverage.elections = log.size();
        }
        chaos.end();
        troubled = false;
        if (world.violations().isEmpty() && options.quietMillis() > 0) {
            new Healing(this).run();
        }
        return outcome();
    }

    Outcome outcome() {
        return new Outcome(options, handled, List.copyOf(world.violations()), coverage, List.copyOf(story));
    }

    // ---- processes and machines

    /** The nodes there are now. */
    List<NodeId> names() {
        return log.committed().roll().called()
                ? List.copyOf(log.committed().nodes().keySet())
                : founders;
    }

    boolean isWorker(NodeId node) {
        return options.hasWorkers() && machines.indexOf(node) >= WorkerLayout.VOTERS;
    }

    /** How many nodes run services. */
    int workers() {
        return names().size() - log.committed().roll().witnesses().size();
    }

    /** Nodes, and machines that may become one. */
    List<NodeId> machines() {
        return machines;
    }

    SortedMap<NodeId, SimulatedNode> processes() {
        return processes;
    }

    void startProcess(NodeId node) {
        boolean may =
                !staysAway && names().contains(node) && world.machine(node).power && !world.machine(node).keptDown;
        if (!may || processes.containsKey(node)) {
            return;
        }
        leftCleanly.remove(node);
        invariants.restarted(node);
        ControllerSettings settings = new ControllerSettings(
                node,
                !options.hasWorkers() ? names() : isWorker(node) ? List.of() : founders.subList(0, WorkerLayout.VOTERS),
                template.initdead(),
                template.recheck(),
                template.fencingRetry(),
                template.leaveTogether());
        SimulatedNode process = new SimulatedNode(this, node, nextLife(node), settings);
        processes.put(node, process);
        tale(node + " starts in life " + process.incarnation());
        process.start();
        networkChanged();
    }

    Incarnation nextLife(NodeId node) {
        long counter = lives.merge(node, 1L, Long::sum);
        return new Incarnation("uuid-" + node, world.machine(node).bootId(), counter);
    }

    void killProcess(NodeId node) {
        SimulatedNode process = processes.remove(node);
        if (process != null) {
            process.kill();
            causes.add(node, "its process ended");
            tale(node + "'s process is killed");
            networkChanged();
        }
    }

    void powerCut(NodeId node) {
        world.powerOff(node);
        watchdogs.ifPresent(dogs -> dogs.powerLost(node));
        tale(node + " loses power");
        Optional.ofNullable(processes.get(node)).ifPresent(process -> hearing.ifPresent(h -> h.powerLost(process)));
        killProcess(node);
    }

    void boot(NodeId node) {
        world.powerOn(node);
        agenda.within(200, 3000, () -> startProcess(node));
    }

    void left(SimulatedNode process) {
        boolean clean = log.committed().node(process.node).life() == Life.DOWN;
        tale(process.node + " leaves" + (clean ? " cleanly" : " without a majority"));
        watchdogs.ifPresent(dogs -> dogs.left(process));
        if (clean) {
            leftCleanly.add(process.node);
        }
        agenda.after(1, () -> killProcess(process.node));
        agenda.within(2000, 8000, () -> startProcess(process.node));
    }

    /** What was observed under the previous Raft log says nothing about the next. */
    void logReplaced() {
        logWasReplaced = true;
        leftCleanly.clear();
        workersRegistered = false;
        invariants.logReplaced();
    }

    /** Whether nobody starts a node, as all are to be away. */
    void stayAway(boolean now) {
        staysAway = now;
    }

    /** Everybody notices after a while who is there; who is stopped is missed later than who is gone. */
    void networkChanged() {
        log.connectivityChanged();
        for (NodeId node : machines) {
            agenda.within(30, 900, () -> {
                SimulatedNode process = processes.get(node);
                if (process != null
                        && process.alive
                        && !process.paused
                        && !world.machine(node).isMute()) {
                    process.viewChanged(membersFor(node));
                }
            });
        }
    }

    /** Whom this node has in its view once it has noticed. */
    TreeMap<NodeId, Incarnation> membersFor(NodeId node) {
        TreeMap<NodeId, Incarnation> members = new TreeMap<>();
        processes.values().stream()
                .filter(p -> p.alive && !p.paused && world.connected(node, p.node))
                .filter(p -> names().contains(p.node))
                .forEach(p -> members.put(p.node, p.incarnation()));
        members.keySet()
                .removeIf(member -> isWorker(member)
                        && !member.equals(node)
                        && !log.committed().isWorker(member));
        hearing.ifPresent(h -> h.complete(node, members));
        viewFilter.accept(members);
        return members;
    }

    // ---- what the nodes' edges use

    void forward(SimulatedNode from, byte[] entry, Consumer<Submission> then) {
        NodeId leader = log.leader().orElse(null);
        SimulatedNode target = leader == null ? null : processes.get(leader);
        if (target == null || target.paused || !world.connected(from.node, leader)) {
            agenda.after(300, () -> then.accept(new Submission(How.UNKNOWN, "no answer from the leader")));
            return;
        }
        agenda.within(1, 10, () -> log.propose(leader, entry, then));
    }

    SortedSet<String> agentsOf(NodeId node) {
        SortedSet<String> agents = new TreeSet<>(List.of("stonith:simulated"));
        if (!withoutAgent.contains(node)) {
            agents.addAll(Configurations.AGENTS);
        }
        log.committed().roll().pace().map(Capabilities::word).ifPresent(agents::add);
        watchdogs
                .filter(dogs -> processes.containsKey(node))
                .ifPresent(dogs -> agents.addAll(dogs.words(processes.get(node))));
        return agents;
    }

    /** The node says what it offers, and by which times it goes. */
    void speak(NodeId node) {
        Optional.ofNullable(processes.get(node)).ifPresent(p -> p.tell(new Event.AgentsChanged(agentsOf(node))));
    }

    boolean agentMissing(NodeId node) {
        return withoutAgent.contains(node);
    }

    void deploy(NodeId node, boolean present) {
        boolean changed = present ? withoutAgent.remove(node) : withoutAgent.add(node);
        SimulatedNode process = processes.get(node);
        if (changed && process != null) {
            tale((present ? "deploys" : "undeploys") + " the agent on " + node);
            if (!present && !world.machine(node).operating.isEmpty()) {
                coverage.undeployDuringOperation++;
            }
            speak(node);
        }
    }

    /** A power switch: mostly prompt, sometimes slow, sometimes failing, sometimes silent about what it did. */
    void switchPower(SimulatedNode executor, Fencing attempt) {
        coverage.fencings += attempt.cuts() ? 1 : 0;
        long delay = agenda.chance(0.2) ? 4000 : 60;
        agenda.within(5, delay, () -> {
            boolean wanted = executor.alive
                    && !executor.paused
                    && executor.controller().state().fencings().values().stream()
                            .anyMatch(f -> f.id().equals(attempt.id()));
            if (!wanted) {
                executor.fenced(attempt, Fencing.Outcome.FAILED, "not begun: the attempt was overtaken");
                return;
            }
            List<Fencing.Outcome> each =
                    attempt.devices().stream().map(d -> drive(attempt, d)).toList();
            Fencing.Outcome all = each.stream().distinct().count() == 1 ? each.get(0) : Fencing.Outcome.UNKNOWN;
            executor.fenced(attempt, all, "simulated: " + each);
        });
    }

    /** One device of an attempt. */
    Fencing.Outcome drive(Fencing attempt, String device) {
        if (!attempt.cuts()) {
            return Fencing.Outcome.CONFIRMED; // these switch a machine on again by themselves
        }
        boolean broken = options.supply() == Options.Supply.LEVELS && device.equals("power-a");
        double luck = !troubled ? 99 : broken ? agenda.pick(30) : agenda.pick(100);
        if (luck < 10) {
            return Fencing.Outcome.FAILED;
        }
        if (luck >= 25 || agenda.chance(0.5)) {
            withhold(attempt.target(), device);
        }
        return luck < 25 ? Fencing.Outcome.UNKNOWN : Fencing.Outcome.CONFIRMED;
    }

    /** A machine with two feeds runs on while one is left; when the power is gone, somebody switches it on again. */
    private void withhold(NodeId target, String device) {
        world.machine(target).withheld.add(device);
        boolean twoFeeds = options.supply() == Options.Supply.TWO_FEEDS;
        if (!twoFeeds || world.machine(target).withheld.size() == 2) {
            // One of two nodes is fenced if its handover was interrupted, or if the last voter restarts.
            invariants.fenced(target, leftCleanly.contains(target) && options.nodes() > 2);
            powerCut(target);
            agenda.within(300, 5000, () -> boot(target));
        }
    }

    boolean wasRunningHere(NodeId node, Identity service) {
        return ranWithQuorum.getOrDefault(node, new TreeSet<>()).contains(service);
    }

    boolean troubled() {
        return troubled;
    }

    /** What a right clock shows. */
    long seconds() {
        return EPOCH + agenda.now() / 1000;
    }

    /** The start of a large cluster must not use up the events that are meant for faults. */
    void handled() {
        handled += agenda.now() >= firstFaultMillis ? 1 : 0;
    }

    void check(SimulatedNode node) {
        if (!names().contains(node.node)) {
            agenda.after(1, () -> killProcess(node.node)); // whoever removed it switches it off
        }
        if (!workersRegistered && !log.committed().roll().workers().isEmpty()) {
            workersRegistered = true;
            networkChanged();
        }
        causes.check(node, log.committed());
        watchdogs.ifPresent(Watchdogs::check);
        invariants.check(node, node.controller().position());
        if (node.controller().quorate()) {
            ranWithQuorum.put(
                    node.node, new TreeSet<>(world.machine(node.node).running.keySet()));
        }
    }

    void replied(long ticket, Answer answer) {
        tale("answer " + ticket + ": " + answer);
    }

    void announced(ClusterEvent event) {
        if (event.title().contains("circuit breaker")) {
            coverage.brakes++;
        }
        if (event.kind() == ClusterEvent.Kind.RESOURCE_STARTED) {
            coverage.starts++;
        }
    }

    void said(NodeId node, String text) {
        tale(node + ": " + text);
    }

    void tale(String line) {
        if (story.size() >= STORY_LINES) {
            story.remove(0);
        }
        story.add(agenda.now() + " " + line);
    }

    /** A service is on its way, and its sender's part will take a while. */
    void migrates(NodeId from, NodeId to) {
        if (troubled && agenda.chance(0.6)) {
            agenda.within(1, 2000, () -> chaos.hinder(from, to));
        }
    }

    /** An operator who sees a service on its way would rather have it somewhere else. */
    void changesMind() {
        agenda.within(1, 100, chaos::prefer);
    }

    /** The operator has looked what the failures share, and lets fencing go on. */
    void releaseBrake() {
        operators.ask(new org.systole.core.request.Verb.ReleaseBrake("looked at", "simulator"));
    }
}
