package org.systole.simulator.story;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.simulator.cluster.ObservedCluster;
import org.systole.simulator.cluster.Setup;

/**
 * A cluster and what happens to it. The same story always takes the same course.
 *
 * @param configuration lines for {@code systole batch}, and whole commands that follow it
 */
public record Story(Setup setup, List<String> configuration, List<Step> steps) {
    public Story {
        configuration = List.copyOf(configuration);
        steps = List.copyOf(steps);
    }

    /**
     * Reads a story from its lines.
     *
     * @throws IllegalArgumentException with the number of the line that cannot be read
     */
    public static Story parse(List<String> lines) {
        long seed = 0;
        SortedMap<String, String> settings = new TreeMap<>();
        List<String> configuration = new ArrayList<>();
        SortedMap<Integer, Step> steps = new TreeMap<>();
        for (int number = 1; number <= lines.size(); number++) {
            String line = lines.get(number - 1).replace("\uFEFF", "").strip();
            try {
                if (line.matches("seed -?\\d{1,18}")) {
                    seed = Long.parseLong(line.substring("seed ".length()));
                } else if (line.matches("setup \\S+ \\S.*")) {
                    String[] words = line.split(" ", 3);
                    Setup.requireValid(words[1], words[2]);
                    settings.put(words[1], words[2]);
                } else if (line.startsWith("configure ")) {
                    configuration.add(line.substring("configure ".length()));
                } else if (!line.isEmpty() && !line.startsWith("#")) {
                    steps.put(number, step(line));
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("line " + number + ": " + e.getMessage(), e);
            }
        }
        Setup setup = new Setup(seed, settings);
        steps.forEach((number, step) -> refusal(setup, step).ifPresent(reason -> {
            throw new IllegalArgumentException("line " + number + ": " + reason);
        }));
        return new Story(setup, configuration, List.copyOf(steps.values()));
    }

    private static Step step(String line) {
        String[] parts = line.split(": ", 2);
        if (parts.length < 2) {
            throw new IllegalArgumentException(
                    "expected 'seed NUMBER', 'setup NAME VALUE', 'configure COMMAND' or 'TIMING: EVENT'");
        }
        return new Step(Timing.parse(parts[0]), parts[1]);
    }

    /** Whether every step suits the setup, as {@link #parse} demands. */
    public boolean isPlayable() {
        return steps.stream().allMatch(step -> refusal(setup, step).isEmpty());
    }

    /** Why the step cannot be played with this setup. */
    public static Optional<String> refusal(Setup setup, Step step) {
        try {
            Optional<CommandLine> command = step.command();
            if (command.isEmpty()) {
                Faults.require(setup, step.words());
            } else if (!setup.machines().contains(command.get().node())) {
                return Optional.of("there is no " + command.get().node() + "; the setup has " + setup.machines());
            } else if (command.get().arguments().isEmpty()) {
                return Optional.of("the command is missing");
            }
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(e.getMessage());
        }
    }

    /** Gives the steps one after the other. */
    public Script script() {
        Iterator<Step> rest = steps.iterator();
        return new Script() {
            private Step next;

            @Override
            public Optional<Timing> nextTiming() {
                next = rest.hasNext() ? rest.next() : null;
                return Optional.ofNullable(next).map(Step::timing);
            }

            @Override
            public String nextEvent(ObservedCluster cluster) {
                return next.text();
            }
        };
    }

    @Override
    public String toString() {
        return Stream.of(
                        Stream.of("seed " + setup.seed()),
                        setup.settings().entrySet().stream()
                                .map(setting -> "setup " + setting.getKey() + " " + setting.getValue()),
                        configuration.stream().map(line -> "configure " + line),
                        steps.stream().map(Step::toString))
                .flatMap(lines -> lines)
                .collect(Collectors.joining("\n", "", "\n"));
    }
}
