package org.systole.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class DeferredTaskTest {
    private static final Duration LONG = Duration.ofHours(1);

    private final PeriodicExecutor executor = new PeriodicExecutor(task -> {
        Thread thread = new Thread(task);
        thread.setUncaughtExceptionHandler((_, _) -> {});
        return thread;
    });
    private final AtomicInteger runs = new AtomicInteger();
    private final Semaphore begun = new Semaphore(0);
    private volatile Runnable behavior = () -> {};
    private final DeferredTask task = new DeferredTask(executor, () -> {
        runs.incrementAndGet();
        begun.release();
        behavior.run();
    });

    @AfterEach
    void close() {
        task.close();
    }

    @Test
    void oneRunServesAllEarlierRequestsAndLeavesNoTimer() {
        task.runWithin(LONG.multipliedBy(2));
        task.runWithin(LONG);

        assertThat(task.runAndWait(LONG)).isTrue();
        assertThat(runs).hasValue(1);
        assertThat(executor.getQueue()).isEmpty();
    }

    @Test
    void aRequestDuringARunCausesAnother() throws InterruptedException {
        CompletableFuture<Void> release = new CompletableFuture<>();
        behavior = release::join;
        task.runWithin(Duration.ZERO);
        begun.acquire();

        task.runWithin(Duration.ZERO);
        task.runWithin(LONG);
        assertThat(task.runAndWait(Duration.ofMillis(10))).isFalse();
        release.complete(null);

        begun.acquire();
        assertThat(runs).hasValue(2);
    }

    @Test
    void aRunThatThrowsIsRepeated() throws InterruptedException {
        behavior = () -> {
            throw new OutOfMemoryError("unable to create native thread");
        };
        task.runWithin(Duration.ZERO);

        begun.acquire(2);
        assertThat(runs).hasValueGreaterThan(1);
    }

    @Test
    void neitherTheTaskItselfNorACallAfterTheEndWaits() {
        CompletableFuture<Boolean> inside = new CompletableFuture<>();
        behavior = () -> inside.complete(task.runAndWait(LONG));
        task.runWithin(Duration.ZERO);
        assertThat(inside.join()).isTrue();

        task.close();
        task.runWithin(Duration.ZERO);
        assertThat(task.runAndWait(LONG)).isFalse();
    }
}
