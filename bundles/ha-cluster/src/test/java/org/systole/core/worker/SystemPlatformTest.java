package org.systole.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.systole.core.worker.WorkerPlatform.TaskQueue;

class SystemPlatformTest {
    private final CompletableFuture<Throwable> uncaught = new CompletableFuture<>();
    private final CompletableFuture<Thread> started = new CompletableFuture<>();
    private final TaskQueue queue = new SystemPlatform().newQueue(task -> {
        Thread thread = new Thread(task);
        thread.setUncaughtExceptionHandler((failed, failure) -> uncaught.complete(failure));
        started.complete(thread);
        return thread;
    });

    @Test
    void theFailureOfAnEssentialTaskIsFatal() throws Exception {
        try (queue) {
            queue.scheduleEssential(0, () -> {
                throw new IllegalStateException("broken");
            });

            assertThat(uncaught.get(30, TimeUnit.SECONDS))
                    .isInstanceOf(InternalError.class)
                    .hasRootCauseMessage("broken");
        }
    }

    @Test
    void aTaskThatClosesItsQueueIsNotInterruptedAndIsTheLast() throws Exception {
        AtomicBoolean continued = new AtomicBoolean();
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();

        queue.execute(() -> {
            queue.execute(() -> continued.set(true));
            queue.close();
            queue.execute(() -> continued.set(true));
            interrupted.complete(Thread.currentThread().isInterrupted());
        });

        assertThat(interrupted.get(30, TimeUnit.SECONDS)).isFalse();
        Thread thread = started.join();
        thread.join(30_000);
        assertThat(thread.isAlive()).isFalse();
        assertThat(continued).isFalse();
    }
}
