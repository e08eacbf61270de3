package org.systole.policy.steps.actions;

import java.util.List;
import java.util.SortedMap;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.ClusterOptions;
import org.systole.cib.view.resource.OnFail;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Definitions;
import org.systole.policy.state.HistoryEntry;
import org.systole.policy.state.Instance;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.RemoteNodeState;
import org.systole.policy.state.ResourceState;
import org.systole.policy.state.RestartPhase;
import org.systole.policy.state.Role;
import org.systole.policy.state.WithoutQuorum;

/** What an instance's own place, failures and definition ask for, whatever becomes of the others. */
public final class RequiredActions {
    private RequiredActions() {}

    /** As the transition summary words it. */
    public static final BlockReason MULTIPLE = BlockReason.itself("being multiply active");

    public static void begin(ResourceActions work, ClusterSnapshot snapshot, NodeStatuses health) {
        boolean frozen = !health.quorate(); // then nobody ends what a lost node may still run
        for (ResourceState state : frozen ? health.places(work.instance) : work.instance.active()) {
            work.places.add(health.node(state.node()));
        }
        if (!work.managed()) {
            work.startable = !isEndedBy("stop", work, snapshot);
            work.promotable = !isEndedBy("demote", work, snapshot);
            work.unfinished = snapshot.origin().systole() ? unfinished(work.instance, health) : "";
            return;
        }
        noteUnfinishedMigrations(work);
        for (NodeStatus place : work.places) {
            work.unstoppable = work.unstoppable.none() ? obstacle(work, place, snapshot, health) : work.unstoppable;
        }
        if (!work.assignment.assigned()) {
            work.leaves.addAll(work.places);
            work.outdated = outdated(work, snapshot);
            ClusterOptions options = snapshot.configuration().options();
            if (WithoutQuorum.stops(work.instance, health, options)) {
                work.note("NO-QUORUM", "no-quorum-policy", WithoutQuorum.sentence(options));
            }
            work.requireStop(BlockReason.itself(work.assignment.why()));
            return;
        }
        place(work);
        withoutQuorum(work, snapshot, health);
        if (!work.calm) {
            restart(work, snapshot);
        }
        if (isRestartRequested(work, snapshot, health)) {
            work.requireStop(BlockReason.itself("a requested restart"));
        }
        renewGuest(work, health);
        role(work);
        work.migration = Migration.of(work, snapshot).orElse(null);
        if (work.migration != null && changed(work, snapshot)) {
            work.stopReason = BlockReason.itself("resource definition change");
        }
    }

    /** A hold does not take back an operation that has begun, so nothing may rely on the role that it ends. */
    private static boolean isEndedBy(String operation, ResourceActions work, ClusterSnapshot snapshot) {
        return snapshot.origin().systole()
                && work.active()
                && work.instance.active().stream()
                        .allMatch(state ->
                                state.busy() && state.pending().operation().equals(operation));
    }

    /** A monitor may fail while an operator works on the resource, so its failure does not count. */
    private static String unfinished(Instance held, NodeStatuses health) {
        if (health.migrationTargets(held).findAny().isPresent()) {
            return "the live migration of " + held.id();
        }
        List<ResourceState> active = held.active();
        return !active.isEmpty()
                        && active.stream()
                                .allMatch(state -> state.failed()
                                        && !state.failure().operation().equals("monitor"))
                ? "the recovery of " + held.id() + " from its failed "
                        + active.getFirst().failure().operation()
                : "";
    }

    private static void noteUnfinishedMigrations(ResourceActions work) {
        for (ResourceState state : work.instance.notable()) {
            if (state.leftover() && !state.active()) {
                String node = state.node().value();
                work.note("MIGRATION", node, "a live migration of " + state.id() + " still needs its stop on " + node);
            }
        }
    }

    /** Why it cannot be stopped on the node, if it cannot. */
    private static BlockReason obstacle(
            ResourceActions work, NodeStatus node, ClusterSnapshot snapshot, NodeStatuses health) {
        if (node.unclean()) {
            return canFence(node, snapshot, health) ? BlockReason.NONE : BlockReason.NO_FENCING;
        }
        if (!node.reachable()) {
            return BlockReason.itself("node " + node.id() + " has not joined yet");
        }
        boolean other =
                work.instance.ofOtherAgents().stream().anyMatch(t -> t.node().equals(node.id()));
        return other || snapshot.offers(node.id(), work.instance.primitive()) // the one that started it stops it
                ? BlockReason.NONE
                : BlockReason.itself("agent missing on " + node.id());
    }

