package org.systole.simulator.generate;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.simulator.check.Configured;
import org.systole.simulator.check.Resource;
import org.systole.simulator.cluster.SimulatedAgent;

/** The commands that move, stop and repair resources, in Systole's and in Pacemaker's form. */
final class ResourceEvents {
    private ResourceEvents() {}

    static List<EventKind> repairs() {
        return List.of(
                onResource((moment, id) -> moment.dice.oneOf(
                                "systole resource refresh " + id,
                                "systole resource refresh " + id + " node=" + moment.node(),
                                "crm_resource -r " + id + " --refresh"))
                        .times(3),
                onResource((moment, id) -> moment.dice.oneOf(
                        "systole resource cleanup " + id,
                        "systole resource cleanup",
                        "crm_resource -r " + id + " --cleanup",
                        "crm_failcount -r " + id + " -D")),
                onResource((moment, id) -> moment.dice.oneOf(
                        "systole resource restart " + id,
                        "crm_resource -r " + id + " --restart" + moment.dice.maybe(0.5, " -N " + moment.node()))),
                EventKind.ifPossible(moment -> moment.running()
                        .map(instance -> moment.change(
                                "systole resource fail " + instance.resource() + " " + instance.node()))));
    }

    /** The moves with which an operator corrects one that is in progress. */
    static List<EventKind> redirections() {
        return moves().stream().filter(EventKind::continues).toList();
    }

    static List<EventKind> moves() {
        return List.of(
                onTop((moment, id) -> moment.dice.oneOf(
                                        "systole move " + id + " ",
                                        "systole resource move " + id + " ",
                                        "crm_resource -r " + id + " --move -N ")
                                + moment.target(id))
                        .times(2)
                        .inSequence(),
                onTop((moment, id) -> moment.dice.oneOf(
                                        "systole resource ban " + id + " ", "crm_resource -r " + id + " --ban -N ")
                                + moment.involved())
                        .times(2)
                        .inSequence(),
                onTop((moment, id) -> "systole resource ban " + id + " " + moment.victim() + " lifetime=30s"),
                EventKind.of(moment -> moment.change("systole rebalance")),
                EventKind.of(moment ->
                        moment.change("systole drain " + (moment.dice.chance(0.15) ? "--all" : moment.victim()))),
                EventKind.of(moment -> moment.change(
                                moment.dice.oneOf("systole standby ", "crm_standby -v on -N ") + moment.involved()))
                        .times(3));
    }

    static List<EventKind> holds() {
        return List.of(
                onResource((moment, id) -> moment.dice.oneOf(
                                "systole resource disable " + id,
                                "crm_resource -r " + id + " --meta -p target-role -v Stopped"))
                        .times(2),
                onResource((moment, id) -> moment.dice.oneOf(
                        "systole resource unmanage " + id,
                        "systole maintenance on " + qualified(moment, "resource", id))),
                EventKind.of(moment -> moment.change("systole maintenance on"
                        + moment.dice.maybe(
                                0.5,
                                " " + qualified(moment, "node", moment.node().value())))));
    }

    static List<EventKind> edits() {
        Stream<EventKind> ofServices = Stream.of(
                EventKind.ifPossible(moment -> moment.primitive()
                        .map(id -> moment.change("systole resource update " + id + " "
                                + moment.dice.oneOf("size=", "colour=") + moment.dice.between(1, 9)))),
                EventKind.of(moment -> moment.change("systole resource create n" + moment.dice.between(1, 3) + " "
                        + SimulatedAgent.SERVICE + " op monitor interval=4s")),
                onResource((moment, id) -> "systole resource delete " + id + moment.dice.maybe(0.7, " --force")));
        return Stream.concat(ofServices, placements().stream()).toList();
    }

