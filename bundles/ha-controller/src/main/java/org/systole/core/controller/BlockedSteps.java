package org.systole.core.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.core.state.Admission;
import org.systole.core.state.ClusterState;
import org.systole.core.state.ExclusiveClaims;
import org.systole.core.transition.Leftovers;

/** Why steps of the coordinator's plan cannot run. */
final class BlockedSteps {
    /** A start often waits for a moment, for example for a probe. */
    private static final long BRIEF_MILLIS = 3000;

    /** One cause, such as an unclean node, can delay thousands of starts. */
    private static final int MAX_REFUSALS = 10;

    private final Knowledge known;
    private final Planning planning;

    /** Since when each refusal of {@link Admission} has been in every plan. */
    private final SortedMap<String, Long> refusedSince = new TreeMap<>();

    private ClusterState leftoversIn;
    private List<String> leftovers = List.of();

    BlockedSteps(Knowledge known, Planning planning) {
        this.known = known;
        this.planning = planning;
    }

    void forget() {
        refusedSince.clear();
    }

    /** Called for each new plan. */
    void planned() {
        SortedMap<String, Long> before = new TreeMap<>(refusedSince);
        refusedSince.clear();
        planning.waiting().stream()
                .filter(Admission::isRefusalToActivate)
                .forEach(why -> refusedSince.put(why, before.getOrDefault(why, known.nowMillis)));
    }

    List<String> causes() {
        List<String> causes = new ArrayList<>(leftovers());
        if (!planning.trouble().isEmpty()) {
            causes.add(planning.trouble());
        }
        causes.addAll(planning.blocked());
        List<String> refusals = refusedSince.entrySet().stream()
                .filter(entry -> ExclusiveClaims.isConflict(entry.getKey())
                        || known.nowMillis - entry.getValue() >= BRIEF_MILLIS)
                .map(Map.Entry::getKey)
                .toList();
        refusals.stream().limit(MAX_REFUSALS).forEach(causes::add);
        if (refusals.size() > MAX_REFUSALS) {
            causes.add("further starts that are refused: " + (refusals.size() - MAX_REFUSALS));
        }
        return causes;
    }

    /** Asked after each event, of all resources. */
    @SuppressWarnings("ReferenceEquality") // an unchanged state is the same object
    private List<String> leftovers() {
        if (leftoversIn != known.state) {
            leftoversIn = known.state;
            leftovers = new ArrayList<>(Leftovers.problems(known.state));
            leftovers.addAll(ExclusiveClaims.problems(known.state));
        }
        return leftovers;
    }
}
