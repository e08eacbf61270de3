package org.systole.simulator.generate;

import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;

/** Drills and reboots, and the checks of failover targets on which they rely. */
final class ProcedureEvents {
    private ProcedureEvents() {}

    static List<EventKind> events() {
        return List.of(
                EventKind.ifPossible(moment -> preparation(moment).or(() -> drill(moment)))
                        .times(4),
                EventKind.ifPossible(moment -> preparation(moment).or(() -> Optional.of(reboot(moment))))
                        .times(3),
                EventKind.ifPossible(moment -> moment.dice.chance(0.5)
                        ? spoilTarget(moment)
                        : Optional.of(moment.command("systole failover check"))));
    }

    /** A procedure needs a healthy cluster. Sometimes its target is unfit, and nothing has noticed that yet. */
    private static Optional<String> preparation(Moment moment) {
        if (moment.dice.chance(0.15)) {
            return spoilTarget(moment);
        }
        if (moment.dice.chance(0.1)) {
            return Optional.of(acknowledgement(moment));
        }
        return FaultEvents.repair(moment)
                .or(() -> ResourceEvents.release(moment))
                .filter(any -> moment.dice.chance(0.4));
    }

    private static Optional<String> spoilTarget(Moment moment) {
        return moment.dice.chance(0.6)
                ? Optional.of("hang-checks " + moment.node())
                : moment.anywhere()
                        .filter(target -> !moment.cluster.machine(target.node()).runs(target.resource()))
                        .map(target -> "remove-program " + target);
    }

    private static String acknowledgement(Moment moment) {
        List<String> problems = moment.cluster.processes().stream()
                .limit(1)
                .flatMap(process -> process.access().snapshot().status().health().problems().stream())
                .map(problem -> problem.code().key())
                .toList();
        return moment.command("systole "
                + moment.dice
                        .any(problems)
                        .map(code -> moment.dice.chance(0.8)
                                ? "acknowledge " + code + moment.dice.maybe(0.3, " for=60s")
                                : "unacknowledge " + code)
                        .orElse("acknowledge"));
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
