package org.systole.policy.steps.actions;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.systole.cib.view.resource.Primitive;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.ResourceState;
import org.systole.policy.state.Role;

/**
 * Carries consequences along the relations until nothing changes: what needs something that will not be there stops,
 * what needs something that restarts restarts with it (Pacemaker Explained, Resource Constraints, Mandatory
 * Ordering).
 */
public final class OrderingUpdates {
    private final Map<ResourceActions, List<Tracked>> byFirst = new LinkedHashMap<>();
    private final Map<ResourceActions, List<Tracked>> involving = new LinkedHashMap<>();
    private final Map<ResourceActions, List<Ordering>> byThen = new LinkedHashMap<>();
    private final MandatoryDependents followers;
    private final Deque<ResourceActions> queue = new ArrayDeque<>();
    private final Set<ResourceActions> queued = new LinkedHashSet<>();

    /** An ordering, and whether one of its resources has changed since it was last applied. */
    private static final class Tracked {
        private final Ordering relation;
        private boolean changed = true;

        Tracked(Ordering relation) {
            this.relation = relation;
        }

        /** An ordering after a clone reads all instances, so applying it for each would take quadratic time. */
        boolean isDue() {
            return changed || relation.first().size() == 1 || relation.then().migrates();
        }
    }

    private OrderingUpdates(List<Ordering> relations, MandatoryDependents followers) {
        this.followers = followers;
        for (Ordering relation : relations) {
            Tracked tracked = new Tracked(relation);
            for (ResourceActions first : relation.first()) {
                byFirst.computeIfAbsent(first, w -> new ArrayList<>()).add(tracked);
            }
            if (relation.first().size() > 1) {
                Stream.concat(relation.first().stream(), Stream.of(relation.then()))
                        .forEach(work -> involving
                                .computeIfAbsent(work, w -> new ArrayList<>())
                                .add(tracked));
            }
            byThen.computeIfAbsent(relation.then(), w -> new ArrayList<>()).add(relation);
        }
    }

    /** Runs to the end; the works change in place. */
    public static void run(List<ResourceActions> works, List<Ordering> relations, MandatoryDependents followers) {
        OrderingUpdates propagation = new OrderingUpdates(relations, followers);
        works.forEach(propagation::touched);
        do {
            propagation.settle();
            works.forEach(w ->
                    propagation.followers.parts(w).forEach(propagation::touched)); // what no order has told already
        } while (!propagation.queue.isEmpty());
    }

    private void settle() {
        while (!queue.isEmpty()) {
            ResourceActions next = queue.remove();
            queued.remove(next);
            consequences(next);
        }
    }

    private void touched(ResourceActions work) {
        involving.getOrDefault(work, List.of()).forEach(tracked -> tracked.changed = true);
        if (queued.add(work)) {
            queue.add(work);
        }
    }

    private void consequences(ResourceActions work) {
        itself(work);
        followers.chained(work).forEach(this::touched); // a chain of colocations counts before the orders along it
        for (Tracked tracked : byFirst.getOrDefault(work, List.of())) {
            if (tracked.relation.mandatory() && tracked.isDue()) {
                tracked.changed = false;
                forward(tracked.relation);
            }
            ResourceActions then = tracked.relation.then();
            if (then.migrates()) {
                new MigrationObstacles(byThen).onSource(then).ifPresent(event -> forbidMigration(then, event));
            }
        }
        for (Ordering relation : byThen.getOrDefault(work, List.of())) {
            if (relation.mandatory()) {
                backward(relation);
            }
        }
    }

    /** What cannot start again after a stop that is blocked, cannot start at all. */
    private void itself(ResourceActions work) {
        boolean mustLeave = work.stop || !work.leaves.isEmpty();
        if (mustLeave && work.start && !work.unstoppable.none() && work.makeStartUnrunnable(work.unstoppable)) {
            touched(work);
        }
    }

    private void forward(Ordering relation) {
        ResourceActions then = relation.then();
        if (relation.firstAct().up() && relation.thenAct().up()) {
            awaitUnfinished(relation, then);
        }
        if (!then.managed()) {
            passThrough(relation, then);
            return;
        }
        if (relation.firstAct().up() && relation.thenAct().up()) {
            upThenUp(relation, then);
        } else if (!relation.firstAct().up() && relation.thenAct().up()) {
            downThenUp(relation, then);
        }
    }

