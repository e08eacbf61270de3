package org.systole.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import org.junit.jupiter.api.Test;

class DaemonThreadsTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Test
    void aFactoryCreatesUnstartedDaemonThreads() {
        Thread thread = DaemonThreads.factory("worker").newThread(() -> {});

        assertThat(thread.getName()).isEqualTo("worker");
        assertThat(thread.isDaemon()).isTrue();
        assertThat(thread.getState()).isEqualTo(Thread.State.NEW);
    }

    @Test
    void aNumberedFactoryCountsFromOne() {
        ThreadFactory factory = DaemonThreads.numberedFactory("worker-");

        assertThat(factory.newThread(() -> {}).getName()).isEqualTo("worker-1");
        assertThat(factory.newThread(() -> {}).getName()).isEqualTo("worker-2");
    }

    @Test
    void anUncaughtExceptionReachesTheDefaultHandler() {
        CompletableFuture<String> reported = new CompletableFuture<>();
        Thread.UncaughtExceptionHandler previous = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, failure) -> reported.complete(thread.getName() + ": " + failure.getMessage()));
        try {
            DaemonThreads.start(
                    () -> {
                        throw new InternalError("broken");
                    },
                    "worker");

            assertThat(reported).succeedsWithin(LIMIT).isEqualTo("worker: broken");
        } finally {
            Thread.setDefaultUncaughtExceptionHandler(previous);
        }
    }
}
