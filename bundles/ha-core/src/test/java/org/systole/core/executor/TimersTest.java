package org.systole.core.executor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TimersTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Test
    void reportsAFailedTaskAndRunsTheNext() {
        CompletableFuture<Throwable> reported = new CompletableFuture<>();
        CompletableFuture<String> next = new CompletableFuture<>();
        Error failure = new OutOfMemoryError("unable to create native thread");
        try (Timers timers = Timers.system("timers-test")) {
            timers.after(Duration.ZERO, () -> {
                Thread.currentThread().setUncaughtExceptionHandler((thread, thrown) -> reported.complete(thrown));
                throw failure;
            });
            timers.after(Duration.ZERO, () -> next.complete("ran"));

            assertThat(reported).succeedsWithin(LIMIT).isSameAs(failure);
            assertThat(next).succeedsWithin(LIMIT);
        }
    }
}