    private void unmovable(Ordering relation, ResourceActions then) {
        if (then.migrates()) {
            new MigrationObstacles(byThen).of(relation).ifPresent(event -> forbidMigration(then, event));
        }
    }

    private void forbidMigration(ResourceActions work, Event obstacle) {
        work.forbidMigration(BlockReason.unmigratable(obstacle));
        touched(work);
    }

    private static boolean lacking(Ordering relation) {
        return lacking(relation, _ -> true);
    }

    private static boolean lacking(Ordering relation, Predicate<ResourceActions> counts) {
        return relation.first().stream()
                        .filter(f -> counts.test(f) && holds(f, relation.firstAct()))
                        .count()
                < relation.needed();
    }

    private void upThenUp(Ordering relation, ResourceActions then) {
        if (lacking(relation)) {
            lack(relation, then);
            return;
        }
        unmovable(relation, then);
        if (then.assumedRunning && relation.first().stream().anyMatch(first -> wouldRestart(relation, first, then))) {
            then.assumedRunning = false; // it starts whatever its probes find
            touched(then);
        }
        for (ResourceActions first : relation.first()) {
            if (renewed(relation, first, then) && again(relation, then, BlockReason.required(relation.event()))) {
                then.note(
                        "ORDER",
                        relation.responsible(),
                        then + " restarts with " + relation.event() + " (" + relation.object() + ")");
                touched(then);
            }
        }
    }

    /** A dependent that runs keeps running, but a start or promotion waits, as it would without the hold. */
    private void awaitUnfinished(Ordering relation, ResourceActions then) {
        Optional<String> cause = relation.first().stream()
                .map(first -> first.unfinished)
                .filter(what -> !what.isEmpty())
                .findFirst();
        if (cause.isEmpty() || lacking(relation) || !lacking(relation, first -> first.unfinished.isEmpty())) {
            return;
        }
        String why = then + " waits for " + cause.get() + ", which is on hold";
        boolean promotion = relation.thenAct() == Act.PROMOTE;
        if (promotion
                ? then.promote && then.forbidPromote(BlockReason.itself(why))
                : (!then.active() || then.stop) && then.makeStartUnrunnable(BlockReason.itself(why))) {
            then.note("ORDER", relation.responsible(), why);
            touched(then);
        }
        if (!promotion && relation.symmetrical() && then.unfinished.isEmpty()) {
            then.unfinished = cause.get();
            touched(then);
        }
    }

    /**
     * Whether what it needs is renewed under it. Of a clone, an instance that is no clone itself looks at the copy on
     * its own node, and then a copy that goes matters as much as one that comes.
     */
    private boolean renewed(Ordering relation, ResourceActions first, ResourceActions then) {
        if (then.migrates() && !first.active()) {
            return false; // it is sent once that has come
        }
        if (first.assumedRunning && (!first.active() || needsOnlyTarget(relation, first, then))) {
            return false;
        }
        if (first.assumedRunning && mayFindOthers(relation, first)) {
            first.stopsAfterProbes = true;
            return false;
        }
        if (relation.renewal() != Ordering.Renewal.NEARBY) {
            // A migration in progress also leaves a second node, but the resource was not active twice.
            boolean tidied = relation.firstAct() == Act.START && first.tidied() && !first.migrates();
            boolean acts = first.renews(relation.firstAct()) || tidied;
            // A group or clone stops and starts as a whole, even if its members migrate.
            boolean collective = relation.event().is(Event.What.RUNNING) && first.migrates() && !then.migrates();
            return relation.renewal() == Ordering.Renewal.ALWAYS && (acts || collective);
        }
        if (then.migrates()) {
            return false; // it goes where another copy runs
        }
        boolean changes = first.renews(relation.firstAct())
                || first.wants(relation.firstAct().opposite());
        return changes
                && then.places.stream().anyMatch(p -> near(first, p))
                && (relation.firstAct() == Act.PROMOTE
                        || relation.first().stream().anyMatch(f -> f.wants(Act.START) || f.unseated));
    }

