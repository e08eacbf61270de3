package org.systole.simulator.cluster;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.systole.core.node.service.NodeTimer;

/** The clock, the timers and the threads of one process. Its tasks wait during a pause, and end with it. */
record VirtualTimer(SimulatedCluster cluster, NodeProcess process) implements NodeTimer, Executor {
    @Override
    public long nanoTime() {
        return TimeUnit.MILLISECONDS.toNanos(cluster.agenda.now());
    }

    @Override
    public void limit(CompletableFuture<?> answer, Duration limit, Runnable late) {
        if (!answer.isDone()) {
            process.after(limit.toMillis(), () -> {
                if (!answer.isDone()) {
                    late.run();
                }
            });
        }
    }

    @Override
    public Runnable repeat(String threadName, Duration interval, Runnable task) {
        process.after(interval.toMillis(), () -> {
            task.run();
            repeat(threadName, interval, task);
        });
        return () -> {};
    }

    @Override
    public void awaitDone(CompletableFuture<?> answer) throws InterruptedException {
        if (!cluster.advanceUntil(Integer.MAX_VALUE, () -> answer.isDone() || !process.isAlive()) || !answer.isDone()) {
            throw new InterruptedException();
        }
    }

    @Override
    public void execute(Runnable task) {
        process.after(0, task);
    }
}
