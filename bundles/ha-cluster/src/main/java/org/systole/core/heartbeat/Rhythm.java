package org.systole.core.heartbeat;

/**
 * How regularly somebody is heard on one network. The longest pause of the last two minutes tells how long a pause
 * means nothing.
 */
final class Rhythm {
    private static final int SPANS = 12;
    private static final long SPAN_MILLIS = 10_000;
    private static final long LEARNING_MILLIS = 5000;

    private final long[] longest = new long[SPANS];
    private long outage;
    private long span;
    private long begun = -1;
    private long last = -1;

    /** @param outage a pause longer than this, in milliseconds, was an outage; nothing is learned of it */
    Rhythm(long outage) {
        this.outage = outage;
    }

    void outage(long millis) {
        outage = millis;
    }

    void heard(long now) {
        long pause = silence(now);
        if (pause > outage) {
            begun = now;
        }
        turn(now);
        int place = (int) (span % SPANS);
        longest[place] = Math.max(longest[place], pause > outage ? 0 : pause);
        last = now;
    }

    private void turn(long now) {
        long next = now / SPAN_MILLIS;
        for (long old = Math.max(span + 1, next - SPANS + 1); old <= next; old++) {
            longest[(int) (old % SPANS)] = 0;
        }
        span = Math.max(span, next);
    }

    /** Milliseconds since it was heard; more than any limit if it never was. */
    long silence(long now) {
        return last < 0 ? Long.MAX_VALUE : now - last;
    }

    /** When it was heard last; negative if it never was. */
    long last() {
        return last;
    }

    /** Whether it was heard for long enough to say how regular it is. */
    boolean isKnown() {
        return begun >= 0 && last - begun >= LEARNING_MILLIS;
    }

    /** The longest pause that was seen lately, in milliseconds. */
    long longestPause() {
        long most = 0;
        for (long pause : longest) {
            most = Math.max(most, pause);
        }
        return most;
    }
}