    /**
     * Fencing needs a majority, so that two halves never fence each other. A partition without one may end its own
     * nodes.
     */
    public static boolean canFence(NodeStatus node, ClusterSnapshot snapshot, NodeStatuses health) {
        boolean may = health.quorate() || node.online() || cut(node, health);
        return may && !health.deviceless();
    }

    /** Whether it is a remote node that is lost, and the member that reached it is there. */
    private static boolean cut(NodeStatus node, NodeStatuses health) {
        return node.remote() != null
                && node.remote().state() == RemoteNodeState.State.FAILED
                && node.remote().host() != null
                && health.node(node.remote().host()).online();
    }

    /** Without quorum nothing is started that does not run here, and by most policies what runs stops. */
    private static void withoutQuorum(ResourceActions work, ClusterSnapshot snapshot, NodeStatuses health) {
        ClusterOptions options = snapshot.configuration().options();
        BlockReason why = WithoutQuorum.frozen(options) ? BlockReason.FROZEN : BlockReason.NO_QUORUM;
        if (WithoutQuorum.stops(work.instance, health, options)) {
            boolean stuck = WithoutQuorum.frozen(options) && !work.unstoppable.none();
            work.makeStartUnrunnable(stuck ? work.unstoppable : why);
            work.requireStop(stuck ? BlockReason.NONE : why);
            work.note("NO-QUORUM", "no-quorum-policy", WithoutQuorum.sentence(options));
        } else if (WithoutQuorum.affects(work.instance, health) && work.start && !work.active()) {
            work.makeStartUnrunnable(why);
            work.note("NO-QUORUM", "no-quorum-policy", work + " is not running and there is no quorum to start it");
        } else if (WithoutQuorum.affects(work.instance, health) && changed(work, snapshot)) {
            work.makeStartUnrunnable(why);
            work.requireStop(BlockReason.itself("resource definition change"));
            work.note("NO-QUORUM", "no-quorum-policy", work + " must be restarted and there is no quorum to start it");
        }
    }

    /**
     * It starts where it is not yet, and leaves where it should not be. A fence device harms nobody on a node that is
     * to be fenced, and so runs once if it runs once elsewhere; in a cluster it may run twice as well.
     */
    private static void place(ResourceActions work) {
        boolean device = work.instance.primitive().fencing();
        boolean stays = work.places.stream()
                .anyMatch(p -> p.index() == work.assignment.node().index());
        long running =
                work.places.stream().filter(p -> !(device && p.unclean())).count();
        boolean several = running > 1 && !arriving(work);
        boolean keepExpected = several
                && work.instance
                        .primitive()
                        .meta("multiple-active", "stop_start")
                        .equals("stop_unexpected");
        for (NodeStatus place : work.places) {
            boolean home = place.index() == work.assignment.node().index();
            boolean lost = device && place.unclean() && work.places.size() > 1 && stays;
            if (!home && !lost || several && !keepExpected) {
                work.leaves.add(place);
            }
        }
        if (!stays || several && !keepExpected || arriving(work)) {
            work.start = true;
            work.promote = work.assignment.role() == Role.PROMOTED;
            work.stopReason = several ? MULTIPLE : BlockReason.NONE;
        }
        if (keepExpected) {
            work.stopReason = MULTIPLE;
        }
        work.recover |=
                (several || arriving(work)) && work.instance.active().stream().anyMatch(ResourceState::failed);
        for (NodeStatus left : work.leaves) {
            work.demote |= work.instance.role(left.id()) == Role.PROMOTED;
        }
    }

    /** Whether it is on its way from one of its places to the other, where it should be. */
    private static boolean arriving(ResourceActions work) {
        return work.places.size() == 2
                && work.instance.active().stream()
                        .anyMatch(t -> work.assignment.node().id().equals(t.movingTo()));
    }

    /** A failure, a changed definition or a stop that is already under way make a new start necessary. */
    private static void restart(ResourceActions work, ClusterSnapshot snapshot) {
        ResourceState state = work.instance.on(work.assignment.node().id()).orElse(null);
        if (state == null || !state.active()) {
            return;
        }
        if (state.failed()) {
            work.recover = !onlyDemote(state) || changed(work, snapshot);
            if (!work.recover) {
                work.askDemote(BlockReason.NONE);
            } else {
                work.requireStop(BlockReason.NONE);
            }
        } else if (ending(work, state, snapshot)) {
            work.requireStop(BlockReason.NONE); // and start it again after that
        } else if (state.leftover()
                || !work.instance.orphan()
                        && state.otherAgent(work.instance.primitive())
                        && !snapshot.lacksSecret(work.instance.primitive())) {
            work.requireStop(BlockReason.NONE);
        } else {
            switch (change(work, state, work.assignment.node(), snapshot)) {
                case CHANGED -> work.requireStop(BlockReason.itself("resource definition change"));
                case RELOADABLE -> {
                    if (state.busy()) {
                        work.requireStop(
                                BlockReason.NONE); // nobody can take over other parameters before it has started
                    } else {
                        work.reload = true;
                    }
                }
                case SAME -> {
                    // it runs as it is configured
                }
            }
        }
    }

