package org.systole.core.transport;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** A limit for the wait for an answer, which leaves neither a timer nor a thread behind when the answer comes. */
public final class TimeLimit {
    private TimeLimit() {}

    /** @param late run on another thread if the answer has not come by then; it may come at that very moment */
    public static void of(CompletableFuture<?> answer, Duration limit, Runnable late) {
        of(answer, limit, late, new CompletableFuture<>().defaultExecutor());
    }

    static void of(CompletableFuture<?> answer, Duration limit, Runnable late, Executor threads) {
        answer.handle((value, failure) -> false)
                .completeOnTimeout(true, limit.toMillis(), TimeUnit.MILLISECONDS)
                .thenAccept(over -> {
                    if (over) {
                        run(late, threads);
                    }
                });
    }

    private static void run(Runnable late, Executor threads) {
        try {
            threads.execute(late);
        } catch (OutOfMemoryError noThread) {
            late.run(); // delaying other timeouts is better than losing this one
        }
    }
}
