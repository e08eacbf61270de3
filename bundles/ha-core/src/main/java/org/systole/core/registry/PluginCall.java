package org.systole.core.registry;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.systole.core.registry.CallResult.End;

/**
 * One call into a plug-in. It runs with the plug-in's class loader as the context class loader, and nothing that it
 * throws reaches the caller. Use one of {@link #await}, {@link #runWithin} and {@link #run}, once. Thread-safe.
 */
public final class PluginCall<T> {
    static final Duration STUCK_AFTER = Duration.ofSeconds(10);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final PluginGuard guard;
    private final CallTarget target;
    private final Class<?> provider;
    private final CallCounter counter;
    private final Callable<T> work;
    private final CompletableFuture<CallResult<T>> result = new CompletableFuture<>();

    // Written under the lock of this object, which an interrupt can hold for as long as a disk does not respond.
    private volatile Thread thread;
    private volatile boolean abandoned;
    private volatile long abandonedNanos;
    private boolean finished;

    private volatile long startedNanos;
    private volatile Duration inlineLimit = Duration.ZERO;

    PluginCall(PluginGuard guard, CallTarget target, Class<?> provider, CallCounter counter, Callable<T> work) {
        this.guard = guard;
        this.target = target;
        this.provider = provider;
        this.counter = counter;
        this.work = work;
    }

    /** Makes the call on another thread, and waits for it until the limit. */
    public CallResult<T> await(Duration limit) throws InterruptedException {
        return await(limit, () -> true);
    }

    /** The same, but cancels the call as soon as it is no longer wanted. */
    public CallResult<T> await(Duration limit, BooleanSupplier wanted) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        if (!guard.execute(() -> result.complete(run()))) {
            return CallResult.without(End.NOT_STARTED, "this node cannot start another thread");
        }
        try {
            for (long left = limit.toNanos(); left > 0; left = deadline - System.nanoTime()) {
                try {
                    return result.get(Math.min(left, POLL_NANOS), TimeUnit.NANOSECONDS);
                } catch (TimeoutException e) {
                    if (!wanted.getAsBoolean()) {
                        cancel();
                    }
                }
            }
        } catch (InterruptedException e) {
            cancel();
            throw e;
        } catch (ExecutionException e) {
            throw new IllegalStateException("the result of a call is never an exception", e);
        }
        timeOut(limit);
        return result.getNow(timedOut(limit));
    }

    /** Makes a call that is too frequent for a thread of its own. The guard interrupts it soon after the limit. */
    public CallResult<T> runWithin(Duration limit) {
        inlineLimit = limit;
        CallResult<T> own = run();
        return abandoned ? timedOut(limit) : own;
    }

    /**
     * Makes the call on this thread, for a caller that keeps the deadline with {@link #timeOut}. Returns what the
     * plug-in did, even if the call was abandoned, and clears the interrupt flag.
     */
    public CallResult<T> run() {
        Optional<CallResult<T>> refusal = guard.refusal(this);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (!enter()) {
            return CallResult.without(End.NOT_STARTED, "the call was cancelled before it started");
        }
        CallResult<T> own = invoke();
        leave();
        counter.returned(System.nanoTime() - startedNanos);
        boolean bug =
                own.failure().filter(e -> !(e instanceof InterruptedException)).isPresent();
        if (bug) {
            counter.failed(own.reason());
        }
        guard.ended(this, own, bug);
        return own;
    }

    private CallResult<T> invoke() {
        Thread current = Thread.currentThread();
        ClassLoader before = current.getContextClassLoader();
        try {
            counter.started();
            guard.starting(this);
            // Another node may have crashed in the same call meanwhile.
            Optional<CallResult<T>> suspended = guard.suspension(this);
            if (suspended.isPresent()) {
                return suspended.get();
            }
            current.setContextClassLoader(provider.getClassLoader());
            return CallResult.returned(Objects.requireNonNull(work.call(), "the plug-in returned null"));
        } catch (Throwable failure) {
            return CallResult.threw(failure);
        } finally {
            current.setContextClassLoader(before);
        }
    }

    private synchronized boolean enter() {
        startedNanos = System.nanoTime();
        thread = abandoned ? null : Thread.currentThread();
        return !abandoned;
    }

    /** The thread is not interrupted for this call afterwards. */
    private synchronized void leave() {
        thread = null;
        finished = true;
        Thread.interrupted();
    }

    /** Interrupts the call, and counts it as timed out. */
    public void timeOut(Duration limit) {
        CallResult<T> timedOut = timedOut(limit);
        if (abandon(timedOut)) {
            counter.timedOut(timedOut.reason());
            guard.timedOut(this, timedOut.reason());
        }
    }

    /** Interrupts the call, or prevents its start. */
    public void cancel() {
        abandon(CallResult.without(End.CANCELLED, "cancelled: no longer needed"));
    }

    private CallResult<T> timedOut(Duration limit) {
        return CallResult.without(End.TIMED_OUT, "no response within " + limit.toMillis() + " ms");
    }

    private synchronized boolean abandon(CallResult<T> outcome) {
        if (abandoned || finished) {
            return false;
        }
        abandonedNanos = System.nanoTime();
        abandoned = true;
        result.complete(outcome);
        if (thread != null) {
            guard.abandoned(this);
            thread.interrupt();
        }
        return true;
    }

    /** Enforces the deadline of {@link #runWithin}, on another thread because an interrupt can block. */
    void interruptIfOverdue(long now) {
        Duration limit = inlineLimit;
        if (!limit.isZero() && now - startedNanos > limit.toNanos()) {
            inlineLimit = guard.execute(() -> timeOut(limit)) ? Duration.ZERO : limit;
        }
    }

    public CallTarget target() {
        return target;
    }

    boolean isAbandoned() {
        return abandoned;
    }

    /** Whether it has ignored its interrupt for some time, as of {@link System#nanoTime}. */
    public boolean isStuck(long now) {
        return abandoned && now - abandonedNanos > STUCK_AFTER.toNanos();
    }

    /** Whether the call runs on that thread. */
    public boolean runsOn(Thread other) {
        return other.equals(thread);
    }

    /** Whether a call into the same plug-in has started that thread. */
    public boolean sharesPluginWith(Thread other) {
        return Objects.equals(other.getContextClassLoader(), provider.getClassLoader());
    }

    /** Whether the plug-in is not one of Systole's own. */
    public boolean isSitePlugin() {
        return PluginGuard.isSitePlugin(provider);
    }

    long abandonedNanos() {
        return abandonedNanos;
    }
}
