package org.systole.simulator.generate;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.api.model.NodeId;
import org.systole.simulator.check.Resource;
import org.systole.simulator.cluster.ObservedCluster;

/** What commonly happens next, whichever kinds of event the story uses. */
final class FollowUps {
    private static final Pattern HOLD =
            Pattern.compile(".*\\$ systole (maintenance on|resource unmanage|resource defaults is-managed=false).*");
    private static final Pattern TAKES_A_NODE_DOWN =
            Pattern.compile("(power-cut|shut-down) node\\d+|.*\\$ systole drain node.*");

    private static final Pattern MOVE = Pattern.compile(".*\\$ .*(move|ban|standby|rebalance).*");
    private static final Pattern RESTART = Pattern.compile("\\S+@(\\S+)\\$ .*(resource |--)restart.*");
    private static final Pattern PLANNED_MOVE = Pattern.compile("\\S+@(\\S+)\\$ systole (move|rebalance).*");
    private static final Pattern CAUSES_PROBES = Pattern.compile("(repair|reset) .*|.*\\$ .*(refresh|cleanup).*");

    private static final Pattern HIDES_A_SERVICE = Pattern.compile("remove-program .*|fail .* half-stop .*");

    private FollowUps() {}

    static Optional<String> after(String previous, Moment moment) {
        if (HOLD.matcher(previous).matches()) {
            return moveByHand(moment).or(() -> Optional.of(workOnANode(moment)));
        }
        if (previous.startsWith("move-by-hand ") && moment.dice.chance(0.3)) {
            return Optional.of(previous.replace("move-by-hand", "remove-program"));
        }
        if (previous.startsWith("move-by-hand ")
                || (previous.startsWith("remove-program ")
                        && moment.configured.is("maintenance-mode")
                        && moment.dice.chance(0.6))) {
            return Optional.of(moment.confirmedChange("systole maintenance off"));
        }
        Matcher restart = RESTART.matcher(previous);
        if (restart.matches() && moment.cluster.isBusy()) {
            return Optional.of("power-cut "
                    + moment.dice.oneOf(restart.group(1), moment.victim().value()));
        }
        if (previous.startsWith("remove-interpreter") && moment.dice.chance(0.5)) {
            return Optional.of("wait 70");
        }
        if (previous.equals("wait 70")) {
            return moment.cluster.machines().stream()
                    .flatMap(machine -> machine.faults.withoutProgram.stream())
                    .flatMap(id -> moment.cluster.machines().stream().filter(machine -> machine.runs(id)))
                    .findFirst()
                    .map(machine -> "power-cut " + machine.node);
        }
        if (HIDES_A_SERVICE.matcher(previous).matches()) {
            return Optional.of(probeAgain(previous.split(" ", -1), moment));
        }
        Optional<NodeId> silentWorker = moment.cluster.nodes().stream()
                .filter(node ->
                        !moment.cluster.setup().isReal() && moment.simulated().isWorker(node))
                .filter(node -> previous.matches("(isolate|power-cut|.*\\$ systole fence off) " + node + "\\b.*"))
                .findFirst();
        if (silentWorker.isPresent() && moment.dice.chance(0.3)) {
            return Optional.of("copy " + silentWorker.get() + " same");
        }
        Matcher move = PLANNED_MOVE.matcher(previous);
        if (move.matches() && moment.cluster.isBusy() && moment.dice.chance(0.3)) {
            return Optional.of(moment.dice.oneOf("power-cut ", "hang-up ") + move.group(1));
        }
        if (previous.startsWith("hang-up ")) {
            return moment.dice.chance(0.5)
                    ? Optional.of(moment.command(
                            moment.dice.oneOf("systole standby " + moment.involved(), "systole maintenance on")))
                    : moment.dice.pick(ResourceEvents.redirections()).draw().apply(moment);
        }
        if (moment.cluster.isBusy() && moment.dice.chance(0.15)) {
            return holdWhatIsChanging(moment);
        }
        if (MOVE.matcher(previous).matches() && moment.cluster.isBusy()) {
            return moment.dice.pick(ResourceEvents.redirections()).draw().apply(moment);
        }
        if (CAUSES_PROBES.matcher(previous).matches() && moment.cluster.isBusy()) {
            return moment.prerequisite().or(moment::running).map(instance -> "crash " + instance + " 1");
        }
        return TAKES_A_NODE_DOWN.matcher(previous).matches() ? whileANodeIsDown(moment) : Optional.empty();
    }

    /** A hold does not take back the operation that it meets. */
    private static Optional<String> holdWhatIsChanging(Moment moment) {
        return moment.recentCall()
                .map(call -> moment.change(moment.dice.oneOf(
                        "systole maintenance on node=" + call.node(),
                        "systole maintenance on node=" + moment.node(),
                        "systole maintenance on resource=" + call.resource(),
                        "systole resource unmanage " + call.resource())));
    }

    /** What makes the cluster ask an agent that cannot tell, or that misses what a stop has left. */
    private static String probeAgain(String[] fault, Moment moment) {
        return moment.command(moment.dice.oneOf(
                "systole resource refresh " + fault[2],
                "systole resource refresh",
                fault[0].equals("fail") ? "systole resource restart " + fault[2] : "systole maintenance on"));
    }

    /** Without the cluster, an operator moves a service to a node that the cluster can probe. */
    private static Optional<String> moveByHand(Moment moment) {
        ObservedCluster cluster = moment.cluster;
        if (cluster.setup().isReal()
                || cluster.isBusy()
                || !moment.configured.is("maintenance-mode")
                || !cluster.nodes().stream().allMatch(cluster::isSettled)
                || moment.dice.chance(0.5)) {
            return Optional.empty();
        }
        return moment.running()
                .flatMap(instance -> moment.node(node -> !cluster.machine(node).runs(instance.resource())
                                && moment.simulated().hasFoundStopped(node, instance.resource()))
                        .map(node -> "move-by-hand " + node + " " + instance.resource()));
    }

    /** An operator holds resources in order to work on a machine, and that can go wrong. */
    private static String workOnANode(Moment moment) {
        NodeId node = moment.victim();
        return moment.dice.oneOf(
                "power-cut " + node,
                "power-cut " + node,
                "reset " + node,
                (moment.configured.hasFencing() ? "kill " : "reset ") + node,
                moment.command("systole drain " + node));
    }

    /** The operator makes sure that the node is off, or goes on to the next one. */
    static Optional<String> whileANodeIsDown(Moment moment) {
        if (moment.cluster.setup().isReal()) {
            return Optional.empty();
        }
        return moment.node(node -> moment.simulated().process(node).isEmpty()
                        && moment.simulated().devices.suppliesPower(moment.cluster.machine(node)))
                .flatMap(down -> moment.dice.chance(0.5) && moment.configured.hasFencing()
                        ? Optional.of("systole fence off " + down + moment.dice.maybe(0.7, " --no-wait"))
                        : moment.node(node -> moment.cluster.isRunning(node)).map(next -> "systole drain " + next))
                .map(moment::command);
    }

    /** Ends the hold that {@link ProcedureEvents} puts on all resources. */
    static Optional<String> manageAgain(Moment moment) {
        String value = Resource.pairs(moment.configured.xml().childOrEmpty("rsc_defaults"), "meta_attributes")
                .getOrDefault("is-managed", "true");
        return Optional.of("systole resource defaults is-managed=true")
                .filter(any -> value.equals("false"))
                .map(moment::confirmedChange);
    }
}
