package org.systole.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeriodicExecutorTest {
    private final List<String> reported = new CopyOnWriteArrayList<>();
    private final PeriodicExecutor executor = new PeriodicExecutor(task -> {
        Thread thread = DaemonThreads.create(task, "periodic");
        thread.setUncaughtExceptionHandler((failed, failure) -> reported.add(failure.getMessage()));
        return thread;
    });

    @AfterEach
    void shutDown() {
        executor.shutdownNow();
    }

    private static Runnable exception(String message) {
        return () -> {
            throw new IllegalStateException(message);
        };
    }

    private static Runnable error(String message) {
        return () -> {
            throw new OutOfMemoryError(message);
        };
    }

    /** One periodic task executes these in turn. The last has to shut the executor down. */
    private void execute(boolean fixedRate, Runnable... runs) throws InterruptedException {
        Iterator<Runnable> remaining = List.of(runs).iterator();
        Runnable task = () -> remaining.next().run();
        var _ = fixedRate
                ? executor.scheduleAtFixedRate(task, 0, 1, TimeUnit.MILLISECONDS)
                : executor.scheduleWithFixedDelay(task, 0, 1, TimeUnit.MILLISECONDS);
        assertThat(executor.awaitTermination(30, TimeUnit.SECONDS)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTaskContinuesAfterAnExceptionAndAnError(boolean fixedRate) throws InterruptedException {
        execute(fixedRate, exception("a bug"), error("no thread"), executor::shutdown);

        assertThat(reported).containsExactly("a bug", "no thread");
    }

    @Test
    void aRepeatedFailureIsReportedAgainOnlyAfterASuccess() throws InterruptedException {
        execute(false, error("first"), error("second"), () -> {}, error("third"), executor::shutdown);

        assertThat(reported).containsExactly("first", "third");
    }

    @Test
    void aFailureDuringTheShutdownIsNotReported() throws InterruptedException {
        execute(false, () -> {
            executor.shutdownNow();
            throw new IllegalStateException("interrupted");
        });

        assertThat(reported).isEmpty();
    }
}
