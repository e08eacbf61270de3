package org.systole.policy.steps;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.systole.cib.view.resource.Operation;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.TargetRole;
import org.systole.policy.Action;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Definitions;
import org.systole.policy.state.HistoryEntry;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.ResourceState;
import org.systole.policy.state.Role;
import org.systole.policy.steps.actions.Act;
import org.systole.policy.steps.actions.ResourceActions;

/** Recurring monitors that should run and are not in the history yet (Pacemaker Explained, Resource Operations). */
final class Monitors {
    private Monitors() {}

    static List<Action.ResourceAction> missing(
            ResourceActions work, Decisions decisions, NodeStatuses health, ClusterSnapshot snapshot) {
        List<Action.ResourceAction> missing = new ArrayList<>();
        boolean frozen = work.management.rule().equals("TICKET"); // nothing begins there until the ticket is back
        if (work.management.maintenance() || frozen || !work.willRun() || work.instance.orphan()) {
            return missing;
        }
        if (!work.managed()
                && snapshot.origin().nodesScheduleMonitors()
                && health.migrationTargets(work.instance).findAny().isPresent()) {
            return missing; // its migration cannot finish, and until then no node monitors it
        }
        NodeStatus node = work.managed() && work.assignment.assigned()
                ? work.assignment.node()
                : health.node(work.instance.active().get(0).node());
        if (!node.reachable() && !(node.guest() && node.coming())) {
            return missing;
        }
        boolean renewed = renewed(node, decisions);
        for (Operation operation : work.instance.primitive().recurring()) {
            boolean due = operation.enabled()
                    && operation.name().equals("monitor")
                    && suits(work, operation, snapshot)
                    && (snapshot.origin().watchesEveryRole() || !ambiguous(work, operation));
            boolean begins = work.start || renewed || work.tidied();
            if (due && (begins || !postponed(operation, snapshot) && !running(work, node, operation, snapshot))) {
                missing.add(new Action.ResourceAction(
                        Action.Operation.MONITOR,
                        OwnSteps.name(work.instance, node),
                        work.instance.id(),
                        node.id(),
                        operation.interval(),
                        operation.timeout()));
            }
        }
        return missing;
    }

    /** Whether the monitor may be scheduled on its node although the history has no result of it. */
    static boolean postponed(Operation monitor, ClusterSnapshot snapshot) {
        return snapshot.origin().nodesScheduleMonitors() && monitor.isPostponed();
    }

    /** Whether the monitor in the history is the agent's recommended one, which only the node knows. */
    static boolean isRecommended(Primitive primitive, ClusterSnapshot snapshot) {
        return snapshot.origin().nodesScheduleMonitors() && primitive.usesRecommendedMonitor();
    }

    /** With a new connection the node has to be told again what to look after; one that moves on goes on. */
    private static boolean renewed(NodeStatus node, Decisions decisions) {
        ResourceActions connection = connection(node, decisions);
        return connection != null && connection.wants(Act.START) && !connection.migrates();
    }

    /** The connection to a remote node; null for a member. */
    private static ResourceActions connection(NodeStatus node, Decisions decisions) {
        return node.remote() == null
                ? null
                : decisions.works().get(node.remote().remote().connection());
    }

    /** Whether the machine will not be reached any more: looking after what is there ends with the connection. */
    private static boolean hungUp(NodeStatus node, Decisions decisions) {
        ResourceActions connection = node.guest() ? null : connection(node, decisions);
        return connection != null && !connection.willRun();
    }

    /** Of monitors with the same interval the field's scheduler runs none, and a cluster of ours each for its role. */
    private static boolean ambiguous(ResourceActions work, Operation operation) {
        return work.instance.primitive().recurring().stream()
                        .filter(o -> o.name().equals(operation.name())
                                && o.interval().equals(operation.interval()))
                        .count()
                > 1;
    }

    /** Those that run where the instance is, and are not configured any more or not for what it is going to be. */
    static List<Action.ResourceAction> stale(
            ResourceActions work, Decisions decisions, NodeStatuses health, ClusterSnapshot snapshot) {
        List<Action.ResourceAction> stale = new ArrayList<>();
        if (!snapshot.configuration().options().cancelRemoved()) {
            return stale;
        }
        for (ResourceState state : work.instance.active()) {
            NodeStatus node = health.node(state.node());
            boolean ends = work.managed() && !work.assignment.assigned();
            boolean minded = node.minded();
            if (ends || !node.reachable() || !minded || work.instance.orphan() || hungUp(node, decisions)) {
                continue;
            }
            Set<Duration> seen = new LinkedHashSet<>(); // a failure has an entry of its own
            for (HistoryEntry entry : current(state)) {
                if (seen.add(entry.interval()) && !wanted(work, node, entry, snapshot)) {
                    stale.add(new Action.ResourceAction(
                            Action.Operation.CANCEL,
                            OwnSteps.name(work.instance, node),
                            work.instance.id(),
                            node.id(),
                            entry.interval(),
                            Duration.ZERO));
                }
            }
        }
        return stale;
    }

