package org.systole.itests.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The output of both schedulers for one CIB. */
record PlanComparison(Tag cib, SimulationOutput ours, SimulationOutput theirs) {
    /** What is compared, from the most important to the least. */
    enum Level {
        ACTIONS,
        FINAL_STATE,
        REASONS;

        List<String> lines(SimulationOutput output) {
            return switch (this) {
                case ACTIONS -> output.actions();
                case FINAL_STATE -> output.finalState();
                case REASONS -> output.summary();
            };
        }
    }

    /** The most important level that differs. */
    Optional<Level> level() {
        return Stream.of(Level.values()).filter(this::differs).findFirst();
    }

    boolean differs(Level level) {
        return !differences(level).isEmpty();
    }

    /** The lines that only one scheduler prints, each after that scheduler's name. */
    List<String> differences(Level level) {
        List<String> left = level.lines(ours);
        List<String> right = level.lines(theirs);
        return Stream.concat(only("Systole: ", left, right), only("Pacemaker: ", right, left))
                .toList();
    }

    private static Stream<String> only(String prefix, List<String> lines, List<String> others) {
        List<String> rest = new ArrayList<>(lines);
        others.forEach(rest::remove);
        return rest.stream().map(line -> prefix + line);
    }
}
