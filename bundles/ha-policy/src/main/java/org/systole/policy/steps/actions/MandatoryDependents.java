package org.systole.policy.steps.actions;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Colocation;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;
import org.systole.policy.state.Role;
import org.systole.policy.state.RuntimeResource;

/**
 * What must be where something else is, and so cannot be anywhere once that cannot start (Pacemaker Explained, Resource
 * Constraints, Colocation, score INFINITY).
 */
public final class MandatoryDependents {
    private final Map<ResourceId, Primary> primaries = new LinkedHashMap<>();
    private final Map<ResourceActions, List<Primary>> byPrimary = new LinkedHashMap<>();

    /**
     * One that must be where another one is.
     *
     * @param constraint id of the colocation
     * @param promoted whether only while it is promoted
     * @param primaryPromoted whether only a promoted instance of the other one counts
     * @param label what the other one is called
     * @param primary all that the other one consists of, if several: it is there as long as any of it is
     * @param local whether only the instances on its own node count
     */
    record Follower(
            ResourceActions work,
            String constraint,
            boolean promoted,
            boolean primaryPromoted,
            String label,
            List<ResourceActions> primary,
            boolean local) {
        Follower {
            primary = List.copyOf(primary);
        }

        /** Whether the part of the primary stops for what it needs itself, and that is not a whole. */
        boolean chained(ResourceActions part) {
            boolean alone = label.equals(part.toString());
            boolean with = part.stopReason.is(BlockReason.Kind.REQUIRED)
                    && (alone || part.stopReason.event().is(Event.What.START));
            return part.stopReason.is(BlockReason.Kind.COLOCATION) || with;
        }

        /** Whether it is no part of something larger. */
        boolean whole() {
            return work.instance.top().equals(work.instance.id());
        }

        /** Whether nothing of the primary will be there. */
        boolean deserted() {
            return primary.stream().noneMatch(this::counts);
        }

        /** Whether that instance will be there in the required role. */
        private boolean counts(ResourceActions other) {
            // An asymmetrical order forbids a promotion, but does not demote.
            return other.willRun()
                    && (!primaryPromoted || other.assignment.role() == Role.PROMOTED && !isUnpromotable(other));
        }

        /** Whether that instance, which cannot start, is on this one's node, and no other instance will be there. */
        boolean desertedBy(ResourceActions stuck) {
            return local && isBeside(stuck) && primary.stream().noneMatch(other -> counts(other) && isBeside(other));
        }

        private boolean isBeside(ResourceActions other) {
            return work.assignment.assigned()
                    && other.assignment.assigned()
                    && work.assignment.node().index() == other.assignment.node().index();
        }
    }

    private MandatoryDependents() {}

    public static MandatoryDependents of(
            ClusterSnapshot snapshot, Instances instances, Map<ResourceId, ResourceActions> works) {
        MandatoryDependents followers = new MandatoryDependents();
        for (Colocation c : snapshot.configuration().colocations()) {
            RuntimeResource primary =
                    c.mandatory() ? instances.unit(c.primary()).orElse(null) : null;
            RuntimeResource dependent = instances.unit(c.dependent()).orElse(null);
            if (primary != null && dependent != null && !bundled(primary)) {
                followers.bind(
                        c,
                        primary,
                        dependent,
                        works,
                        snapshot.origin().placesInterleaved()
                                && c.nodeAttribute().equals("#uname"));
            }
        }
        return followers;
    }

    private static boolean bundled(RuntimeResource unit) {
        return unit instanceof RuntimeResource.Clone clones
                && clones.copies().stream().anyMatch(RuntimeResource.Replica.class::isInstance);
    }

    private void bind(
            Colocation c,
            RuntimeResource primary,
            RuntimeResource dependent,
            Map<ResourceId, ResourceActions> works,
            boolean local) {
        Primary shared = primaries.computeIfAbsent(primary.id(), id -> index(primary, works));
        leaders(c, dependent)
                .map(i -> new Follower(
                        works.get(i.id()),
                        c.id(),
                        c.dependentPromoted(),
                        c.primaryPromoted(),
                        primary.id().value(),
                        shared.needed(),
                        local))
                .forEach(shared.followers()::add);
    }