    /** Whether {@code then} would restart if it were running. Its node is not known. */
    private boolean wouldRestart(Ordering relation, ResourceActions first, ResourceActions then) {
        return relation.renewal() == Ordering.Renewal.NEARBY
                ? first.wants(relation.firstAct().opposite())
                        || (first.renews(relation.firstAct()) && !first.assumedRunning)
                : renewed(relation, first, then);
    }

    /** Whether the dependent needs only the instance on its own node, and {@code first} is sent to that node. */
    private static boolean needsOnlyTarget(Ordering relation, ResourceActions first, ResourceActions then) {
        return (relation.renewal() == Ordering.Renewal.NEARBY
                        || relation.first().size() == 1)
                && first.assignment.assigned()
                && then.places.stream()
                        .anyMatch(place ->
                                place.index() == first.assignment.node().index());
    }

    /** Whether the dependent needs the clone anywhere, and a healthy instance moves to where another may be found. */
    private static boolean mayFindOthers(Ordering relation, ResourceActions first) {
        return relation.renewal() == Ordering.Renewal.ALWAYS
                && relation.firstAct() == Act.START
                && relation.first().size() > 1
                && first.instance.active().stream().noneMatch(ResourceState::failed);
    }

    private static boolean near(ResourceActions first, NodeStatus place) {
        boolean there = first.places.stream().anyMatch(p -> p.index() == place.index());
        return there || first.assignment.assigned() && first.assignment.node().index() == place.index();
    }

    private static boolean holds(ResourceActions first, Act act) {
        return act == Act.PROMOTE ? first.willBePromoted() : first.willRun();
    }

    /** What it needs will not be there. */
    private void lack(Ordering relation, ResourceActions then) {
        BlockReason missing = BlockReason.unrunnable(relation.event());
        boolean news =
                relation.thenAct() == Act.PROMOTE ? then.forbidPromote(missing) : then.makeStartUnrunnable(missing);
        BlockReason reason = stopped(relation, then) ? BlockReason.required(event(relation)) : missing;
        boolean some = relation.renewal() == Ordering.Renewal.NEVER; // which always bind
        if (relation.symmetrical() || some) {
            news |= relation.thenAct() == Act.PROMOTE ? then.askDemote(reason) : then.requireStop(reason);
        }
        if (news) {
            then.note(
                    "ORDER",
                    relation.responsible(),
                    then + " needs " + relation.event() + " (" + relation.object() + "), which will not happen");
            touched(then);
        }
    }

    /**
     * Whether it must stop because what it needs does, and not merely cannot start: what moves anyway does not, and of
     * a clone what has a place for its copies and loses it to a third one.
     */
    private static boolean stopped(Ordering relation, ResourceActions then) {
        boolean contained = then.instance.inside() != null
                || reaches(relation.first().get(0), then)
                || then.instance.primitive().implied()
                        && then.instance.primitive().connection();
        boolean moves = !then.leaves.isEmpty() && then.assignment.assigned();
        ResourceActions only = relation.first().get(0);
        boolean goes = relation.first().size() == 1 && !relation.event().is(Event.What.RUNNING)
                ? only.active() && !only.lost() || only.start
                : relation.renewal() != Ordering.Renewal.NEVER
                        && relation.first().stream()
                                .anyMatch(f -> f.active() && (f.assignment.assigned() || f.unseated));
        return goes && !contained && !moves && !relation.event().is(Event.What.NAMED);
    }

    /** Whether it is the connection to the node on which the other one is. */
    private static boolean reaches(ResourceActions connection, ResourceActions then) {
        NodeStatus node = then.assignment.assigned() ? then.assignment.node() : null;
        return node != null
                && node.remote() != null
                && node.remote().remote().connection().equals(connection.instance.id());
    }

    /** In a group what stops for the stop of another takes the next with it by its stop, what lacks a start by that. */
    private static Event event(Ordering relation) {
        ResourceActions first = relation.first().get(0);
        boolean stops = first.stopReason.is(BlockReason.Kind.REQUIRED)
                && !first.stopReason.event().is(Event.What.STOP);
        boolean named = relation.inGroup() && stops && relation.firstAct() == Act.START;
        return named ? Event.of(first, Act.STOP) : relation.event();
    }

