package org.systole.itests.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Records scenarios on both products and compares the recordings. This is the program of benchmarks/conformance. */
record ConformanceRun(Path directory, List<Scenario> scenarios) {
    static ConformanceRun of(Path directory, String names) throws IOException {
        return new ConformanceRun(
                directory,
                Scenario.all().stream()
                        .filter(scenario -> scenario.name().matches(names))
                        .toList());
    }

    /** The arguments are the directory, and regular expressions for the products to record and for the scenarios. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        ConformanceRun run = of(Path.of(arguments[0]), arguments[2]);
        if (run.scenarios().isEmpty()) {
            System.err.println("benchmarks/conformance: no scenario matches " + arguments[2]);
            System.exit(64);
        }
        for (Product product : List.of(new PacemakerProduct(), new SystoleProduct())) {
            if (product.name().matches(arguments[1])) {
                run.record(product);
            }
        }
        System.exit(run.report() ? 0 : 1);
    }

    void record(Product product) throws IOException, InterruptedException {
        Path recordings = Files.createDirectories(directory.resolve(product.name()));
        Iterator<Scenario> remaining = scenarios.iterator();
        while (remaining.hasNext()) {
            // After a failed command the state of the cluster is unknown, so the next scenario gets a new one.
            try (LiveCluster cluster = new LiveCluster(product, directory.resolve("programs"))) {
                cluster.start(cluster.bed().nodes());
                boolean usable = true;
                while (usable && remaining.hasNext()) {
                    Scenario scenario = remaining.next();
                    Instant begin = Instant.now();
                    usable = new ScenarioPlayer(cluster).play(scenario, recordings.resolve(scenario.name()));
                    System.out.printf(
                            "%s: %s, %d s%n",
                            product.name(),
                            scenario.name(),
                            Duration.between(begin, Instant.now()).toSeconds());
                }
            }
        }
    }

    /** Prints the result, and returns whether every difference is explained. */
    private boolean report() throws IOException {
        List<String> differences = differences();
        Files.write(Files.createDirectories(directory).resolve("differences.txt"), differences);
        Map<String, Long> counts = new TreeMap<>();
        AcceptedDifference.all()
                .forEach(accepted -> counts.merge(
                        accepted.name(),
                        differences.stream().filter(accepted::explains).count(),
                        Long::sum));
        counts.forEach((name, count) -> System.out.printf("accepted: %s, %d times%n", name, count));
        List<String> unexplained = unexplained(differences);
        unexplained.forEach(System.out::println);
        System.out.printf("%d scenarios, %d unexplained differences%n", scenarios.size(), unexplained.size());
        return unexplained.isEmpty();
    }

    static List<String> unexplained(List<String> differences) throws IOException {
        List<AcceptedDifference> accepted = AcceptedDifference.all();
        return differences.stream()
                .filter(line -> accepted.stream().noneMatch(entry -> entry.explains(line)))
                .toList();
    }

    /** Includes failed commands and unmet expectations. Each line begins with {@code SCENARIO/STEP} or the scenario. */
    List<String> differences() throws IOException {
        List<String> differences = new ArrayList<>();
        for (Scenario scenario : scenarios) {
            List<List<Call>> pacemaker = readAndCheck(PacemakerProduct.NAME, scenario, differences);
            List<List<Call>> systole = readAndCheck(SystoleProduct.NAME, scenario, differences);
            for (int step = 0; step < Math.min(pacemaker.size(), systole.size()); step++) {
                for (String difference : CallComparison.differences(pacemaker.get(step), systole.get(step))) {
                    differences.add(scenario.name() + "/" + (step + 1) + " " + difference);
                }
            }
        }
        return differences;
    }

    private List<List<Call>> readAndCheck(String product, Scenario scenario, List<String> problems) throws IOException {
        Path recorded = directory.resolve(product).resolve(scenario.name());
        if (Files.exists(recorded.resolve("error"))) {
            problems.add(scenario.name() + " failed on " + product + ": "
                    + Files.readString(recorded.resolve("error")).strip());
            return List.of();
        }
        List<List<Call>> steps = Files.exists(recorded) ? new Recording(recorded).steps() : List.of();
        if (steps.size() != scenario.steps().size()) {
            problems.add(scenario.name() + " has no complete recording of " + product);
            return List.of();
        }
        for (int step = 0; step < steps.size(); step++) {
            for (Expectation expectation : scenario.steps().get(step).expectations()) {
                if (!expectation.holds(product, steps.get(step))) {
                    problems.add(
                            scenario.name() + "/" + (step + 1) + " unmet on " + product + ": " + expectation.text());
                }
            }
        }
        return steps;
    }
}