    /** All instances of a clone share its list of dependents, because there may be hundreds of each. */
    private record Primary(List<ResourceActions> needed, List<Follower> followers) {}

    private Primary index(RuntimeResource unit, Map<ResourceId, ResourceActions> works) {
        Primary primary =
                new Primary(needed(unit).map(i -> works.get(i.id())).distinct().toList(), new ArrayList<>());
        primary.needed()
                .forEach(p ->
                        byPrimary.computeIfAbsent(p, w -> new ArrayList<>()).add(primary));
        return primary;
    }

    /** Of a group all members must be there, and the last one comes last; of a clone any copy will do. */
    private static Stream<Instance> needed(RuntimeResource primary) {
        int before = primary instanceof RuntimeResource.Group group
                ? Math.max(0, group.members().size() - 1)
                : 0;
        return primary.instances().skip(before);
    }

    /** Those of it that are bound themselves; of a group the others come with the first. */
    private static Stream<Instance> leaders(Colocation c, RuntimeResource dependent) {
        if (c.dependentPromoted() || dependent instanceof RuntimeResource.Single) {
            return dependent.roles();
        }
        if (dependent instanceof RuntimeResource.Clone clones) {
            return bundled(dependent)
                    ? Stream.empty()
                    : clones.copies().stream().flatMap(u -> leaders(c, u));
        }
        return dependent.instances().limit(1);
    }

    /** Tells what is with the work along a chain of such, and is no part; returns for whom that is news. */
    List<ResourceActions> chained(ResourceActions work) {
        return tell(work, f -> f.promoted() || f.whole() && f.chained(work));
    }

    /** Tells all that is with the work; returns for whom that is news. */
    List<ResourceActions> parts(ResourceActions work) {
        return tell(work, f -> true);
    }

    private List<ResourceActions> tell(ResourceActions work, Predicate<Follower> now) {
        List<ResourceActions> news = new ArrayList<>();
        boolean stuck = work.unseated || (work.managed() && work.start && !work.startable && !work.unstartable.none());
        boolean affects = stuck || isUnpromotable(work);
        for (Primary primary : affects ? byPrimary.getOrDefault(work, List.of()) : List.<Primary>of()) {
            for (Follower follower : primary.followers()) {
                if ((stuck || follower.primaryPromoted())
                        && now.test(follower)
                        && (follower.deserted() || follower.desertedBy(work))
                        && held(follower, work)) {
                    news.add(follower.work());
                }
            }
        }
        return news;
    }

    private static boolean isUnpromotable(ResourceActions work) {
        return work.promote && !work.promotable;
    }

    /** Nothing that it must be with will be there; returns whether that is news. */
    private boolean held(Follower follower, ResourceActions primary) {
        ResourceActions dependent = follower.work();
        BlockReason reason = BlockReason.colocation(follower.label());
        if (follower.promoted()) {
            return dependent.holdBack(reason);
        }
        if (dependent.start) {
            return dependent.makeStartUnrunnable(reason);
        }
        if (!lost(primary) || !dependent.atHome()) {
            return false;
        }
        dependent.note(
                "COLOCATION",
                follower.constraint(),
                dependent + " must be colocated with " + follower.label() + " (" + follower.constraint()
                        + "), which cannot " + (follower.primaryPromoted() ? "be promoted" : "start"));
        return dependent.makeStartUnrunnable(reason) | dependent.requireStop(reason);
    }

    /**
     * Whether it is certain that it will not start: not merely until nodes have answered, there is quorum, or a node
     * has joined on which it has to stop before.
     */
    private boolean lost(ResourceActions work) {
        BlockReason why = work.unstartable;
        boolean needs = why.is(BlockReason.Kind.UNRUNNABLE) && !why.event().is(Event.What.MONITOR);
        return needs || work.unseated || why.is(BlockReason.Kind.COLOCATION);
    }
}