    /** What it needs is renewed, so it is renewed too. */
    private boolean again(Ordering relation, ResourceActions then, BlockReason reason) {
        if (!relation.symmetrical()) {
            return false;
        }
        return relation.thenAct() == Act.PROMOTE
                ? then.roleAtHome() == Role.PROMOTED && then.askDemote(reason)
                : then.requireStop(reason);
    }

    /** "A stops, then B starts": B waits for a stop that happens, and cannot start if that stop cannot be done. */
    private void downThenUp(Ordering relation, ResourceActions then) {
        if (neverDown(relation)) {
            lack(relation, then);
            return;
        }
        for (ResourceActions first : relation.first()) {
            boolean blocked = first.managed()
                    ? first.wants(relation.firstAct()) && !first.unstoppable.none()
                    : first.active() && relation.firstAct() == Act.STOP;
            if (blocked
                    && then.start
                    && then.makeStartUnrunnable(BlockReason.unrunnable(Event.of(first, relation.firstAct())))) {
                touched(then);
            }
        }
    }

    /** A clone of which no copy is there to stop, or to demote, has not done so, unlike any other resource. */
    private static boolean neverDown(Ordering relation) {
        Role least = relation.firstAct() == Act.DEMOTE ? Role.PROMOTED : Role.STARTED;
        return !relation.symmetrical()
                && !relation.event().is(Event.What.STOP)
                && !relation.event().is(Event.What.DEMOTE)
                && several(relation.first().get(0).instance.primitive())
                && relation.first().stream()
                        .flatMap(f -> f.instance.active().stream())
                        .noneMatch(t -> t.role().compareTo(least) >= 0);
    }

    private static boolean several(Primitive primitive) {
        return primitive.cloned() || primitive.implied();
    }

    /** The mirror of "A starts, then B starts": A cannot stop before B has, so if B cannot stop, A cannot either. */
    private void backward(Ordering relation) {
        ResourceActions then = relation.then();
        boolean mirrored = relation.symmetrical()
                && relation.firstAct().up()
                && relation.thenAct().up();
        if (!mirrored || relation.first().size() != relation.needed()) {
            return;
        }
        boolean blocked = then.management.rule().equals("BLOCKED"); // it failed and may still use what is below it
        boolean kept = relation.inGroup() && !then.managed() || blocked;
        boolean failing =
                !then.unstoppable.none() && then.wants(relation.thenAct().opposite());
        if (then.active() && (kept || failing)) {
            relation.first().stream()
                    .filter(f -> (f.active() || relation.inGroup()) && !hosts(f, then))
                    .forEach(f -> held(f, BlockReason.unrunnable(Event.of(then, Act.STOP))));
        }
    }

    /** What comes after it cannot stop, so it can neither stop nor start anew. */
    private void held(ResourceActions first, BlockReason why) {
        boolean stops = first.active() && first.unstoppable.none() && first.managed();
        if (stops) {
            first.unstoppable = why;
        }
        if (stops | (!first.active() && first.start && first.makeStartUnrunnable(why))) {
            touched(first);
        }
    }

    /** An unmanaged resource keeps running without its prerequisite, but the resources after it cannot rely on it. */
    private void passThrough(Ordering relation, ResourceActions unmanaged) {
        boolean starts = relation.firstAct().up() && relation.thenAct() == Act.START;
        if (starts && relation.symmetrical() && unmanaged.startable && lacking(relation)) {
            unmanaged.startable = false;
            touched(unmanaged);
        }
    }

    /** Whether the one is the container or connection of a guest node of the other, and so stops it in any case. */
    private static boolean hosts(ResourceActions container, ResourceActions inner) {
        return inner.places.stream()
                .filter(NodeStatus::guest)
                .map(p -> p.remote().remote())
                .anyMatch(guest -> guest.container().orElseThrow().equals(container.instance.id())
                        || guest.connection().equals(container.instance.id()));
    }
}
