package org.systole.core.transport;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A limit for the wait for an answer, which leaves neither a timer nor a thread behind when the answer comes. */
public final class TimeLimit {
    private TimeLimit() {}

    /** @param late run on another thread if the answer has not come by then; it may come at that very moment */
    public static void of(CompletableFuture<?> answer, Duration limit, Runnable late) {
        answer.handle((value, failure) -> false)
                .completeOnTimeout(true, limit.toMillis(), TimeUnit.MILLISECONDS)
                .thenAccept(over -> {
                    if (over) {
                        CompletableFuture.runAsync(late);
                    }
                });
    }
}
