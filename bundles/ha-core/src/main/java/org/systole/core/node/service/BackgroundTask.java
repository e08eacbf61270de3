package org.systole.core.node.service;

import java.time.Duration;
import java.util.Optional;

/**
 * Work that runs when it is requested or due, and has no thread in between. Runs never overlap, and requests that
 * arrive before a run begins share it. The work may block without delaying other tasks. Thread-safe.
 */
public final class BackgroundTask implements AutoCloseable {
    private final NodeTimer timer;
    private final String name;
    private final Duration interval;
    private final Work work;
    private boolean open;
    private boolean requested;
    private long due;
    private long generation;
    private Runnable cancel = () -> {};
    private Optional<Thread> runner = Optional.empty();

    /** One run of a task. */
    public interface Work {
        /** Returns when to run again without a request; empty to wait for one. */
        Optional<Duration> run();
    }

    /**
     * @param name that of the thread during a run
     * @param interval the delay of the first run, and of a run after a failure
     */
    public BackgroundTask(NodeTimer timer, String name, Duration interval, Work work) {
        this.timer = timer;
        this.name = name;
        this.interval = interval;
        this.work = work;
    }

    /** Requests the first run. Earlier requests are ignored. */
    public synchronized void start() {
        open = true;
        request();
    }

    /** Requests a run within the task's interval. Does not block. */
    public void request() {
        requestWithin(interval);
    }

    /** Requests a run that begins after this call and within the delay, or after the run in progress. */
    public synchronized void requestWithin(Duration delay) {
        long at = timer.nanoTime() + delay.toNanos();
        if (open && (!requested || at - due < 0)) {
            requested = true;
            due = at;
            schedule();
        }
    }

    private void schedule() {
        if (open && requested && runner.isEmpty()) {
            cancel.run();
            long current = ++generation;
            cancel = timer.schedule(name, Duration.ofNanos(Math.max(0, due - timer.nanoTime())), () -> run(current));
        }
    }

    private void run(long scheduled) {
        if (!begin(scheduled)) {
            return;
        }
        Optional<Duration> next = Optional.of(interval);
        try {
            next = work.run();
        } catch (RuntimeException e) {
            if (isOpen()) {
                throw e;
            }
        } finally {
            end(next);
        }
    }

    /** A cancellation may come too late to prevent this call. */
    private synchronized boolean begin(long scheduled) {
        if (!open || scheduled != generation) {
            return false;
        }
        requested = false;
        runner = Optional.of(Thread.currentThread());
        return true;
    }

    private synchronized void end(Optional<Duration> next) {
        next.ifPresent(this::requestWithin);
        runner = Optional.empty();
        schedule();
    }

    private synchronized boolean isOpen() {
        return open;
    }

    /** Interrupts a run in progress, and does not wait for it. */
    @Override
    public synchronized void close() {
        open = false;
        cancel.run();
        runner.ifPresent(Thread::interrupt);
    }
}
