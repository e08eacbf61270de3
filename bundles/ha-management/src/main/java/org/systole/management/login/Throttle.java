package org.systole.management.login;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** Makes each further wrong password of somebody cost twice as long, and holds no thread meanwhile. */
final class Throttle {
    private static final long FIRST_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long RESET_NANOS = Duration.ofMinutes(15).toNanos();
    private static final int MOST_DOUBLINGS = 5;

    /** How many are remembered; who comes from so many addresses, or under so many names, is not stopped by waiting. */
    private static final int REMEMBERED = 1000;

    private record Wrong(int times, long until) {}

    private final LongSupplier nanos;

    private final Map<String, Wrong> wrong = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Wrong> eldest) {
            return size() > REMEMBERED;
        }
    };

    /** @param nanos a clock for elapsed time */
    Throttle(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** How many seconds this one has to wait before the next try; 0 for none. */
    synchronized long wait(String from) {
        Wrong last = wrong.get(from);
        long left = last == null ? 0 : last.until() - nanos.getAsLong();
        return left <= 0 ? 0 : Duration.ofNanos(left).toSeconds() + 1;
    }

    /** The password was wrong. */
    synchronized void failed(String from) {
        Wrong last = wrong.remove(from);
        int times = last == null || nanos.getAsLong() - last.until() > RESET_NANOS
                ? 0
                : Math.min(last.times() + 1, MOST_DOUBLINGS);
        wrong.put(from, new Wrong(times, nanos.getAsLong() + (FIRST_NANOS << times)));
    }

    /** It was right. */
    synchronized void passed(String from) {
        wrong.remove(from);
    }
}
