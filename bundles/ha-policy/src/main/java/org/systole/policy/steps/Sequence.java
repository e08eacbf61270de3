package org.systole.policy.steps;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Colocation;
import org.systole.cib.view.resource.RemoteNode;
import org.systole.cib.view.rule.Score;
import org.systole.policy.Action;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.Plan;
import org.systole.policy.state.Instances;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.ResourceState;
import org.systole.policy.state.RuntimeResource;
import org.systole.policy.steps.actions.Act;
import org.systole.policy.steps.actions.BlockReason;
import org.systole.policy.steps.actions.Ordering;
import org.systole.policy.steps.actions.ResourceActions;

/** The steps of a plan and what each waits for. */
public final class Sequence {
    private final ClusterSnapshot snapshot;
    private final Instances instances;
    private final NodeStatuses health;
    private final Decisions decisions;
    private final Draft draft;
    private final Map<ResourceActions, Steps> byWork = new LinkedHashMap<>();
    private Set<ResourceId> toAssumeRunning = Set.of();

    private Sequence(ClusterSnapshot snapshot, Instances instances, NodeStatuses health, Decisions decisions) {
        this.snapshot = snapshot;
        this.instances = instances;
        this.health = health;
        this.decisions = decisions;
        this.draft = new Draft();
    }

    /** Orders the steps. {@code assumingRunning} decides again if {@link StopsAfterProbes} asks for that. */
    public static List<Plan.Step> of(
            ClusterSnapshot snapshot,
            Instances instances,
            NodeStatuses health,
            Decisions decisions,
            Function<Set<ResourceId>, Decisions> assumingRunning) {
        Sequence first = new Sequence(snapshot, instances, health, decisions);
        List<Plan.Step> steps = first.steps();
        if (first.toAssumeRunning.isEmpty()) {
            return steps;
        }
        Sequence second = new Sequence(snapshot, instances, health, assumingRunning.apply(first.toAssumeRunning));
        return PostponedRestarts.append(steps, second.steps());
    }

    private List<Plan.Step> steps() {
        Fences fences = Fences.of(snapshot, instances, health, decisions, draft);
        OwnSteps own = new OwnSteps(snapshot, health, decisions, draft, fences);
        Probes probes = new Probes(snapshot, instances, health, decisions.works(), draft);
        decisions.works().values().forEach(w -> byWork.put(w, own.of(w)));
        byWork.forEach((work, steps) -> own.order(work, steps, probes));
        new Unfences(decisions, health, draft, probes, byWork).add();
        decisions.relations().all().forEach(relation -> relate(relation, fences.independentClones()));
        decisions.orphans().order(draft, byWork);
        CloneNotifications notices = brackets(probes, fences);
        byWork.forEach((work, steps) -> own.monitors(work, steps, notices));
        new StoppedMonitors(snapshot, health, draft).add(byWork, probes);
        new HistorySteps(snapshot, instances, health, draft, fences.all()).add(byWork);
        new NodeSteps(snapshot, health, draft).add(byWork, fences.all().values(), probes);
        fences.guests(byWork);
        new RemoteOrder(health, draft, decisions, byWork).apply();
        DependentProbes dependents = new DependentProbes(snapshot, draft, probes, decisions.works(), byWork);
        if (snapshot.origin().stopsAfterProbes() && health.quorate()) {
            toAssumeRunning = new StopsAfterProbes(instances, draft, byWork).add(snapshot.configuration(), probes);
            RecoveryStops.skipRemoteProbes(snapshot, draft, byWork, probes);
            decisions.relations().wholes().forEach(dependents::add);
            decisions.relations().all().forEach(dependents::addInGroup);
        }
        decisions
                .orphans()
                .stopBeforeProbes(
                        draft, byWork, probes, dependents, decisions.relations().all());
        return DeferredStops.apply(draft.steps(), byWork, decisions.relations().all(), health);
    }

