package org.systole.core.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.registry.Offers;
import org.systole.core.state.Fencing;
import org.systole.core.state.Fencing.Outcome;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.operation.IntentId;

/** How {@link FencingWorker} waits for the watchdog of its target. */
class WatchdogWaitTest {
    private final Offers<FencingDriver> drivers = new Offers<>("Fencing driver", FencingDriver.TYPE);
    private final FencingWorker worker = new FencingWorker(drivers);

    @AfterEach
    void close() {
        worker.close();
    }

    /** Waits for the watchdog of node2; whether the attempt is wanted is asked of this, time after time. */
    private CompletableFuture<String> awaitWatchdog(long millis, BooleanSupplier wanted) {
        Incarnation life = new Incarnation("uuid", "boot", 1);
        FencingOrder order = new FencingOrder(
                new NodeId("node2"),
                Optional.of(life),
                "reboot",
                List.of("watchdog"),
                new NodeId("node1"),
                life,
                millis,
                "a test",
                "tester",
                100);
        FencingWorker.Orders orders = new FencingWorker.Orders() {
            @Override
            public boolean mayCut() {
                return wanted.getAsBoolean();
            }

            @Override
            public boolean maySwitchOn() {
                return true;
            }

            @Override
            public boolean overtaken() {
                return false;
            }
        };
        CompletableFuture<String> outcome = new CompletableFuture<>();
        worker.awaitWatchdog(
                new Fencing(new IntentId(1, 7), order, Outcome.PENDING, "", 0),
                orders,
                (o, said) -> outcome.complete(o + ": " + said));
        return outcome;
    }

    @Test
    void aWatchdogIsBelievedAfterTheWholeTime() throws Exception {
        assertThat(outcome(awaitWatchdog(150, () -> true))).startsWith("CONFIRMED: reset by its watchdog");
    }

    @Test
    void aMajorityThatIsBackDoesNotMakeUpForTheTimeOfAWatchdog() throws Exception {
        AtomicInteger asked = new AtomicInteger();

        assertThat(outcome(awaitWatchdog(3_600_000, () -> asked.incrementAndGet() != 2)))
                .startsWith("FAILED: the wait for the watchdog was aborted");
    }

    private static String outcome(CompletableFuture<String> future) throws Exception {
        return future.get(60, TimeUnit.SECONDS);
    }
}
