package org.systole.itests.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;
import org.systole.simulator.cluster.Violation;
import org.systole.simulator.generate.StoryGenerator;
import org.systole.simulator.story.Story;
import org.systole.testbed.BedException;

/** The program behind {@code benchmarks/search --real}, which describes its arguments. */
public final class RealSearch {
    private static final int USAGE = 64;

    private RealSearch() {}

    /** What a run has found. Its text is the story, with the violations as comments. */
    record Outcome(Story story, List<Violation> violations) {
        @Override
        public String toString() {
            return violations.stream()
                            .flatMap(violation -> violation.toString().lines())
                            .map(line -> "# " + line + "\n")
                            .collect(Collectors.joining())
                    + story;
        }
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        try {
            System.exit(run(List.of(arguments)));
        } catch (BedException | ConditionTimeoutException e) {
            System.err.println("search: the cluster has not started: " + e.getMessage());
            System.exit(2);
        }
    }

    private static int run(List<String> arguments) throws IOException, InterruptedException {
        if (arguments.size() == 2 && arguments.get(0).equals("--replay")) {
            return replay(Path.of(arguments.get(1)));
        }
        String line = String.join(" ", arguments);
        if (!line.matches("\\d{1,5}(\\.\\d{1,3})?( \\d{1,17})?")) {
            System.err.println("search: expected --real MINUTES [SEED] or --real --replay FILE, not '" + line + "'");
            return USAGE;
        }
        return search(
                Duration.ofMillis((long) (60_000 * Double.parseDouble(arguments.get(0)))),
                arguments.size() > 1
                        ? Long.parseLong(arguments.get(1))
                        : new SplittableRandom().nextLong(1_000_000_000) * 1000);
    }

    private static int search(Duration time, long first) throws IOException, InterruptedException {
        Path directory = Files.createDirectories(Path.of(System.getProperty("search.stories", "target/search")));
        long end = System.nanoTime() + time.toNanos();
        BooleanSupplier hasTime = () -> System.nanoTime() - end < 0;
        int situations = 0;
        int failures = 0;
        for (long seed = first; hasTime.getAsBoolean(); seed++) {
            Outcome outcome = play(seed, hasTime);
            situations += outcome.story().steps().size();
            if (!outcome.violations().isEmpty()) {
                failures++;
                String kind = outcome.violations().get(0).kind();
                Path file = directory.resolve("real-" + kind.replace('/', '-') + "-" + seed + ".story");
                Files.writeString(file, outcome.toString());
                System.out.println("Seed " + seed + " fails: " + kind + " (" + file + ")");
            }
        }
        System.out.println(situations + " situations, " + failures + " failing seeds");
        return failures == 0 ? 0 : 1;
    }

    static Outcome play(long seed, BooleanSupplier goesOn) throws IOException, InterruptedException {
        StoryGenerator generator = StoryGenerator.forRealNodes(seed);
        System.out.print(new Story(generator.setup(), generator.configuration(), List.of()));
        try (RealRun run = RealRun.start("search-" + seed, generator.setup(), generator.configuration(), IO::println)) {
            List<Violation> violations = run.play(generator, goesOn);
            return new Outcome(run.story(), violations);
        }
    }

    private static int replay(Path file) throws IOException, InterruptedException {
        Story story;
        try {
            story = Story.parse(Files.readAllLines(file));
            var _ = ChaosSettings.of(story.setup());
        } catch (IOException | IllegalArgumentException e) {
            System.err.println(
                    "search: cannot read the story " + file + ": " + (e instanceof IOException ? e : e.getMessage()));
            return USAGE;
        }
        try (RealRun run = RealRun.start("replay", story.setup(), story.configuration(), IO::println)) {
            List<Violation> violations = run.play(story.script(), () -> true);
            System.out.println(run.story().steps().size() + " situations, " + violations.size() + " violations");
            return violations.isEmpty() ? 0 : 1;
        }
    }
}
