package org.systole.core.thread;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ExecutorShutdownTest {
    private final ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1);

    @Test
    void dueTasksFinishAndLaterOnesAreCancelled() {
        Future<?> running = executor.submit(() -> await().until(executor::isShutdown));
        Future<String> queued = executor.submit(() -> "written");
        Future<String> later = executor.schedule(() -> "written", 1, TimeUnit.HOURS);

        ExecutorShutdown.finishDueTasks(executor);

        assertThat(running).isDone().isNotCancelled();
        assertThat(queued).isDone().isNotCancelled();
        assertThat(later).isCancelled();
    }

    @Test
    void aHangingTaskIsLeftBehind() {
        CompletableFuture<String> disk = new CompletableFuture<>();
        Future<String> hanging = executor.submit(() -> disk.get());

        ExecutorShutdown.finishDueTasks(executor);

        assertThat(hanging).isNotDone();
        disk.complete("written");
    }
}
