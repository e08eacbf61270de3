package org.systole.cli.comparison;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.cib.Element;

/** The output of both schedulers for one CIB. */
public record PlanComparison(Element cib, SimulationOutput ours, SimulationOutput theirs) {
    /** What is compared, from the most important to the least. */
    public enum Level {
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
    public Optional<Level> level() {
        return Stream.of(Level.values()).filter(this::differs).findFirst();
    }

    public boolean differs(Level level) {
        return !differences(level).isEmpty();
    }

    /** The lines that only one scheduler prints, each after that scheduler's name. */
    public List<String> differences(Level level) {
        return Stream.concat(
                        onlySystole(level).stream().map(line -> "Systole: " + line),
                        onlyPacemaker(level).stream().map(line -> "Pacemaker: " + line))
                .toList();
    }

    public List<String> onlySystole(Level level) {
        return only(level.lines(ours), level.lines(theirs));
    }

    public List<String> onlyPacemaker(Level level) {
        return only(level.lines(theirs), level.lines(ours));
    }

    private static List<String> only(List<String> lines, List<String> others) {
        List<String> rest = new ArrayList<>(lines);
        others.forEach(rest::remove);
        return rest;
    }
}