    /** The edits that suit any agent. */
    static List<EventKind> placements() {
        return List.of(
                onTop((moment, id) -> "systole resource meta " + id + " "
                        + moment.dice.oneOf(
                                "resource-stickiness=0",
                                "resource-stickiness=1000",
                                "priority=5",
                                "migration-threshold=1")),
                onTop((moment, id) -> "systole constraint location " + id + " prefers " + moment.node() + "="
                        + moment.dice.oneOf("100", "1000", "INFINITY")),
                EventKind.ifPossible(moment -> moment.dice
                        .any(moment.configured.xml().childOrEmpty("constraints").children())
                        .map(constraint -> moment.change("systole constraint delete " + constraint.id()))),
                EventKind.of(moment -> moment.change(
                        moment.dice.chance(0.6)
                                ? "systole attribute set " + moment.node() + " rack=" + moment.dice.oneOf("a", "b")
                                        + moment.dice.maybe(0.5, " --until-reboot")
                                : moment.dice.oneOf(
                                        "systole attribute delete " + moment.node() + " rack",
                                        "attrd_updater -n rack -U b -N " + moment.node()))));
    }

    /** Empty unless a resource needs the ticket. */
    static Optional<String> ticket(Moment moment) {
        String name = ConfigurationGenerator.TICKET;
        long end = moment.cluster.wallMillis() / 1000 + moment.dice.between(10, 60);
        return Optional.of(moment.dice.oneOf(
                        "systole ticket revoke " + name + " --force --yes",
                        "systole ticket grant " + name + " --force",
                        "systole ticket standby " + name,
                        "systole ticket activate " + name,
                        "crm_ticket -t " + name + " -g --force -S expires -v " + end,
                        "crm_ticket -t " + name + " -g --force -S expires -v " + end))
                .filter(any ->
                        moment.configured.constraints("rsc_ticket").findAny().isPresent())
                .map(moment::change);
    }

    /** Ends one of the operator's holds. */
    static Optional<String> release(Moment moment) {
        Configured configured = moment.configured;
        List<String> lines = new ArrayList<>();
        for (NodeId node : moment.cluster.nodes()) {
            configured.attributes(node).forEach((name, value) -> {
                if (value.matches("on|true") && name.matches("standby|maintenance")) {
                    lines.add(
                            name.equals("standby")
                                    ? "systole online " + node
                                    : "systole maintenance off " + qualified(moment, "node", node.value()));
                }
            });
        }
        for (Resource resource : configured.resources()) {
            Map<String, String> own = Resource.pairs(resource.element(), "meta_attributes");
            Map.of(
                            "target-role=Stopped",
                            "resource enable",
                            "is-managed=false",
                            "resource manage",
                            "maintenance=true",
                            "maintenance off")
                    .entrySet()
                    .stream()
                    .filter(hold -> own.entrySet().stream()
                            .anyMatch(pair -> pair.toString().equals(hold.getKey())))
                    .map(hold -> "systole " + hold.getValue() + " "
                            + (hold.getKey().startsWith("maintenance")
                                    ? qualified(moment, "resource", resource.id())
                                    : resource.id()))
                    .sorted()
                    .forEach(lines::add);
        }
        configured
                .constraints("rsc_location")
                .filter(location -> location.id().startsWith("cli-"))
                .forEach(location -> lines.add("systole resource clear " + location.attribute("rsc", "")));
        if (configured.is("maintenance-mode")) {
            lines.add("systole maintenance off");
        }
        return moment.dice.any(lines).map(moment::confirmedChange);
    }

    /** A resource can have the name of a worker. */
    private static String qualified(Moment moment, String kind, String name) {
        return name.matches("node\\d+") && moment.configured.resource(name).isPresent() ? kind + "=" + name : name;
    }

    private static EventKind onResource(BiFunction<Moment, String, String> line) {
        return EventKind.ifPossible(moment -> moment.resource().map(id -> moment.change(line.apply(moment, id))));
    }

    private static EventKind onTop(BiFunction<Moment, String, String> line) {
        return EventKind.ifPossible(moment -> moment.top().map(id -> moment.change(line.apply(moment, id))));
    }
}
