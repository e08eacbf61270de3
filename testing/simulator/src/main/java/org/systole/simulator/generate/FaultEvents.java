package org.systole.simulator.generate;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.simulator.cluster.AgentFaults;

/** The faults of machines and agents. */
final class FaultEvents {
    private FaultEvents() {}

    static List<EventKind> ofNodes() {
        return List.of(
                EventKind.of(moment -> "power-cut " + moment.victim()).times(4),
                EventKind.of(moment -> "power-cut " + moment.victim() + " " + moment.node()),
                EventKind.of(moment -> "reset " + moment.victim()),
                EventKind.of(moment -> "reset " + all(moment)),
                EventKind.of(moment -> "shut-down " + (moment.dice.chance(0.2) ? all(moment) : moment.victim())),
                whileFenced(moment -> "kill " + moment.victim()),
                whileFenced(moment -> "pause " + moment.victim() + " " + (200 + moment.dice.spread(40_000))),
                whileFenced(moment -> "isolate " + moment.victim() + moment.dice.maybe(0.3, " " + moment.node()))
                        .times(2),
                whileFenced(moment -> "unplug " + moment.victim()),
                EventKind.of(moment -> moment.command("systole wait")),
                EventKind.of(moment -> "wait " + moment.dice.between(10, 90)));
    }

    /** Without fencing, a node that is lost while it runs services has them started twice, as the manual says. */
    private static EventKind whileFenced(Function<Moment, String> draw) {
        return EventKind.ifPossible(moment -> Optional.of(moment)
                .filter(any -> moment.configured.hasFencing())
                .map(draw));
    }

    private static String all(Moment moment) {
        return moment.cluster.nodes().stream().map(NodeId::value).collect(Collectors.joining(" "));
    }

    static List<EventKind> ofAgents() {
        return List.of(
                EventKind.ifPossible(moment -> moment.running()
                                .map(instance -> "crash " + instance + " "
                                        + moment.dice.oneOf("1", "1", "1", "2", "4", "7", "12")))
                        .times(3),
                EventKind.ifPossible(moment -> moment.anywhere()
                        .map(instance -> "fail " + instance + " "
                                + moment.dice.oneOf("start", "start", "promote", "migrate_from", "probe") + " "
                                + moment.dice.oneOf("1", "2", "5"))),
                EventKind.ifPossible(moment -> moment.running()
                        .map(instance ->
                                "fail " + instance + " " + moment.dice.oneOf("stop", AgentFaults.HALF_STOP) + " 1")),
                EventKind.ifPossible(moment -> moment.running()
                        .map(instance -> "fail " + instance + " "
                                + moment.dice.oneOf("monitor", "monitor", "demote", "migrate_to", "reload-agent")
                                + " 1")),
                EventKind.ifPossible(moment -> moment.anywhere()
                                .map(instance -> "slow " + instance + " "
                                        + moment.dice.oneOf("probe", "probe", "start", "stop", "promote", "migrate_to")
                                        + " " + moment.dice.between(2, 15) + "000"))
                        .times(2),
                EventKind.ifPossible(moment -> moment.running().map(instance -> "remove-program " + instance)),
                EventKind.ifPossible(moment -> moment.anywhere().map(instance -> "remove-interpreter " + instance)),
                EventKind.of(moment -> "undeploy " + moment.node()));
    }

    /** Repairs all damaged nodes, or only some. */
    static Optional<String> repair(Moment moment) {
        double share = moment.dice.chance(0.5) ? 1 : 0.5;
        return Optional.of(moment.cluster.nodes().stream()
                        .filter(node -> moment.cluster.isDamaged(node) && moment.dice.chance(share))
                        .map(NodeId::value)
                        .collect(Collectors.joining(" ")))
                .filter(nodes -> !nodes.isEmpty())
                .map(nodes -> "repair " + nodes);
    }
}
