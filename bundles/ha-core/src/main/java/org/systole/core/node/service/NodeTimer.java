package org.systole.core.node.service;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.systole.core.transport.TimeLimit;
import org.systole.support.DaemonThreads;
import org.systole.support.PeriodicExecutor;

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
        public Runnable repeat(String threadName, Duration interval, Runnable task) {
            ScheduledExecutorService thread = new PeriodicExecutor(DaemonThreads.factory(threadName));
            var _ = thread.scheduleWithFixedDelay(
                    task, interval.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
            return thread::shutdownNow;
        }
    };

    long nanoTime();

    /** Runs {@code late} if the answer has not come within the limit. It may come at that very moment. */
    void limit(CompletableFuture<?> answer, Duration limit, Runnable late);

    /** Runs the task on a thread of its own, until the returned action is run. */
    Runnable repeat(String threadName, Duration interval, Runnable task);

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
