package org.systole.management;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.systole.core.console.Patience;

/** Waits until this node has finished starting. A cluster that starts, or recovers, needs its processors first. */
final class Calm {
    private final BooleanSupplier starting;
    private final Duration every;
    private final Patience patience;

    /**
     * @param every time between two looks
     * @param patience for how many looks it waits
     */
    Calm(BooleanSupplier starting, Duration every, Patience patience) {
        this.starting = starting;
        this.every = every;
        this.patience = patience;
    }

    /** @return whether it became calm; false when the time was over before */
    boolean await() throws InterruptedException {
        for (int look = 0; !patience.isOver(look); look++) {
            Thread.sleep(every.toMillis());
            if (!starting.getAsBoolean()) {
                return true;
            }
        }
        return false;
    }
}
