package org.systole.core.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class EssentialThreadTest {
    private static List<Throwable> uncaughtBy(Runnable task) throws InterruptedException {
        return uncaughtIn(EssentialThread.factory("worker").newThread(task));
    }

    private static List<Throwable> uncaughtIn(Thread thread) throws InterruptedException {
        List<Throwable> uncaught = new CopyOnWriteArrayList<>();
        thread.setUncaughtExceptionHandler((failed, failure) -> uncaught.add(failure));
        thread.start();
        thread.join();
        return uncaught;
    }

    @Test
    void anErrorIsReportedAsFatal() throws InterruptedException {
        List<Throwable> uncaught = uncaughtBy(() -> {
            throw new OutOfMemoryError("unable to create native thread");
        });

        assertThat(uncaught).hasSize(1);
        assertThat(uncaught.get(0))
                .isInstanceOf(InternalError.class)
                .hasMessageContaining("thread worker has died")
                .hasCauseInstanceOf(OutOfMemoryError.class);
    }

    @Test
    void anExceptionIsFatalIfNothingReplacesTheThread() throws InterruptedException {
        Runnable task = () -> {
            throw new IllegalStateException("broken");
        };

        assertThat(uncaughtIn(new EssentialThread(task, "receiver")))
                .singleElement()
                .isInstanceOf(InternalError.class);
    }

    @Test
    void anExceptionIsNotFatalBecauseAnExecutorReplacesTheThread() throws InterruptedException {
        IllegalStateException failure = new IllegalStateException();

        assertThat(uncaughtBy(() -> {
                    throw failure;
                }))
                .containsExactly(failure);
    }
}
