package org.systole.simulator.search;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.systole.simulator.story.Story;

/** The program behind {@code benchmarks/search}, which describes its arguments. */
public final class Search {
    private static final int USAGE = 64;

    private final PrintStream out;
    private final Path directory = Path.of(System.getProperty("search.stories", "target/search"));

    /** The class path of another build. With it, the search ends at the first seed that fails only in this build. */
    private final Optional<String> control = Optional.ofNullable(System.getProperty("search.control"));

    private final int mostShrunk = Integer.getInteger("search.shrink", 3);
    private final AtomicLong nextSeed;
    private final SortedMap<String, List<Long>> failing = new TreeMap<>();
    private long seeds;
    private long situations;
    private long whileBusy;
    private int failures;

    private Search(PrintStream out, long firstSeed) {
        this.out = out;
        this.nextSeed = new AtomicLong(firstSeed);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "off");
        System.exit(run(List.of(arguments), System.out, System.err));
    }

    static int run(List<String> arguments, PrintStream out, PrintStream err) throws IOException, InterruptedException {
        String line = String.join(" ", arguments);
        if (line.matches("--seed \\d{1,18}( \\S+)?")) {
            Run.Outcome outcome = Run.of(Long.parseLong(arguments.get(1)));
            out.print(describe(arguments.size() > 2 ? Shrinker.shrink(outcome, arguments.get(2)) : outcome));
            return outcome.failure().isPresent() ? 1 : 0;
        }
        if (arguments.size() == 2 && arguments.get(0).equals("--replay")) {
            return replay(Path.of(arguments.get(1)), out, err);
        }
        if (!line.matches("(\\d{1,5}(\\.\\d{1,3})?( \\d{1,17})?)?")) {
            err.println(
                    "search: expected [MINUTES [SEED]], --seed SEED [KIND] or --replay FILE, but got '" + line + "'");
            return USAGE;
        }
        double minutes = arguments.isEmpty() ? 10 : Double.parseDouble(arguments.get(0));
        long first = arguments.size() > 1
                ? Long.parseLong(arguments.get(1))
                : new SplittableRandom().nextLong(1_000_000_000) * 1_000_000;
        return new Search(out, first).search(Duration.ofMillis((long) (60_000 * minutes)));
    }

    private static int replay(Path file, PrintStream out, PrintStream err) {
        Story story;
        try {
            story = Story.parse(Files.readAllLines(file));
        } catch (NoSuchFileException e) {
            err.println("search: the story " + file + " does not exist");
            return USAGE;
        } catch (IOException | IllegalArgumentException e) {
            err.println(
                    "search: cannot read the story " + file + ": " + (e instanceof IOException ? e : e.getMessage()));
            return USAGE;
        }
        if (story.setup().isReal()) {
            err.println("search: the story " + file + " is for real nodes; use --real --replay");
            return USAGE;
        }
        Run.Outcome outcome = Run.of(story, Optional.of(out::println));
        out.println(outcome.story().steps().size() + " situations, "
                + outcome.violations().size() + " violations");
        return outcome.violations().isEmpty() ? 0 : 1;
    }

    private int search(Duration time) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        int threads = Integer.getInteger("search.threads", Runtime.getRuntime().availableProcessors());
        out.println(
                "Searching from seed " + nextSeed.get() + " on " + threads + " threads; stories go to " + directory);
        long end = System.nanoTime() + time.toNanos();
        Callable<Void> worker = () -> {
            while (System.nanoTime() - end < 0 && wantsMore()) {
                trySeed(nextSeed.getAndIncrement());
            }
            return null;
        };
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            for (Future<Void> done : pool.invokeAll(Collections.nCopies(threads, worker))) {
                done.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("the search has failed", e);
        } finally {
            pool.shutdownNow();
        }
        summarize();
        return failures == 0 ? 0 : 1;
    }

    private synchronized boolean wantsMore() {
        return failures == 0 || control.isEmpty();
    }

    private void trySeed(long seed) throws IOException, InterruptedException {
        Run.Outcome outcome = Run.of(seed);
        if (outcome.failure().isPresent() && control.isPresent() && !passes(control.get(), seed)) {
            out.println("Skipping seed " + seed + ", which fails in the other build too");
            return;
        }
        int ofItsKind = count(seed, outcome);
        if (outcome.failure().isPresent()) {
            String kind = outcome.failure().get().kind();
            Path file = directory.resolve(kind.replace('/', '-') + "-" + seed + ".story");
            out.printf(
                    Locale.ROOT,
                    "Seed %d fails after %.0f CPU s: %s (%s)%n",
                    seed,
                    cpuSeconds(),
                    outcome.failure().get().toString().lines().findFirst().orElseThrow(),
                    file);
            Files.writeString(file, describe(ofItsKind <= mostShrunk ? Shrinker.shrink(outcome, kind) : outcome));
        }
    }

    private static boolean passes(String classPath, long seed) throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new ProcessBuilder(
                                java,
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                classPath,
                                Search.class.getName(),
                                "--seed",
                                String.valueOf(seed))
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start()
                        .waitFor()
                == 0;
    }

    /** Returns how many seeds have failed in the same way. */
    private synchronized int count(long seed, Run.Outcome outcome) {
        seeds++;
        situations += outcome.story().steps().size();
        whileBusy += outcome.whileBusy();
        if (outcome.failure().isEmpty()) {
            return 0;
        }
        failures++;
        List<Long> alike = failing.computeIfAbsent(outcome.failure().get().kind(), any -> new ArrayList<>());
        alike.add(seed);
        return alike.size();
    }

    /** The story, with its violations as comments. */
    private static String describe(Run.Outcome outcome) {
        return outcome.violations().stream()
                        .flatMap(violation -> violation.toString().lines())
                        .map(line -> "# " + line + "\n")
                        .collect(Collectors.joining())
                + outcome.story();
    }

    private void summarize() {
        failing.forEach((kind, all) -> out.println("Failure " + kind + ": " + sample(all)));
        out.printf(
                Locale.ROOT,
                "%d seeds in %.1f CPU minutes: %.0f situations per CPU minute,"
                        + " %d %% of them while something was pending%n",
                seeds,
                cpuSeconds() / 60,
                60 * situations / cpuSeconds(),
                100 * whileBusy / Math.max(1, situations));
        out.println(situations + " situations, " + failures + " failing seeds");
    }

    private static String sample(List<Long> all) {
        return all.size() + " seeds, such as "
                + all.stream().limit(4).map(String::valueOf).collect(Collectors.joining(" "));
    }

    private static double cpuSeconds() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis() / 1000.0;
    }
}
