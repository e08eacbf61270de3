package org.systole.core.node.service;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.systole.core.transport.TimeLimit;

/** The monotonic clock and the timers of a node's services. The simulator has a virtual one. */
public interface NodeTimer {
    NodeTimer SYSTEM = new NodeTimer() {
        @Override
        public long nanoTime() {
            return System.nanoTime();
        }

        @Override
        public void limit(CompletableFuture<?> answer, Duration limit, Runnable late) {
            TimeLimit.of(answer, limit, late);
        }

        @Override
        public Runnable schedule(String threadName, Duration delay, Runnable task) {
            return SharedThreads.PROCESS.schedule(threadName, delay, task);
        }
    };

    long nanoTime();

    /** Runs {@code late} if the answer has not come within the limit. It may come at that very moment. */
    void limit(CompletableFuture<?> answer, Duration limit, Runnable late);

    /** Runs a task that may block. The returned action cancels it, unless it is already due. */
    default Runnable schedule(String threadName, Duration delay, Runnable task) {
        CompletableFuture<Void> cancelled = new CompletableFuture<>();
        limit(cancelled, delay, task);
        return () -> cancelled.complete(null);
    }

    /** Runs the task with this pause between its runs, until the returned action is run. */
    default Runnable repeat(String threadName, Duration interval, Runnable task) {
        BackgroundTask repeated = new BackgroundTask(this, threadName, interval, () -> {
            task.run();
            return Optional.of(interval);
        });
        repeated.start();
        return repeated::close;
    }

    /** Blocks the caller while this timer's time passes. */
    default void awaitDone(CompletableFuture<?> answer) throws InterruptedException {
        CountDownLatch done = new CountDownLatch(1);
        var _ = answer.whenComplete((value, failure) -> done.countDown());
        done.await();
    }

    default void after(Duration delay, Runnable task) {
        limit(new CompletableFuture<>(), delay, task);
    }

    /** Like {@link CompletableFuture#completeOnTimeout}. */
    default <T> CompletableFuture<T> completeAfter(CompletableFuture<T> answer, Duration limit, T otherwise) {
        limit(answer, limit, () -> answer.complete(otherwise));
        return answer;
    }
}
