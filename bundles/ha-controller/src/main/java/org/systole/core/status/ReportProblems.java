package org.systole.core.status;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.Clone;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.Item;
import org.systole.cib.report.ClusterReport.NodeLine;
import org.systole.cib.report.OperationLine;
import org.systole.cib.report.UnreachableAddresses;
import org.systole.cib.view.RebootTurn;
import org.systole.cib.view.Turns;
import org.systole.cib.view.rule.Validity;
import org.systole.core.controller.FailoverReadiness;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.Votes;

/** The problems that the states of nodes and resources show. */
final class ReportProblems {
    /** In these roles a resource does not serve its clients. */
    private static final List<String> TRANSITIONS = List.of("Starting", "Stopping", "Promoting", "Demoting");

    private final ClusterReport report;
    private final Votes votes;
    private final Map<String, List<ClusterReport.ResourceHistory>> degradations = new TreeMap<>();
    private final List<String> disabledConnections;
    private final List<Problem> found = new ArrayList<>();

    private ReportProblems(ClusterReport report, Votes votes) {
        this.report = report;
        this.votes = votes;
        this.disabledConnections = report.resources().stream()
                .filter(item -> item instanceof Instance instance && instance.isDisabledConnection())
                .map(Item::id)
                .toList();
        report.nodes()
                .forEach(node -> degradations.put(
                        node.name(),
                        node.history().stream()
                                .filter(history -> degradedMonitor(history).isPresent())
                                .toList()));
    }

    static List<Problem> of(ClusterReport report, Votes votes, Element configuration, Instant now) {
        ReportProblems problems = new ReportProblems(report, votes);
        problems.cluster();
        Turns turns = Turns.of(configuration);
        turns.reboots().forEach(turn -> problems.reboot(turn, now));
        report.nodes().stream()
                .filter(node -> !node.state().equals("online"))
                .map(node -> turns.ofNode(node.name())
                        .filter(turn -> !node.unclean())
                        .map(turn -> duringReboot(problems.node(node), turn, turn.isHalted(now, node.online())))
                        .orElseGet(() -> problems.node(node)))
                .forEach(problems.found::add);
        report.resources().forEach(problems::resource);
        configuration.childOrEmpty("constraints").children().stream()
                .filter(constraint -> report.leftovers().contains(constraint.id()))
                .filter(constraint -> !Validity.hasEnded(constraint, now))
                .forEach(constraint -> problems.found.add(ProblemCode.LEFTOVER_CONSTRAINT.of(
                        constraint.attribute("rsc", ""),
                        "leftover constraint " + constraint.id() + " (systole resource clear removes it)")));
        return problems.found;
    }

    private void cluster() {
        if (!report.summary().quorate() && votes.hasMajority()) {
            found.add(ProblemCode.NO_QUORUM
                    .of("", "no quorum yet: an election is in progress")
                    .withRemedy("Enough nodes are present, and a coordinator follows within seconds. If it does not,"
                            + " check the other problems and the nodes' logs."));
        } else if (!report.summary().quorate()) {
            found.add(ProblemCode.NO_QUORUM
                    .of("", "no quorum")
                    .withRemedy("No resources are started until " + votes.needed() + " of " + votes.expected()
                            + " nodes can communicate: start the nodes that are down, or repair the network."));
        }
        if (report.summary().maintenance()) {
            found.add(FailoverReadiness.maintenanceMode());
        }
    }

    private void reboot(RebootTurn turn, Instant now) {
        boolean online = report.node(turn.node()).filter(NodeLine::online).isPresent();
        if (turn.isHalted(now, online)) {
            String overdue = online
                    ? turn.describe() + ", and is overdue"
                    : turn.node() + " has not returned from its reboot in time";
            found.add(ProblemCode.REBOOT_HALTED.of(
                    turn.node(), turn.phase() == RebootTurn.Phase.FAILED ? turn.describe() : overdue));
        }
    }

    private static Problem duringReboot(Problem ofNode, RebootTurn turn, boolean halted) {
        if (!halted) {
            return ofNode.withCause(turn.describe()).withRemedy("It returns to service by itself after the reboot.");
        }
        return ofNode.code() == ProblemCode.NODE_STANDBY
                ? ofNode.withRemedy("To end it: systole reboot release " + turn.node())
                : ofNode;
    }

    private Problem node(NodeLine node) {
        String name = node.name();
        String cause = "node " + name + " is " + node.state();
        if (node.unclean()) {
            Problem unclean = ProblemCode.NODE_UNCLEAN.of(name, cause);
            return !votes.hasMajority()
                    ? unclean
                    : unclean.withRemedy("It may still be running its resources, so they start elsewhere only"
                            + " after it is fenced. If fencing cannot work, power it off manually,"
                            + " verify that it is off, and only then run: systole fence confirm " + name);
        }
        if (!node.online() || node.pending()) {
            return ProblemCode.NODE_OFFLINE
                    .of(name, cause)
                    .withRemedy(
                            node.online()
                                    ? "It is joining the cluster."
                                    : "Start it: systemctl start systole on " + name + ".");
        }
        if (node.standbyOnFail()) {
            return ProblemCode.NODE_STANDBY
                    .of(name, cause)
                    .withRemedy("Fix the failed resource, then run: systole resource cleanup node=" + name);
        }
        if (node.standby() && disabledConnections.contains(name)) {
            return ProblemCode.NODE_STANDBY.of(name, cause).withRemedy("To end it: systole resource enable " + name);
        }
        return node.standby()
                ? ProblemCode.NODE_STANDBY.of(name, cause)
                : ProblemCode.MAINTENANCE.of(name, cause).withRemedy("To end it: systole maintenance off node=" + name);
    }

