package org.systole.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.CibRequest;
import org.systole.core.controller.event.Event;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Life;
import org.systole.core.state.report.PairLog;
import org.systole.core.state.report.SetAsideChanges;

/**
 * Two nodes with a log each, and an operator who confirms that a node is off only while it is. Unlike in {@link
 * Simulation}, the logs can diverge. It checks, in addition to what {@link World} does:
 *
 * <ul>
 *   <li>P1: a node that has quorum and serves keeps its log, and one log with the configuration always remains.
 *   <li>P2: Raft never merges diverged logs.
 *   <li>P3: the services run after a confirmation, and after the final repair without one.
 *   <li>P4: an acknowledged change is in the final configuration, or was reported as set aside. No other is reported.
 * </ul>
 */
final class PairSimulation {
    static final List<NodeId> NODES = List.of(new NodeId("node1"), new NodeId("node2"));

    /** A planted bug, the rule of version 0.2.0: a log is set aside whenever the other node has a claim on it. */
    static final BiPredicate<PairLog, PairLog> EVERY_CLAIM_WINS =
            (own, other) -> other.claims().containsKey(own.id());

    private static final int STEPS = 9;
    private static final long BOUND_MILLIS = 120_000;
    private static final String USER = "operator";

    final Agenda agenda;
    final World world;
    final Site site;
    final PairReplication replication;
    final BiPredicate<PairLog, PairLog> yields;
    final List<PairDisk> setAside = new ArrayList<>();
    final List<String> reported = new ArrayList<>();
    final List<String> story = new ArrayList<>();

    private final SortedMap<NodeId, PairDisk> disks = new TreeMap<>();
    private final SortedMap<NodeId, PairProcess> processes = new TreeMap<>();
    private final SortedMap<NodeId, List<PairDisk>> unreviewed = new TreeMap<>();
    private final SortedMap<Long, Answer> answers = new TreeMap<>();
    private final List<String> acknowledged = new ArrayList<>();
    private long serial;

    PairSimulation(long seed, BiPredicate<PairLog, PairLog> yields) {
        this.yields = yields;
        agenda = new Agenda(seed * 0x9E3779B97F4A7C15L); // Random starts alike for small seeds
        world = new World(agenda, NODES);
        site = new Site(seed, 2, Options.Supply.ONE, "stop", Set.of(Site.Feature.PROMOTABLE));
        replication = new PairReplication(this);
    }

    /** Returns the violations. */
    List<String> run() {
        for (NodeId node : NODES) {
            disks.put(node, newDisk());
            unreviewed.put(node, new ArrayList<>());
            start(node);
        }
        replication.discover();
        expect("P3 the cluster starts", this::isHealthy);
        world.machine(NODES.get(1)).clockOff = agenda.chance(0.3) ? agenda.pick(7200) - 3600 : 0;
        for (int step = 0; step < STEPS && world.violations().isEmpty(); step++) {
            act(NODES.get(agenda.pick(2)));
            await(agenda.pick(agenda.chance(0.5) ? 1500 : 30_000), () -> false);
        }
        tale("---- final repair");
        NODES.forEach(node -> world.machine(node).group = 0);
        // An outlet stays off if the node that switched it has failed since.
        expect("P3 both nodes and the services return", () -> {
            NODES.forEach(this::repair);
            return isHealthy();
        });
        String known = disks.get(NODES.get(0)).last().state().configuration() + " " + reported;
        acknowledged.stream()
                .filter(change -> world.violations().isEmpty() && !known.contains(change))
                .forEach(change -> world.violation("P4 " + change + " was acknowledged, and is lost without a report"));
        return world.violations();
    }

    private void act(NodeId node) {
        int choice = agenda.pick(12);
        tale("---- action " + choice + " on " + node);
        switch (choice) {
            case 0, 1, 2 -> continueAlone(node);
            case 3 -> fail(node);
            case 4, 5 -> repair(node);
            case 6 -> {
                fail(peerOf(node));
                repair(node);
            }
            case 7 -> change();
            case 8 -> confirm(node);
            case 9 -> Optional.ofNullable(processes.get(node)).ifPresent(this::exit);
            case 10 -> shutDown(node);
            default -> {
                world.machine(node).group = agenda.pick(2);
                if (!world.connected(node, peerOf(node))) {
                    replication.separate();
                }
            }
        }
    }

    /** The other node fails, this one starts, and the operator follows the advice of the status. */
    private void continueAlone(NodeId node) {
        fail(peerOf(node));
        if (agenda.chance(0.7)) {
            powerOff(node);
        }
        repair(node);
        await(5000, () -> false);
        confirm(node);
        if (agenda.chance(0.7)) {
            change();
        }
    }

    private void confirm(NodeId node) {
        World.Machine peer = world.machine(peerOf(node));
        PairProcess process = processes.get(node);
        if (peer.keptDown && !peer.power && process != null && ask(process, new Verb.ConfirmDown(peer.node, USER))) {
            expect("P3 the services run after a confirmation", this::servicesRun);
        }
    }

    private void change() {
        String name = "change-" + ++serial + "-";
        String xml = "<meta_attributes id='defaults'>" + Site.pair("d", name, 1) + "</meta_attributes>";
        Verb verb = new Verb.ChangeConfiguration(
                new CibRequest(CibRequest.Operation.MODIFY, "", Optional.of(Changes.xml(xml)), USER, "test", ""), USER);
        for (PairProcess process : running()) {
            if (process.controller.coordinating() && ask(process, verb)) {
                acknowledged.add(name);
                return;
            }
        }
    }

