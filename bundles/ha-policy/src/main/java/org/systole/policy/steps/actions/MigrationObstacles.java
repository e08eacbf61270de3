package org.systole.policy.steps.actions;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the action of a prerequisite that turns a live migration into a stop and a start (Pacemaker Explained,
 * Migrating Resources).
 *
 * @param byThen the orderings, by the instance that acts second
 */
record MigrationObstacles(Map<ResourceActions, List<Ordering>> byThen) {
    /** The obstacle for the second instance of a mandatory ordering. */
    Optional<Event> of(Ordering ordering) {
        if (ordering.thenAct() != Act.START || !ordering.symmetrical()) {
            return Optional.empty();
        }
        Act up = ordering.firstAct();
        return leaving(ordering)
                .or(() -> deadlock(ordering))
                .map(first -> Event.of(
                        ordering.event().is(Event.What.NAMED)
                                ? first.instance.top()
                                : ordering.event().who(),
                        up.opposite()))
                .or(() -> Optional.of(ordering.event())
                        .filter(start ->
                                ordering.inGroup() && ordering.first().get(0).renews(up)));
    }

    /**
     * The obstacle for an interleaved instance: the prerequisite on its source has to stop before an instance of the
     * same clone starts that the migration waits for.
     */
    Optional<Event> onSource(ResourceActions instance) {
        List<Ordering> orderings = byThen.getOrDefault(instance, List.of());
        return orderings.stream()
                .filter(o -> o.renewal() == Ordering.Renewal.LEAVING && o.thenAct() == Act.START)
                .filter(o -> o.firstAct().up()
                        && o.first().getFirst().renews(o.firstAct().opposite()))
                .filter(o -> orderings.stream()
                        .filter(other -> other.object().equals(o.object()))
                        .flatMap(other -> other.first().stream())
                        .anyMatch(first -> first.renews(o.firstAct())))
                .findFirst()
                .map(o -> Event.of(o.first().getFirst(), o.firstAct().opposite()));
    }

    /** A prerequisite that is not on both nodes at once. A clone that only loses an instance is on both. */
    private static Optional<ResourceActions> leaving(Ordering ordering) {
        Act up = ordering.firstAct();
        boolean moves =
                ordering.first().size() == 1 || ordering.first().stream().anyMatch(f -> f.wants(up));
        return ordering.first().stream()
                .filter(f -> moves && f.renews(up.opposite()))
                .findFirst();
    }

    /** A prerequisite that stops after the migration, though another one that starts before it needs that stop. */
    private Optional<ResourceActions> deadlock(Ordering ordering) {
        Set<ResourceActions> earlier = new LinkedHashSet<>();
        Deque<ResourceActions> open = new ArrayDeque<>(ordering.first());
        while (!open.isEmpty()) {
            ResourceActions next = open.remove();
            if (next.renews(Act.START)) {
                prerequisites(next).filter(earlier::add).forEach(open::add);
            }
        }
        return prerequisites(ordering.then())
                .filter(f -> earlier.contains(f) && f.wants(Act.STOP))
                .findFirst();
    }

    private Stream<ResourceActions> prerequisites(ResourceActions instance) {
        return byThen.getOrDefault(instance, List.of()).stream()
                .filter(Ordering::symmetrical)
                .flatMap(o -> o.first().stream());
    }
}
