package org.systole.testbed.operator;

import java.util.Optional;
import java.util.Random;
import org.systole.testbed.Bed;
import org.systole.testbed.BedException;

/**
 * What {@code benchmarks/operator} starts. Exit codes: 0 no difference, 1 one, 2 this machine cannot carry the cluster.
 */
public final class OperatorRun {
    private static final int CHANGES = 300;

    private OperatorRun() {}

    /** Arguments: number of changes (300), seed (a new one). */
    public static void main(String[] arguments) throws InterruptedException {
        Optional<String> obstacle = Bed.obstacle();
        if (obstacle.isPresent()) {
            System.err.println("operator: " + obstacle.get());
            System.exit(2);
        }
        int count = arguments.length > 0 ? Integer.parseInt(arguments[0]) : CHANGES;
        long seed = arguments.length > 1 ? Long.parseLong(arguments[1]) : new Random().nextInt(Integer.MAX_VALUE);
        int exit;
        try {
            Optional<String> difference = Operator.run(count, seed, System.out);
            System.out.println(difference.orElse("no difference; seed " + seed));
            exit = difference.isPresent() ? 1 : 0;
        } catch (BedException e) {
            System.err.println("operator: " + e.getMessage());
            exit = 1;
        }
        System.exit(exit);
    }
}