    /** A request waits while the instance could not start again for want of quorum or of its secret. */
    private static boolean isRestartRequested(ResourceActions work, ClusterSnapshot snapshot, NodeStatuses health) {
        SortedMap<NodeId, RestartPhase> restarts = snapshot.restarts(work.instance.name());
        return !restarts.isEmpty()
                && health.quorate()
                && !snapshot.lacksSecret(work.instance.primitive())
                && work.places.stream().anyMatch(p -> !p.unclean() && restarts.get(p.id()) == RestartPhase.STOP);
    }

    /**
     * Whether an operation in progress takes the resource off the node. An anonymous clone's instance is shown as being
     * sent until the controller has completed its migration, so the plan must not stop it.
     */
    private static boolean ending(ResourceActions work, ResourceState state, ClusterSnapshot snapshot) {
        String operation = state.busy() ? state.pending().operation() : "";
        boolean anonymous =
                work.instance.primitive().cloned() && !work.instance.primitive().unique();
        return operation.equals("stop")
                || (operation.equals("migrate_to") && snapshot.origin().systole() && !anonymous);
    }

    /** A guest that must be fenced is fenced by stopping what contains it, and what runs in it goes with it. */
    private static void renewGuest(ResourceActions work, NodeStatuses health) {
        for (NodeStatus node : health.uncleanGuests()) {
            boolean contains = node.remote().remote().container().orElseThrow().equals(work.instance.id());
            if (contains) {
                work.recover |= work.places.stream().allMatch(NodeStatus::reachable)
                        || !node.remote().active().isEmpty();
                work.requireStop(BlockReason.NONE);
            }
        }
        for (NodeStatus place : work.places) {
            if (place.guest() && place.unclean()) {
                work.recover |= !place.online();
                ResourceId container = place.remote().remote().container().orElseThrow();
                work.requireStop(
                        place.online() ? BlockReason.required(Event.of(container, Act.START)) : BlockReason.NONE);
            }
        }
    }

    private static boolean onlyDemote(ResourceState state) {
        return state.answer() == OnFail.DEMOTE && state.role() == Role.PROMOTED;
    }

    private static void role(ResourceActions work) {
        if (work.start) {
            return;
        }
        if (work.roleAtHome() == Role.PROMOTED && work.assignment.role() != Role.PROMOTED) {
            work.demote = true;
            if (!work.instance.primitive().promotable()) {
                work.requireStop(BlockReason.NONE); // nobody knows how it came to be promoted
            }
        } else if (work.roleAtHome() == Role.STARTED && work.assignment.role() == Role.PROMOTED) {
            work.promote = true;
        }
        ResourceState state = work.busyOn(work.assignment.node());
        if (state != null && state.pending().operation().equals("demote")) {
            work.askDemote(BlockReason.NONE);
        }
    }

    /** Whether its start is not over, or was that of another definition. */
    private static boolean outdated(ResourceActions work, ClusterSnapshot snapshot) {
        return changed(work, snapshot)
                || work.instance.active().stream()
                        .anyMatch(t -> t.busy() && t.pending().operation().equals("start"));
    }

    /** Whether it was started with another definition. */
    private static boolean changed(ResourceActions work, ClusterSnapshot snapshot) {
        return work.places.stream()
                .filter(NodeStatus::canRun)
                .anyMatch(p -> work.instance
                        .on(p.id())
                        .filter(t -> change(work, t, p, snapshot) == Definitions.CHANGED)
                        .isPresent());
    }

    /** Whether it runs with other parameters than those configured now. */
    private static Definitions change(
            ResourceActions work, ResourceState state, NodeStatus node, ClusterSnapshot snapshot) {
        HistoryEntry begun = Definitions.begun(state);
        if (begun == null
                || begun.digest().isEmpty()
                || work.instance.orphan()
                || node.remote() != null && node.remote().host() == null) {
            return Definitions.SAME;
        }
        return Definitions.compare(work.instance.primitive(), begun, node, snapshot);
    }
}
