package org.systole.simulator.generate;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.simulator.cluster.Setup;
import org.systole.simulator.cluster.WorkerCopy;

/** Nodes that are added, removed and replaced, and the faults that concern workers. */
final class MembershipEvents {
    private MembershipEvents() {}

    /** In a cluster with workers, confines some resources to two nodes. */
    static List<String> scope(Setup setup, Dice dice, String resource) {
        if (setup.workers().isEmpty() || !dice.chance(setup.has("scopes") ? 0.7 : 0)) {
            return List.of();
        }
        return Stream.of(dice.pick(setup.workers()), dice.pick(dice.chance(0.7) ? setup.workers() : setup.members()))
                .distinct()
                .map(node -> "constraint location " + resource + " prefers " + node + "=" + dice.oneOf("0", "100")
                        + " resource-discovery=exclusive")
                .toList();
    }

    static List<EventKind> ofNodes() {
        return List.of(
                EventKind.ifPossible(moment -> spare(moment)
                                .map(node -> "join " + node + " "
                                        + moment.dice.oneOf("voter", "voter", "witness", "worker")))
                        .times(2),
                EventKind.ifPossible(moment -> spare(moment)
                        .map(node -> moment.change("systole worker add " + node + moment.dice.maybe(0.7, " --new")))),
                onceDown((moment, node) -> Optional.of(moment.change(
                        moment.dice.chance(0.3)
                                ? "crm_node --force -R " + node
                                : "systole remove " + node + moment.dice.oneOf("", " --clean", " --keep")))),
                onceDown((moment, node) -> Optional.of(moment.change("systole witness " + node
                        + moment.dice.maybe(moment.cluster.isWitness(node) ? 0.9 : 0.1, " off")))),
                onceDown((moment, node) -> moment.dice.chance(0.6)
                        ? spare(moment).map(next -> "join " + next + " " + node)
                        : moment.node(next -> !next.equals(node))
                                .map(next -> moment.change("systole replace " + node + " " + next))),
                EventKind.ifPossible(MembershipEvents::loseMajority).times(2),
                EventKind.of(moment -> moment.change("systole timings "
                        + moment.dice.oneOf(
                                "keepalive=250ms deadtime=1500ms",
                                "keepalive=500ms deadtime=3s",
                                "keepalive=1500ms deadtime=9s",
                                "keepalive=4s deadtime=20s",
                                "deadtime=12s"))));
    }

    /** Cuts the power of most voters, or gives up those that have none. */
    private static Optional<String> loseMajority(Moment moment) {
        List<NodeId> voters = moment.simulated().voters();
        String lost = names(voters.stream().filter(node -> !moment.cluster.machine(node).power));
        if (!lost.isEmpty() && moment.cluster.leader().isEmpty()) {
            return Optional.of(moment.command("systole give-up " + lost + " --confirm"));
        }
        NodeId survivor = moment.dice.pick(voters);
        return Optional.of(names(voters.stream().filter(node -> !node.equals(survivor) && moment.dice.chance(0.9))))
                .filter(nodes -> !nodes.isEmpty())
                .map(nodes -> "power-cut " + nodes);
    }

    private static String names(Stream<NodeId> nodes) {
        return nodes.map(NodeId::value).collect(Collectors.joining(" "));
    }

    private static Optional<NodeId> spare(Moment moment) {
        return moment.dice.any(moment.simulated().setup.machines().stream()
                .filter(node -> !moment.cluster.nodes().contains(node))
                .toList());
    }

    /** For a change that needs a node that is down. Without one, it mostly shuts one down. */
    private static EventKind onceDown(BiFunction<Moment, NodeId, Optional<String>> draw) {
        return EventKind.ifPossible(moment -> moment.node(
                                node -> moment.simulated().process(node).isEmpty())
                        .or(() -> Optional.of(moment.node()).filter(any -> moment.dice.chance(0.2)))
                        .map(node -> draw.apply(moment, node))
                        .orElseGet(() -> Optional.of("shut-down " + moment.node())))
                .times(2);
    }

    /** A cluster with workers uses about half of these, however few of the other kinds it uses. */
    static List<EventKind> ofWorkers() {
        return List.of(
                onWorker((moment, worker) -> "reset " + worker),
                onWorker((moment, worker) -> "reset-diskless " + worker + " " + moment.dice.oneOf("0", "0", "-3600")),
                onWorker(MembershipEvents::failWorker).times(2),
                onWorker(MembershipEvents::copy).times(3),
                onWorker((moment, worker) -> failVoters(moment)).times(2),
                onWorker((moment, worker) -> "restore-voters"));
    }

    private static EventKind onWorker(BiFunction<Moment, NodeId, String> draw) {
        return EventKind.ifPossible(moment -> {
            Optional<NodeId> copied =
                    moment.dice.any(moment.simulated().provisioning.copies).map(copy -> copy.name);
            return copied.filter(worker ->
                            moment.dice.chance(0.7) && moment.cluster.nodes().contains(worker))
                    .or(() -> moment.node(moment.simulated()::isWorker))
                    .map(worker -> draw.apply(moment, worker));
        });
    }

    private static String failWorker(Moment moment, NodeId worker) {
        return moment.dice.oneOf("isolate ", "isolate ", "kill ", "power-cut ") + worker;
    }

    private static String failVoters(Moment moment) {
        return moment.dice.chance(0.5) && moment.configured.hasFencing()
                ? "kill " + moment.dice.pick(moment.simulated().voters())
                : moment.dice.oneOf("reset ", "reset ", "power-cut ") + voters(moment);
    }

    /** One, or all. */
    private static String voters(Moment moment) {
        return moment.dice.chance(0.5)
                ? moment.dice.pick(moment.simulated().voters()).value()
                : names(moment.simulated().voters().stream());
    }

    /** Starts a copy. With one, it takes a step of the manual's remedy, or lets a real node fail. */
    private static String copy(Moment moment, NodeId worker) {
        List<WorkerCopy> copies = moment.simulated().provisioning.copies.stream()
                .filter(copy -> copy.name.equals(worker))
                .toList();
        if (copies.stream().anyMatch(copy -> !copy.sameIdentifiers) && moment.dice.chance(0.5)) {
            return moment.change("systole identify " + worker + " "
                    + moment.cluster.machine(worker).uuid());
        }
        if (copies.stream().anyMatch(WorkerCopy::isRunning)) {
            if (moment.dice.chance(0.1)) {
                return "switch-off-copies " + worker;
            }
            return moment.dice.chance(0.5) ? failWorker(moment, worker) : failVoters(moment);
        }
        return "copy " + worker + " " + moment.dice.oneOf("same", "same", "other");
    }
}