    private void resource(Item item) {
        List<Instance> instances = item.instances();
        List<String> active =
                instances.stream().filter(Instance::active).map(Instance::id).toList();
        instances.forEach(instance -> instance(instance, active.contains(instance.id())));
        if (item instanceof Clone clone
                && clone.needsPrimary()
                && instances.stream().anyMatch(i -> i.active() && !i.disabled())
                && instances.stream().noneMatch(instance -> instance.role().startsWith("Promot"))) {
            found.add(ProblemCode.NO_PRIMARY.of(clone.id(), clone.id() + " has no promoted instance"));
        }
        instances.stream()
                .filter(i -> !i.active() && !i.disabled() && active.contains(i.id()))
                .map(Instance::id)
                .distinct()
                .forEach(id -> report.nodes().forEach(node -> missingInstance(id, node, instances)));
    }

    private void instance(Instance instance, boolean activeSomewhere) {
        String id = instance.id();
        String primitive = instance.primitive();
        boolean migrates =
                instance.places().stream().anyMatch(place -> place.role().equals("Migrating"));
        boolean frozen = instance.isFrozen();
        boolean interrupted = migrates && (frozen || !instance.managed());
        if (interrupted) {
            found.add(ProblemCode.RESOURCE_CHANGING
                    .of(
                            primitive,
                            "the live migration of " + id + " cannot finish while it is "
                                    + (frozen ? "frozen by a lost ticket" : "unmanaged"))
                    .withRemedy(
                            frozen
                                    ? "Grant the ticket. To see which, run: systole why " + primitive
                                    : "End the maintenance, or run: systole resource manage " + primitive));
        }
        if (instance.failed()) {
            found.add(ProblemCode.RESOURCE_FAILED.of(primitive, id + " failed"));
        } else if (!activeSomewhere && !instance.disabled()) {
            found.add(ProblemCode.RESOURCE_STOPPED.of(
                    primitive, id + " is stopped" + (instance.note().isEmpty() ? "" : " (" + instance.note() + ")")));
        } else if (TRANSITIONS.contains(instance.role()) && !instance.disabled() && !interrupted) {
            found.add(ProblemCode.RESOURCE_CHANGING.of(
                    primitive, id + " is " + instance.role().toLowerCase(Locale.ROOT)));
        }
        instance.unreachable()
                .filter(_ -> !instance.disabled())
                .ifPresent(reason -> found.add(
                        ProblemCode.RESOURCE_UNREACHABLE.of(primitive, UnreachableAddresses.sentence(id, reason))));
        instance.places().stream()
                .filter(place -> !place.failed() && !place.unclean())
                .forEach(place -> degraded(instance, place.node()));
        // A fence device starts elsewhere without waiting for the fencing of its former node.
        boolean device = instance.agent().startsWith("stonith:");
        long nodes = instance.places().stream()
                .filter(place -> !device || !place.unclean())
                .count();
        if (nodes > 1 && !interrupted) {
            found.add((migrates ? ProblemCode.RESOURCE_CHANGING : ProblemCode.RESOURCE_MULTIPLE_ACTIVE)
                    .of(primitive, id + " is active on " + nodes + " nodes"));
        }
    }

    private void degraded(Instance instance, String node) {
        degradations.getOrDefault(node, List.of()).stream()
                .filter(history -> history.resource().equals(instance.id()))
                .flatMap(history -> degradedMonitor(history).stream())
                .forEach(monitor -> found.add(ProblemCode.RESOURCE_DEGRADED.of(
                        instance.primitive(),
                        instance.id() + " is degraded on " + node
                                + (monitor.reason().isEmpty() ? "" : ": " + monitor.reason()))));
    }

    /** A recurring monitor that has reported a degraded resource since the last change of role. */
    private static Optional<OperationLine> degradedMonitor(ClusterReport.ResourceHistory history) {
        return history.operations().stream()
                .filter(line -> line.interval() > 0 && line.degraded())
                .filter(monitor -> history.operations().stream()
                        .noneMatch(later -> later.call() > monitor.call()
                                && (later.interval() == monitor.interval()
                                        || later.task().matches("start|stop|promote|demote"))))
                .findFirst();
    }

    /** A clone may have more instances than nodes that may run it. Only a failure makes a stopped one a problem. */
    private void missingInstance(String id, NodeLine node, List<Instance> instances) {
        if (node.state().equals("online")
                && node.history().stream()
                        .anyMatch(history -> history.resource().equals(id)
                                && !history.failCount().matches("0?"))
                && instances.stream()
                        .filter(i -> i.id().equals(id))
                        .flatMap(i -> i.places().stream())
                        .noneMatch(place -> place.node().equals(node.name()))) {
            found.add(ProblemCode.INSTANCE_FAILED.of(id, id + " is stopped on " + node.name() + " after a failure"));
        }
    }
}