    /** Recurring monitors begun since the instance became what it is. */
    static List<HistoryEntry> current(ResourceState state) {
        List<HistoryEntry> found = new ArrayList<>();
        for (HistoryEntry entry : state.entries()) {
            boolean settles = entry.operation().equals("start")
                    || entry.operation().equals("stop")
                    || entry.operation().equals("promote")
                    || entry.operation().equals("demote");
            if (settles && (!entry.pending() || entry.operation().equals("start"))) {
                found.clear();
            } else if (entry.operation().equals("monitor") && entry.recurring() && !entry.cancelled()) {
                found.add(entry);
            }
        }
        return found;
    }

    private static boolean wanted(ResourceActions work, NodeStatus node, HistoryEntry entry, ClusterSnapshot snapshot) {
        if (isRecommended(work.instance.primitive(), snapshot)) {
            return !work.management.maintenance();
        }
        boolean back = work.assignment.assigned() && work.assignment.node().index() == node.index();
        boolean leaves =
                work.managed() && !back && (work.stop || work.leaves.contains(node)); // that ends what is configured
        boolean runs =
                work.managed() && work.willRun() && work.assignment.node().index() == node.index();
        boolean left = !work.stop && changed(work, node, entry, snapshot); // it would be begun anew, if at all
        return !work.management.maintenance()
                && work.instance.primitive().recurring().stream()
                        .anyMatch(o -> o.enabled()
                                && o.name().equals("monitor")
                                && o.interval().equals(entry.interval())
                                && (suits(work, o, snapshot) || leaves || left || forStopped(o) && !runs));
    }

    private static boolean forStopped(Operation operation) {
        return operation.role().equalsIgnoreCase("Stopped");
    }

    /** Whether it is promoted in the end, or would be if it could start again. */
    private static boolean promoted(ResourceActions work) {
        boolean remains = work.roleAtHome() == Role.PROMOTED && work.atHome() && !work.demote;
        return work.managed() && (work.stop || remains)
                ? work.assignment.role() == Role.PROMOTED
                : work.willBePromoted();
    }

    /** A monitor without a role is for an instance that is not promoted. */
    private static boolean suits(ResourceActions work, Operation operation, ClusterSnapshot snapshot) {
        if (snapshot.origin().watchesEveryRole()) {
            return work.instance.primitive().isFor(operation, promoted(work));
        }
        if (work.instance.primitive().promotable() && operation.role().equalsIgnoreCase("Started")) {
            return false; // nothing promotable is ever only started
        }
        TargetRole role = TargetRole.of(operation.role().isEmpty() ? "Started" : operation.role());
        return switch (role) {
            case PROMOTED -> promoted(work);
            case STARTED, UNPROMOTED -> !promoted(work);
            case STOPPED -> false;
        };
    }

    private static boolean running(
            ResourceActions work, NodeStatus node, Operation operation, ClusterSnapshot snapshot) {
        ResourceState state = work.instance.on(node.id()).orElse(null);
        HistoryEntry found = state == null ? null : newest(state, operation);
        if (found == null || found.pending()) {
            return false; // it was given up
        }
        boolean stale = found.callId() >= 0 && found.callId() < begun(state);
        boolean changed =
                !snapshot.origin().nodesScheduleMonitors() && node.minded() && changed(work, node, found, snapshot);
        boolean forgotten = !found.asExpected() && state.failure() == null; // it ended with a failure that has expired
        return !stale && !changed && !forgotten;
    }

    /** Whether it looks after the instance with other parameters than those configured now. */
    private static boolean changed(
            ResourceActions work, NodeStatus node, HistoryEntry monitor, ClusterSnapshot snapshot) {
        return !monitor.pending()
                && !monitor.digest().isEmpty()
                && Definitions.compare(work.instance.primitive(), monitor, node, snapshot) != Definitions.SAME;
    }

    /** What the history says last of such a monitor; null for nothing. */
    static HistoryEntry newest(ResourceState state, Operation monitor) {
        HistoryEntry found = null;
        for (HistoryEntry entry : state.entries()) {
            boolean same =
                    entry.operation().equals("monitor") && entry.interval().equals(monitor.interval());
            if (same && !entry.cancelled()) {
                found = entry;
            }
        }
        return found;
    }

    /**
     * The number from which monitors are of what runs now; -1 where any is. Those that ran before a start that is
     * still under way are of the past.
     */
    static int begun(ResourceState state) {
        int begun = -1;
        int last = -1;
        for (HistoryEntry entry : state.entries()) {
            boolean promotes = entry.operation().equals("promote");
            boolean settles = entry.operation().equals("start") || promotes;
            if (settles) {
                begun = Math.max(begun, entry.pending() ? last + 1 : entry.callId());
            }
            last = Math.max(last, entry.callId());
        }
        return begun;
    }
}
