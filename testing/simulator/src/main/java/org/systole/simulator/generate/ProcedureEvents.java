package org.systole.simulator.generate;

import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;

/** Drills, reboots and maintenance, and the checks of failover targets on which they rely. */
final class ProcedureEvents {
    private ProcedureEvents() {}

    static List<EventKind> events() {
        return List.of(
                EventKind.ifPossible(moment -> interference(moment)
                                .or(() -> preparation(moment))
                                .or(() -> drill(moment)))
                        .times(4)
                        .inSequence(),
                EventKind.ifPossible(moment -> preparation(moment).or(() -> Optional.of(reboot(moment))))
                        .times(3)
                        .inSequence(),
                EventKind.ifPossible(moment -> moment.dice.chance(0.5)
                        ? spoilTarget(moment)
                        : Optional.of(moment.command("systole "
                                + moment.dice.oneOf(
                                        "failover check",
                                        "failover check",
                                        "acknowledge resource-stopped",
                                        "unacknowledge resource-stopped")))));
    }

    /** The holds that precede work on machines. */
    static List<EventKind> holds() {
        return List.of(
                EventKind.ifPossible(moment -> moment.running()
                        .map(instance -> moment.change("systole maintenance on node=" + instance.node()))),
                EventKind.of(moment -> moment.change("systole resource defaults is-managed=false")));
    }

    /** Something that changes the service's way while a drill is in progress. */
    private static Optional<String> interference(Moment moment) {
        return moment.configured
                .constraints("rsc_location")
                .filter(location -> location.id().equals("cli-drill-preference"))
                .findFirst()
                .map(drill -> moment.command("systole "
                        + moment.dice.oneOf(
                                "standby ",
                                "standby ",
                                "maintenance on ",
                                "constraint location " + drill.attribute("rsc", "") + " avoids ")
                        + moment.victim()));
    }

    /** A procedure needs an idle and healthy cluster. Sometimes its target is unfit, which nothing has noticed. */
    private static Optional<String> preparation(Moment moment) {
        if (moment.follows("hang-checks") || moment.follows("remove-program") || moment.dice.chance(0.1)) {
            return Optional.empty();
        }
        if (moment.cluster.now() - moment.simulated().lastActivity() < 500 && !moment.follows("reboot")) {
            return Optional.of("wait 2");
        }
        return FaultEvents.repair(moment)
                .or(() -> ResourceEvents.release(moment))
                .or(() -> acknowledgement(moment))
                .or(() -> moment.dice.chance(0.3) ? spoilTarget(moment) : Optional.empty());
    }

    private static Optional<String> spoilTarget(Moment moment) {
        return moment.dice.chance(0.6)
                ? Optional.of("hang-checks " + moment.node())
                : moment.anywhere()
                        .filter(target -> !moment.cluster.machine(target.node()).runs(target.resource()))
                        .map(target -> "remove-program " + target);
    }

    private static Optional<String> acknowledgement(Moment moment) {
        List<String> acknowledged =
                List.of(moment.configured.option("acknowledged-problems", "").split("[ @]", -1));
        List<String> problems = moment.simulated().processes().stream()
                .limit(1)
                .flatMap(process -> process.access().snapshot().status().health().problems().stream())
                .filter(problem -> problem.code().canBeAcknowledged())
                .map(problem -> problem.code().key())
                .filter(code -> !acknowledged.contains(code))
                .toList();
        return moment.dice
                .any(problems)
                .map(code -> moment.command("systole acknowledge " + code + moment.dice.maybe(0.1, " for=60s")));
    }

    private static Optional<String> drill(Moment moment) {
        return moment.resource(
                        resource -> resource.path().size() == 1 && (resource.isPromotable() || !resource.isCloned()))
                .map(id -> moment.command("systole drill " + id + " --yes" + moment.dice.maybe(0.25, " --fence")
                        + " --timeout " + moment.dice.oneOf("40", "60", "120")));
    }

    private static String reboot(Moment moment) {
        Optional<NodeId> holder =
                moment.node(node -> moment.configured.attributes(node).containsKey("systole-reboot"));
        if (holder.isPresent() && moment.dice.chance(0.5)) {
            return moment.command("systole reboot release " + holder.get() + moment.dice.maybe(0.3, " --force"));
        }
        return moment.command("systole reboot --timeout " + moment.dice.oneOf("15", "30", "60")
                + moment.dice.oneOf("", "", "", " -- true", " -- restart", " -- false"));
    }
}