    private CloneNotifications brackets(Probes probes, Fences fences) {
        Map<ResourceId, Steps> moves = new LinkedHashMap<>();
        byWork.forEach((work, own) -> moves.put(work.instance.id(), own));
        PseudoActions brackets = new PseudoActions(snapshot, decisions, draft, moves, probes, fences.all());
        instances.units().forEach(brackets::frame);
        WholeTies ties = new WholeTies(health, draft, moves, brackets, fences.independentClones());
        decisions.relations().wholes().forEach(ties::relate);
        for (Colocation c : snapshot.configuration().colocations()) {
            Optional<RuntimeResource> one = instances.unit(c.dependent());
            Optional<RuntimeResource> other = instances.unit(c.primary());
            if (c.score() <= Score.MINUS_INFINITY && one.isPresent() && other.isPresent()) {
                ties.apart(one.get(), other.get());
                if (c.primaryUnpromoted()) {
                    ties.apartFromUnpromoted(one.get(), other.get());
                }
            }
        }
        for (RemoteNode remote : snapshot.configuration().remotes()) {
            Optional<RuntimeResource> container = remote.container().flatMap(instances::unit);
            Optional<RuntimeResource> connection = instances.unit(remote.connection());
            if (container.isPresent() && connection.isPresent()) {
                ties.contains(container.get(), connection.get());
            }
        }
        fences.wholes(brackets);
        new UnaskedGuests(instances, health, draft, moves).order(brackets);
        return brackets.notices();
    }

    private void relate(Ordering relation, IndependentClones clones) {
        Steps then = byWork.get(relation.then());
        boolean waivable = !then.starts.isEmpty() && clones.suffices(relation);
        for (ResourceActions work : relation.first()) {
            Steps first = byWork.get(work);
            if (first.none() && then.none()) {
                continue;
            }
            // of several of which some are enough, those that cannot act are not waited for
            boolean counts = relation.needed() >= relation.first().size()
                    || !relation.firstAct().up()
                    || work.wants(relation.firstAct())
                    || (snapshot.origin().systole()
                            && first.of(relation.firstAct()).stream().anyMatch(draft::underWay));
            for (int f : counts ? first.of(relation.firstAct()) : List.<Integer>of()) {
                then.of(relation.thenAct()).forEach(t -> tie(relation.mandatory(), f, t));
                if (waivable) {
                    then.starts.forEach(t -> draft.waiveDuringFencing(f, t));
                }
            }
            if (relation.mandatory()
                    && relation.firstAct().up()
                    && relation.thenAct().up()) {
                awaitDeparture(work, relation.then(), then.of(relation.thenAct()));
            }
            if (snapshot.origin().stopsDependentsFirst()
                    && relation.renewsWith(work)
                    && first.of(relation.firstAct().opposite()).stream().allMatch(draft::underWay)) {
                stopBeforeRenewal(then.of(relation.thenAct().opposite()), first.of(relation.firstAct()));
            }
            Moving.order(draft, relation, first, then, counts);
            if (relation.symmetrical() && !Moving.passes(relation, first, then)) {
                for (int t : then.of(relation.thenAct().opposite())) {
                    boolean goes = RemoteOrder.goesWith(draft.action(t), work.instance.id(), health);
                    first.of(relation.firstAct().opposite()).stream()
                            .filter(f -> !goes)
                            .filter(f -> relation.firstAct() != Act.START
                                    || !clones.mayStopBefore(work, draft.action(f), relation.then(), draft.action(t)))
                            .forEach(f -> tie(relation.bindsStops(), t, f));
                }
            }
        }
    }

    /**
     * A plan can keep an anonymous clone's instance on a node that is sending it away. Nothing that needs it may start
     * there; the plan after the migration decides again.
     */
    private void awaitDeparture(ResourceActions first, ResourceActions then, List<Integer> steps) {
        if (steps.isEmpty() || !snapshot.origin().systole() || !first.managed() || !first.atHome() || first.start) {
            return;
        }
        NodeId source = first.assignment.node().id();
        if (then.assignment.assigned()
                && then.assignment.node().id().equals(source)
                && first.instance
                        .on(source)
                        .flatMap(ResourceState::migrationTarget)
                        .isPresent()) {
            int migration = draft.add(
                    new Action.Pseudo("migrate_to", first.instance.id(), source.value()), true, BlockReason.NONE, "");
            steps.forEach(step -> draft.orderMandatory(migration, step));
        }
    }

    /**
     * A prerequisite that was fenced, that a probe has found stopped, or that is already stopping, has no stop left to
     * order its dependents by. Once it has started again, no plan would know that their restart is still due.
     */
    private void stopBeforeRenewal(List<Integer> stops, List<Integer> starts) {
        stops.stream()
                .filter(stop -> draft.action(stop) instanceof Action.ResourceAction)
                .forEach(stop -> starts.forEach(start -> draft.orderOptional(stop, start)));
    }

    /** An optional order counts as long as both can be done (Pacemaker Explained, "Optional Ordering"). */
    private void tie(boolean mandatory, int first, int then) {
        if (mandatory) {
            draft.orderMandatory(first, then);
        } else {
            draft.orderOptional(first, then);
        }
    }
}
