package org.systole.core.transport;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * A limit for the wait for an answer. Nearly all answers come in time, so the limits share one alarm, which is set for
 * the earliest. Adding a later limit, or removing any, wakes no thread.
 */
public final class TimeLimit {
    private static final long ORIGIN = System.nanoTime();
    private static final long NO_ALARM = Long.MAX_VALUE;
    private static final long LONGEST_NANOS = Long.MAX_VALUE / 2;

    /** Guards the other fields too. */
    private static final NavigableSet<Limit> WAITING =
            new TreeSet<>(Comparator.comparingLong(Limit::due).thenComparingLong(Limit::number));

    private static long alarm = NO_ALARM;
    private static long limits;

    private record Limit(long due, long number, CompletableFuture<Void> over) {}

    private TimeLimit() {}

    /** @param late run on another thread if the answer has not come by then; it may come at that very moment */
    public static void of(CompletableFuture<?> answer, Duration limit, Runnable late) {
        of(answer, limit, late, new CompletableFuture<>().defaultExecutor());
    }

    static void of(CompletableFuture<?> answer, Duration limit, Runnable late, Executor threads) {
        if (answer.isDone()) {
            return;
        }
        CompletableFuture<Void> over = new CompletableFuture<>();
        var _ = over.thenRun(() -> run(late, threads));
        Limit added = add(now() + Math.min(LONGEST_NANOS, TimeUnit.NANOSECONDS.convert(limit)), over);
        var _ = answer.handle((value, failure) -> remove(added));
    }

    private static long now() {
        return System.nanoTime() - ORIGIN;
    }

    private static Limit add(long due, CompletableFuture<Void> over) {
        synchronized (WAITING) {
            Limit limit = new Limit(due, limits++, over);
            WAITING.add(limit);
            setAlarm();
            return limit;
        }
    }

    private static boolean remove(Limit limit) {
        synchronized (WAITING) {
            return WAITING.remove(limit);
        }
    }

    private static void setAlarm() {
        if (!WAITING.isEmpty() && WAITING.first().due() < alarm) {
            long due = WAITING.first().due();
            CompletableFuture.delayedExecutor(due - now(), TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(() -> expire(due));
            alarm = due;
        }
    }

    private static void expire(long alarmed) {
        List<Limit> expired = new ArrayList<>();
        synchronized (WAITING) {
            while (!WAITING.isEmpty() && WAITING.first().due() <= now()) {
                expired.add(WAITING.removeFirst());
            }
            alarm = alarm == alarmed ? NO_ALARM : alarm;
            setAlarm();
        }
        expired.forEach(limit -> limit.over().complete(null));
    }

    private static void run(Runnable late, Executor threads) {
        try {
            threads.execute(late);
        } catch (OutOfMemoryError noThread) {
            late.run(); // delaying other timeouts is better than losing this one
        }
    }
}
