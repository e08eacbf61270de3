package org.systole.simulator.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.simulator.cluster.Setup;
import org.systole.simulator.story.Step;
import org.systole.simulator.story.Story;
import org.systole.simulator.story.Timing;

/** Removes steps, configuration and settings from a story for as long as it has a violation of the same kind. */
final class Shrinker {
    /** About 20 CPU seconds. */
    private static final int MOST_ENTRIES = 15_000;

    private final String kind;
    private Run.Outcome best;
    private int entries;

    private Shrinker(Run.Outcome failed, String kind) {
        this.best = failed;
        this.kind = kind;
    }

    static Run.Outcome shrink(Run.Outcome failed, String kind) {
        if (failed.violations().stream().noneMatch(violation -> violation.kind().equals(kind))) {
            return failed;
        }
        Shrinker shrinker = new Shrinker(failed, kind);
        for (Story before = null; !shrinker.story().equals(before); ) {
            before = shrinker.story();
            shrinker.dropSteps();
            shrinker.dropConfiguration();
            shrinker.simplify();
        }
        return shrinker.best;
    }

    private Story story() {
        return best.story();
    }

    private boolean accepts(Setup setup, List<String> configuration, List<Step> steps) {
        Story story = new Story(setup, configuration, steps);
        if (entries > MOST_ENTRIES || !story.isPlayable()) {
            return false;
        }
        Run.Outcome outcome = Run.of(story, Optional.empty());
        entries += outcome.entries();
        boolean fails = outcome.violations().stream()
                .anyMatch(violation -> violation.kind().equals(kind));
        if (fails) {
            best = outcome;
        }
        return fails;
    }

    private void dropSteps() {
        for (int length = Math.max(1, story().steps().size() / 2); length > 0; length /= 2) {
            for (int from = 0; from + length <= story().steps().size(); ) {
                from += accepts(story().setup(), story().configuration(), without(story().steps(), from, length))
                        ? 0
                        : length;
            }
        }
    }

    /** From the end, because a line refers only to earlier ones. The fence devices stay. */
    private void dropConfiguration() {
        for (int index = story().configuration().size() - 1; index >= 0; index--) {
            if (!story().configuration().get(index).startsWith("stonith create")) {
                accepts(story().setup(), without(story().configuration(), index, 1), story().steps());
            }
        }
    }

    private void simplify() {
        for (String name : story().setup().settings().keySet()) {
            accepts(story().setup().without(name), story().configuration(), story().steps());
        }
        for (int index = 0; index < story().steps().size(); index++) {
            List<Step> steps = new ArrayList<>(story().steps());
            Step step = steps.set(index, new Step(Timing.IDLE, steps.get(index).text()));
            if (!step.timing().isIdle()) {
                accepts(story().setup(), story().configuration(), steps);
            }
        }
    }

    private static <T> List<T> without(List<T> all, int from, int length) {
        List<T> rest = new ArrayList<>(all);
        rest.subList(from, from + length).clear();
        return rest;
    }
}
