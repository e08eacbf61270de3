package org.systole.core.node.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A timer that a test advances. Tasks run on the test's thread. */
public final class SteppedTimer implements NodeTimer {
    private final List<Limit> limits = new ArrayList<>();
    private long now;

    private record Limit(long at, CompletableFuture<?> answer, Runnable late) {}

    @Override
    public long nanoTime() {
        return now;
    }

    @Override
    public void limit(CompletableFuture<?> answer, Duration limit, Runnable late) {
        limits.add(new Limit(now + limit.toNanos(), answer, late));
    }

    public void advance(Duration time) {
        long end = now + time.toNanos();
        for (Optional<Limit> due = next(end); due.isPresent(); due = next(end)) {
            limits.remove(due.get());
            now = due.get().at();
            due.get().late().run();
        }
        now = end;
    }

    private Optional<Limit> next(long end) {
        return limits.stream()
                .filter(limit -> !limit.answer().isDone() && limit.at() <= end)
                .min(Comparator.comparingLong(Limit::at));
    }

    /** How many wake-ups are scheduled. */
    public long pending() {
        return limits.stream().filter(limit -> !limit.answer().isDone()).count();
    }
}
