package org.systole.itests.acceptance;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.systole.itests.fixture.PacemakerStack;
import org.systole.itests.fixture.SystoleStack;

/** The program behind {@code benchmarks/acceptance}. */
public final class AcceptanceRun {
    private static final String SYSTOLE = "Systole";
    private static final int USAGE_ERROR = 64;

    private AcceptanceRun() {}

    /** Arguments: a pattern for the scenarios, one for the products, and the number of clusters that run at a time. */
    public static void main(String[] arguments) throws InterruptedException {
        List<Scenario> scenarios;
        try {
            scenarios = Scenario.matching(arguments[0]);
        } catch (PatternSyntaxException e) {
            scenarios = List.of();
        }
        if (scenarios.isEmpty()) {
            System.err.println("acceptance: '" + arguments[0] + "' matches none of " + Scenario.matching(".*"));
            System.exit(USAGE_ERROR);
        }
        List<String> products = Stream.of(SYSTOLE, "Pacemaker")
                .filter(name -> name.matches("(?i)" + arguments[1]))
                .toList();
        ExecutorService clusters = Executors.newFixedThreadPool(Integer.parseInt(arguments[2]));
        Map<Scenario, Map<String, Future<Outcome>>> rows = new LinkedHashMap<>();
        for (Scenario scenario : scenarios) {
            for (String product : products) {
                rows.computeIfAbsent(scenario, key -> new LinkedHashMap<>())
                        .put(
                                product,
                                clusters.submit(() -> scenario.run(
                                        product, product.equals(SYSTOLE) ? SystoleStack::new : PacemakerStack::new)));
            }
        }
        System.out.println("| Scenario | " + String.join(" | Fencings | ", products) + " | Fencings |");
        System.out.println("|---|" + "--:|--:|".repeat(products.size()));
        boolean passed = true;
        for (Scenario scenario : scenarios) {
            passed &= printRow(scenario, rows.get(scenario));
        }
        System.exit(passed ? 0 : 1);
    }

    /** Returns false if a step could not run, or if Systole did not recover safely or fenced without a cause. */
    private static boolean printRow(Scenario scenario, Map<String, Future<Outcome>> results)
            throws InterruptedException {
        StringJoiner row = new StringJoiner(" | ", "| ", " |").add("`" + scenario + "`");
        boolean passed = true;
        for (Map.Entry<String, Future<Outcome>> result : results.entrySet()) {
            try {
                Outcome outcome = result.getValue().get();
                row.add(outcome.cells());
                passed &= !result.getKey().equals(SYSTOLE)
                        || (outcome.recoveredSafely() && scenario.mayFence().containsAll(outcome.fencings()));
            } catch (ExecutionException e) {
                System.err.println("acceptance: " + scenario + " on " + result.getKey() + ": " + e.getCause());
                row.add("**aborted** | ");
                passed = false;
            }
        }
        System.out.println(row);
        return passed;
    }
}
