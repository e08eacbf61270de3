package org.systole.management;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.systole.core.console.ClusterView;
import org.systole.core.console.Console;
import org.systole.core.console.Patience;

/**
 * Waits until this node has nothing urgent to do: it has quorum, no operation is pending, and neither configuration nor
 * status of the cluster changed between two looks. A cluster that starts, or recovers, needs its processors first.
 */
final class Calm {
    private final Console console;
    private final Duration every;
    private final Patience patience;
    private final BooleanSupplier operationsPending;

    /**
     * @param every time between two looks
     * @param patience for how many looks it waits
     */
    Calm(Console console, Duration every, Patience patience, BooleanSupplier operationsPending) {
        this.operationsPending = operationsPending;
        this.console = console;
        this.every = every;
        this.patience = patience;
    }

    /** @return whether it became calm; false when the time was over before */
    boolean await() throws InterruptedException {
        String before = "";
        for (int look = 0; !patience.isOver(look); look++) {
            Thread.sleep(every.toMillis());
            String now = state();
            if (!now.isEmpty() && now.equals(before) && !operationsPending.getAsBoolean()) {
                return true;
            }
            before = now;
        }
        return false;
    }

    /** Changes whenever something happens in the cluster; empty while there is no quorum, or no node to ask. */
    private String state() {
        try {
            ClusterView view = console.view();
            return view.quorate() ? view.configuration() + " " + view.term() : "";
        } catch (IllegalStateException e) {
            // The node did not start and says so itself.
            return "";
        }
    }
}
