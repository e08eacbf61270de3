package org.systole.launcher.deploy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.systole.launcher.deploy.Failure.Retry;

/**
 * The differences between {@code deploy} and the accepted files, in the sets in which they arrived. A set that has
 * failed is tried again together with the next one, which may be what it lacked, but never holds that one back.
 */
final class PendingSets {
    /** @param file empty if the accepted file of this name was deleted */
    record Item(String name, Optional<PlugInFile> file) {}

    private static final class Arrival {
        final Set<Item> items = new HashSet<>();
        boolean due = true;

        /** The first failure of this set together with older ones. */
        Optional<Failure> withOthers = Optional.empty();
    }

    /** The oldest first. */
    private final List<Arrival> sets = new ArrayList<>();

    private final Map<Item, Failure> failures = new HashMap<>();

    /** Takes the items that are new as one set. A set in which a file was replaced becomes a part of it. */
    void update(Set<Item> differences) {
        Arrival fresh = new Arrival();
        fresh.items.addAll(differences);
        sets.forEach(set -> fresh.items.removeAll(set.items));
        List<String> names = fresh.items.stream().map(Item::name).toList();
        for (Arrival set : sets) {
            boolean corrected =
                    set.items.stream().anyMatch(item -> !differences.contains(item) && names.contains(item.name()));
            set.due |= set.items.retainAll(differences);
            if (corrected) {
                fresh.items.addAll(set.items);
                set.items.clear();
            }
        }
        sets.removeIf(set -> set.items.isEmpty());
        failures.keySet().retainAll(differences);
        if (!fresh.items.isEmpty()) {
            retry(failure -> failure.retry() != Retry.NEVER);
            sets.add(fresh);
        }
    }

    void retry(Predicate<Failure> which) {
        for (Arrival set : sets) {
            set.due |= set.items.stream()
                    .allMatch(item -> failure(item).filter(which).isPresent());
        }
    }

    /** What is to be tried now. */
    List<Item> due() {
        return sets.stream()
                .filter(set -> set.due)
                .flatMap(set -> set.items.stream())
                .toList();
    }

    Optional<Failure> failure(Item item) {
        return Optional.ofNullable(failures.get(item));
    }

    /** Whether the attempt consisted of several sets. */
    boolean isCombined(Collection<Item> attempt) {
        return containing(attempt).size() > 1;
    }

    /** An item has failed by itself, and the rest of its set goes on without it. */
    void separate(Item item, Failure failure) {
        sets.forEach(set -> set.items.remove(item));
        Arrival alone = new Arrival();
        alone.items.add(item);
        alone.due = false;
        sets.addFirst(alone);
        failures.put(item, failure);
    }

    /** A change has failed as a whole. One of its sets is left out of the next attempt. */
    void failed(Collection<Item> attempt, Optional<Item> culprit, Failure failure) {
        List<Arrival> tried = containing(attempt);
        Optional<Arrival> guilty = tried.stream()
                .filter(set -> culprit.filter(set.items::contains).isPresent())
                .findFirst();
        Arrival dropped = guilty.filter(set -> !set.equals(tried.getLast()) || failure.retry() == Retry.NEVER)
                .orElse(tried.getFirst());
        dropped.due = false;
        if (tried.size() > 1 && !guilty.equals(Optional.of(dropped))) {
            Arrival newest = tried.getLast();
            newest.withOthers = newest.withOthers.or(() -> Optional.of(forOthers(culprit, failure)));
            dropped.items.forEach(item -> failures.putIfAbsent(item, forOthers(culprit, failure)));
            return;
        }
        // What the set lacks may be there, in a set that fails with it.
        Optional<Failure> earlier =
                dropped.withOthers.filter(it -> failure.cause().contains("it needs the "));
        dropped.withOthers = Optional.empty();
        dropped.items.forEach(item -> failures.put(
                item, earlier.orElse(culprit.equals(Optional.of(item)) ? failure : forOthers(culprit, failure))));
    }

    private static Failure forOthers(Optional<Item> culprit, Failure failure) {
        return culprit.flatMap(Item::file).map(failure::becauseOf).orElse(failure);
    }

    private List<Arrival> containing(Collection<Item> attempt) {
        return sets.stream()
                .filter(set -> set.items.stream().anyMatch(attempt::contains))
                .toList();
    }
}
