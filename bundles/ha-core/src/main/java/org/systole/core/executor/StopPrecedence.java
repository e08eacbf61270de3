package org.systole.core.executor;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Keeps the validations of scripts apart from the stops of all resources.
 *
 * <p>A validation's private view of the file system keeps every disk in use, also after a stop has unmounted it. So a
 * stop interrupts the running validations, and they are repeated when no stop runs.
 */
final class StopPrecedence {
    /** A validation that takes longer to end is blocked in the kernel. */
    private static final Duration EXIT_LIMIT = Duration.ofSeconds(2);

    private final Set<Thread> validating = new HashSet<>();
    private final Set<Thread> displaced = new HashSet<>();
    private int stops;

    <T> T stop(Callable<T> stop) throws Exception {
        try {
            beginStop();
            return stop.call();
        } finally {
            endStop();
        }
    }

    /** The caller must mark the validation as abandoned before it interrupts this thread. */
    <T> T validate(Callable<T> validation, BooleanSupplier abandoned) throws Exception {
        while (true) {
            beginValidation();
            try {
                return validation.call();
            } catch (InterruptedException e) {
                if (!isDisplaced()) {
                    throw e;
                }
            } finally {
                endValidation();
            }
            if (abandoned.getAsBoolean()) {
                throw new InterruptedException();
            }
        }
    }

    private synchronized void beginStop() throws InterruptedException {
        stops++;
        for (Thread thread : validating) {
            if (displaced.add(thread)) {
                thread.interrupt();
            }
        }
        long end = System.nanoTime() + EXIT_LIMIT.toNanos();
        while (!validating.isEmpty() && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
    }

    private synchronized void endStop() {
        stops--;
        notifyAll();
    }

    private synchronized void beginValidation() throws InterruptedException {
        while (stops > 0) {
            wait();
        }
        validating.add(Thread.currentThread());
    }

    private synchronized boolean isDisplaced() {
        return displaced.contains(Thread.currentThread());
    }

    private synchronized void endValidation() {
        validating.remove(Thread.currentThread());
        if (displaced.remove(Thread.currentThread())) {
            Thread.interrupted(); // the validation may have ended before it noticed
        }
        notifyAll();
    }
}
