package org.systole.itests.acceptance;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.systole.itests.acceptance.PacemakerInputs.Replayed;
import org.systole.itests.fixture.PacemakerStack;
import org.systole.itests.fixture.SystoleStack;

/** The program behind {@code benchmarks/acceptance}. */
public final class AcceptanceRun {
    private static final String SYSTOLE = "Systole";
    private static final int USAGE_ERROR = 64;

    private final List<String> products;
    private final KnownFailures knownFailures;

    private AcceptanceRun(List<String> products, KnownFailures knownFailures) {
        this.products = products;
        this.knownFailures = knownFailures;
    }

    /** Arguments: a pattern for the scenarios, one for the products or "none", and the number of concurrent clusters. */
    public static void main(String[] arguments) throws InterruptedException, IOException {
        List<Combination> combinations;
        try {
            combinations = Combination.matching(arguments[0]);
        } catch (PatternSyntaxException e) {
            combinations = List.of();
        }
        if (combinations.isEmpty()) {
            System.err.println("acceptance: '" + arguments[0] + "' matches none of " + Combination.matching(".*"));
            System.exit(USAGE_ERROR);
        }
        List<String> products = Stream.of(SYSTOLE, PacemakerInputs.PRODUCT)
                .filter(name -> name.matches("(?i)" + arguments[1]))
                .toList();
        ExecutorService clusters = Executors.newFixedThreadPool(Integer.parseInt(arguments[2]));
        boolean passed =
                products.isEmpty() || new AcceptanceRun(products, KnownFailures.load()).run(combinations, clusters);
        if (!products.equals(List.of(SYSTOLE))) {
            passed &= replay(combinations);
        }
        System.exit(passed ? 0 : 1);
    }

    /** Replays the inputs that Pacemaker has saved. Returns false for an unexplained difference. */
    private static boolean replay(List<Combination> combinations) throws IOException {
        System.out.println("\n| Replayed scenario | Inputs | Intentional differences | Unexplained | Skipped |");
        System.out.println("|---|--:|--:|--:|--:|");
        List<Replayed> all = new ArrayList<>();
        for (Combination combination : combinations) {
            PacemakerInputs inputs = new PacemakerInputs(combination);
            if (!inputs.files().isEmpty()) {
                Replayed replayed = inputs.replay();
                all.add(replayed);
                printCounts("`" + combination + "`", List.of(replayed));
                if (replayed.intentional() + replayed.unexplained() + replayed.skipped() > 0) {
                    System.err.println("acceptance: replay of " + combination + ": " + replayed.text());
                }
            }
        }
        printCounts(all.size() + " scenarios", all);
        return all.stream().allMatch(replayed -> replayed.unexplained() == 0);
    }

    private static void printCounts(String name, List<Replayed> results) {
        System.out.printf(
                "| %s | %d | %d | %d | %d |%n",
                name,
                results.stream().mapToInt(Replayed::inputs).sum(),
                results.stream().mapToInt(Replayed::intentional).sum(),
                results.stream().mapToInt(Replayed::unexplained).sum(),
                results.stream().mapToInt(Replayed::skipped).sum());
    }

    private boolean run(List<Combination> combinations, ExecutorService clusters) throws InterruptedException {
        Map<Combination, Map<String, Future<Outcome>>> rows = new LinkedHashMap<>();
        for (Combination combination : combinations) {
            Map<String, Future<Outcome>> results = new LinkedHashMap<>();
            for (String product : products) {
                if (product.equals(SYSTOLE)) {
                    results.put(product, clusters.submit(() -> combination.run(product, SystoleStack::new)));
                } else if (PacemakerStack.supports(combination.spec())) {
                    results.put(product, clusters.submit(new PacemakerInputs(combination)::play));
                }
            }
            rows.put(combination, results);
        }
        System.out.println("| Scenario | " + String.join(" | Fencings | ", products) + " | Fencings |");
        System.out.println("|---|" + "--:|--:|".repeat(products.size()));
        boolean passed = true;
        for (Combination combination : combinations) {
            passed &= printRow(combination, rows.get(combination));
        }
        return passed;
    }

    /** Returns false if a step could not run, or if Systole's outcome is not the expected one. */
    private boolean printRow(Combination combination, Map<String, Future<Outcome>> results)
            throws InterruptedException {
        StringJoiner row = new StringJoiner(" | ", "| ", " |").add("`" + combination + "`");
        boolean passed = true;
        for (String product : products) {
            Optional<String> problem = Optional.empty();
            if (!results.containsKey(product)) {
                row.add("not applicable | ");
            } else {
                try {
                    Outcome outcome = results.get(product).get();
                    row.add(outcome.cells());
                    problem = product.equals(SYSTOLE)
                            ? knownFailures.deviation(combination, outcome)
                            : outcome.failedStep().map(failure -> combination + ": " + failure);
                } catch (ExecutionException e) {
                    row.add("**aborted** | ");
                    problem = Optional.of(combination + " did not start: " + e.getCause());
                }
            }
            problem.ifPresent(text -> System.err.println("acceptance: " + product + ": " + text));
            passed &= problem.isEmpty();
        }
        System.out.println(row);
        return passed;
    }
}
