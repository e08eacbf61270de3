package org.systole.policy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.policy.placement.Assignment;
import org.systole.policy.placement.Cause;
import org.systole.policy.placement.Placement;
import org.systole.policy.state.ConstrainedTogether;
import org.systole.policy.state.Instances;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.steps.Circles;
import org.systole.policy.steps.Decisions;
import org.systole.policy.steps.Leading;
import org.systole.policy.steps.Sequence;
import org.systole.policy.steps.UpToDate;
import org.systole.policy.steps.actions.Change;

/** Decides. Same snapshot in, same plan out. */
public final class Scheduler {
    /** The plan for the snapshot: what to do, in which order, and why. */
    public Plan plan(ClusterSnapshot snapshot) {
        return decide(snapshot).plan();
    }

    /** The same with everything that led to it. */
    public Outcome decide(ClusterSnapshot snapshot) {
        return decide(snapshot, null);
    }

    /**
     * The same, sooner where little has changed since an earlier plan.
     *
     * @param before what led to an earlier plan; null for none
     */
    public Outcome again(SnapshotInput input, Outcome before) {
        return decide(ClusterSnapshot.of(input, before == null ? null : before.snapshot), before);
    }

    private Outcome decide(ClusterSnapshot snapshot, Outcome before) {
        Instances instances = Instances.of(snapshot, before == null ? null : before.instances); // what runs where
        NodeStatuses health = NodeStatuses.of(snapshot, instances); // who may run things, who must be fenced
        ConstrainedTogether islands =
                ConstrainedTogether.of(snapshot.configuration(), before == null ? null : before.islands);
        Set<ResourceId> untouched =
                before == null ? Set.of() : UnaffectedResources.of(before, snapshot, instances, health, islands);
        Placement placement = Placement.of( // where everything should be
                snapshot, instances, health, before == null ? null : before.placement, untouched);
        Instances concerned = instances.without(placement.kept());
        NodeStatuses reached = placement.health(); // the same, with the remote nodes that will be reached
        UpToDate calm =
                UpToDate.of(snapshot, instances, before == null ? null : before.calm); // what needs nothing anyway
        Decisions decisions = Decisions.of(snapshot, concerned, reached, placement, calm); // what it means for each
        List<Plan.Step> steps = Sequence.of( // in which order
                snapshot,
                concerned,
                reached,
                decisions,
                running -> Decisions.of(snapshot, concerned, reached, placement, calm, running));
        Plan plan = new Plan(
                steps,
                assignments(placement, before),
                reasons(placement, decisions, concerned),
                warnings(snapshot, steps),
                decisions.unstartable());
        Set<ResourceId> resting = new LinkedHashSet<>(placement.kept());
        resting.addAll(decisions.resting());
        return new Outcome(snapshot, instances, health, islands, placement, calm, decisions.changes(), resting, plan);
    }

    /**
     * A plan with what led to it.
     *
     * @param changes what happens to each instance; after an earlier plan only of those that had to be looked at again
     * @param resting the resources of the top level of which every instance stays where it is and as it is
     */
    public record Outcome(
            ClusterSnapshot snapshot,
            Instances instances,
            NodeStatuses health,
            ConstrainedTogether islands,
            Placement placement,
            UpToDate calm,
            List<Change> changes,
            Set<ResourceId> resting,
            Plan plan) {
        public Outcome {
            resting = Collections.unmodifiableSet(resting);
            changes = List.copyOf(changes);
        }
    }

    /** Who is where; what an earlier plan has of it is kept, as sorting thousands of names anew takes its time. */
    private static SortedMap<ResourceId, SortedSet<NodeId>> assignments(Placement placement, Outcome before) {
        SortedSet<NodeId> nowhere = Collections.unmodifiableSortedSet(new TreeSet<>());
        SortedMap<NodeId, SortedSet<NodeId>> places = new TreeMap<>(); // thousands of instances share few places
        placement
                .health()
                .nodes()
                .forEach(n -> places.put(n.id(), Collections.unmodifiableSortedSet(new TreeSet<>(Set.of(n.id())))));
        Map<ResourceId, Assignment> old = before == null ? Map.of() : before.placement.assignments();
        SortedMap<ResourceId, SortedSet<NodeId>> assignments =
                before == null ? new TreeMap<>() : new TreeMap<>(before.plan.placement());
        placement.assignments().forEach((id, assignment) -> {
            if (!assignment.sameNode(old.get(id))) {
                assignments.put(
                        id, assignment.assigned() ? places.get(assignment.node().id()) : nowhere);
            }
        });
        if (assignments.size() > placement.assignments().size()) {
            assignments.keySet().retainAll(placement.assignments().keySet());
        }
        return assignments;
    }

    private static List<Plan.Reason> reasons(Placement placement, Decisions decisions, Instances instances) {
        List<Cause> causes = Stream.concat(placement.causes().stream(), decisions.causes().stream())
                .toList();
        return Leading.of(decisions.changes(), causes, instances).stream()
                .map(c -> new Plan.Reason(
                        c.resource(),
                        c.node() == null ? "" : c.node().value(),
                        c.rule(),
                        c.object(),
                        c.score(),
                        c.sentence()))
                .toList();
    }

    private static List<String> warnings(ClusterSnapshot snapshot, List<Plan.Step> steps) {
        List<String> warnings = new ArrayList<>(snapshot.warnings());
        warnings.addAll(Circles.warnings(steps));
        if (!snapshot.configuration().options().fencingEnabled()) {
            warnings.add("fencing is disabled: a lost node is assumed to run no resources, which can corrupt data if"
                    + " it still does; set stonith-enabled=true");
        }
        if (snapshot.deviceless()) {
            warnings.add("nothing is started, stopped or fenced: fencing is enabled, but no fence device is"
                    + " configured; configure one, or set stonith-enabled=false");
        }
        return warnings;
    }
}