    private boolean ask(PairProcess process, Verb verb) {
        long ticket = ++serial;
        process.tell(new Event.Asked(ticket, verb));
        await(30_000, () -> answers.containsKey(ticket) || !process.alive);
        return answers.get(ticket) instanceof Answer.Done;
    }

    void replied(long ticket, Answer answer) {
        tale("answer: " + answer);
        answers.put(ticket, answer);
    }

    private void shutDown(NodeId node) {
        PairProcess process = processes.get(node);
        if (process != null) {
            world.machine(node).keptDown = true;
            process.tell(new Event.DrainSelf());
            await(30_000, () -> !process.alive);
            powerOff(node);
        }
    }

    private void fail(NodeId node) {
        world.machine(node).keptDown = true;
        powerOff(node);
    }

    private void repair(NodeId node) {
        world.machine(node).keptDown = false;
        boot(node);
    }

    void powerOff(NodeId node) {
        tale(node + " loses power");
        world.powerOff(node);
        Optional.ofNullable(processes.get(node)).ifPresent(this::exit);
    }

    void boot(NodeId node) {
        if (!world.machine(node).power) {
            world.powerOn(node);
            agenda.within(1000, 3000, () -> start(node));
        }
    }

    /** The init system restarts the process if the machine stays on. */
    void exit(PairProcess process) {
        if (processes.remove(process.node, process)) {
            tale(process.node + " exits");
            process.alive = false;
            replication.separate();
            agenda.within(1000, 3000, () -> start(process.node));
        }
    }

    private void start(NodeId node) {
        if (!world.machine(node).power || world.machine(node).keptDown || processes.containsKey(node)) {
            return;
        }
        if (disks.get(node).lost.isPresent()) {
            setAside.add(disks.get(node));
            unreviewed.get(node).add(disks.put(node, newDisk()));
        }
        tale(node + " starts with " + disks.get(node).id);
        PairProcess process = new PairProcess(this, node, disks.get(node));
        processes.put(node, process);
        process.start();
        replication.separate();
    }

    void loses(PairProcess process, Position fork) {
        NodeId node = process.node;
        tale(node + " loses its log");
        boolean peerIsDown = process.controller.state().node(peerOf(node)).life() == Life.DOWN;
        if (process.hasJoined() && peerIsDown && runsGroup(world.machine(node))) {
            world.violation("P1 " + node + " gives up its log although it has quorum and serves");
        }
        PairDisk other = disks.get(peerOf(node));
        if (other.lost.isPresent() || !other.last().state().seeded()) {
            world.violation("P1 both nodes give up their logs, so the configuration is empty");
        }
        process.disk.lost = Optional.of(fork);
        process.tell(new Event.LogUsable(false));
        process.tell(new Event.DrainSelf());
        replication.separate();
    }

    private void review(PairProcess process) {
        ClusterState current = process.controller.state();
        for (PairDisk disk : unreviewed.put(process.node, new ArrayList<>())) {
            SetAsideChanges changes = new SetAsideChanges(disk.lost.orElseThrow());
            disk.slots.forEach(slot -> changes.add(slot.position(), slot.state()));
            List<String> missing = changes.missingFrom(current);
            reported.addAll(missing);
            String kept = current.configuration().toString();
            acknowledged.stream()
                    .filter(change ->
                            kept.contains(change) && missing.toString().contains(change))
                    .forEach(change -> world.violation("P4 " + change + " is reported, but was not lost: " + missing));
        }
    }

    private boolean isHealthy() {
        return processes.size() == 2
                && servicesRun()
                && running().stream()
                        .allMatch(process -> process.hasJoined()
                                && unreviewed.get(process.node).isEmpty()
                                && process.disk.voters().size() == 2);
    }

    private boolean servicesRun() {
        return machines().anyMatch(PairSimulation::runsGroup) && machines().anyMatch(m -> !m.promoted.isEmpty());
    }

    private Stream<World.Machine> machines() {
        return world.machines().values().stream();
    }

    private static boolean runsGroup(World.Machine machine) {
        return Site.GROUP.stream().map(Site::identity).allMatch(id -> machine.running.containsKey(id));
    }

    private void expect(String what, BooleanSupplier condition) {
        if (!await(BOUND_MILLIS, condition) && world.violations().isEmpty()) {
            world.violation(what + ": not within " + BOUND_MILLIS / 1000 + " s");
        }
    }

    private boolean await(long millis, BooleanSupplier condition) {
        long end = agenda.now() + millis;
        while (agenda.now() < end && world.violations().isEmpty() && !condition.getAsBoolean()) {
            for (long next = agenda.now() + 100; agenda.now() < next; ) {
                agenda.step();
            }
            running().stream()
                    .filter(process -> !unreviewed.get(process.node).isEmpty() && process.hasJoined())
                    .forEach(this::review);
        }
        return condition.getAsBoolean();
    }

    List<PairProcess> running() {
        return List.copyOf(processes.values());
    }

    static NodeId peerOf(NodeId node) {
        return NODES.get(1 - NODES.indexOf(node));
    }

    Incarnation nextIncarnation(NodeId node) {
        return new Incarnation("uuid-" + node, world.machine(node).bootId(), ++serial);
    }

    private PairDisk newDisk() {
        return new PairDisk("log-" + agenda.pick(1000) + "-" + ++serial);
    }

    void tale(String line) {
        story.add(agenda.now() + " " + line);
    }
}
