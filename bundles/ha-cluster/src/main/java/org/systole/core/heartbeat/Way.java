package org.systole.core.heartbeat;

/** One network between this node and another: what is heard there, and whether the other's kernel answers. */
final class Way {
    /** Who is heard by fewer than this is heard no more, however regular it was, in milliseconds. */
    private static final long SHORTEST_LOSS = 1000;
    /** A network that was lost counts again after this time without a fault. */
    private static final long STEADY = 3000;
    /** How long an answer of the kernel shows that it would answer. */
    private static final long ANSWER_COUNTS = 60_000;

    /** After so long a silence two heartbeats are missing. */
    private static final long CALM = 250;

    private static final long LOOK_IN_DOUBT = 200;
    private static final long LOOK_ROUTINE = 10_000;

    private long deadtime;
    private final Rhythm rhythm;
    private String address = "";
    private long heardMe = -1;
    private long fineSince = -1;
    private boolean lost;
    private boolean looking;
    private long looked = -1;
    private long answered = -1;
    private long unanswered = -1;

    Way(long deadtime) {
        this.deadtime = deadtime;
        this.rhythm = new Rhythm(deadtime);
    }

    void deadtime(long millis) {
        deadtime = millis;
        rhythm.outage(millis);
    }

    /** @param age how long ago, in milliseconds, the other heard this node here; a large number if it does not */
    void heard(String from, int age, long now) {
        rhythm.heard(now);
        address = from;
        if (age < Beat.LONG_AGO) {
            heardMe = now - age;
        }
    }

    /** The other was away altogether: what was lost before means nothing. */
    void beginAnew() {
        lost = false;
        fineSince = -1;
        heardMe = -1;
    }

    String address() {
        return address;
    }

    long silence(long now) {
        return rhythm.silence(now);
    }

    boolean isLost() {
        return lost;
    }

    /** @param there whether the other is heard somewhere, so that silence here is the network's fault */
    void judge(boolean there, long now) {
        long limit = Math.min(deadtime / 2, Math.max(SHORTEST_LOSS, 2 * rhythm.longestPause()));
        boolean fine = rhythm.silence(now) <= limit && heardMe >= 0 && now - heardMe <= limit;
        if (!fine) {
            lost |= there;
            fineSince = -1;
        } else if (fineSince < 0) {
            fineSince = now;
        } else if (now - fineSince >= STEADY) {
            lost = false;
        }
    }

    /** Whether nothing is amiss here, in either direction, and it is known how regular the other is. */
    boolean isCalm(long now) {
        return !lost && fineSince >= 0 && rhythm.isKnown() && rhythm.silence(now) <= CALM;
    }

    /** Whether silence here would say something about the other: it was heard regularly, and its kernel answers. */
    boolean isTelling() {
        return !lost && rhythm.isKnown() && answered >= 0 && rhythm.last() - answered <= ANSWER_COUNTS;
    }

    /** Whether neither the node nor its kernel gave a sign for longer than pauses last here. */
    boolean isDead(long shortest, long now) {
        long sign = Math.max(rhythm.last(), answered);
        long limit = Math.min(deadtime, Math.max(shortest, 2 * rhythm.longestPause()));
        return now - sign > limit && unanswered > sign;
    }

    String evidence(long now) {
        return address + " silent for " + rhythm.silence(now) + " ms (longest usual pause: " + rhythm.longestPause()
                + " ms)";
    }

    /** Whether it is time to see if the kernel answers; then the look counts as begun. */
    boolean beginsLook(long now) {
        long pause = rhythm.silence(now) > LOOK_IN_DOUBT ? LOOK_IN_DOUBT / 2 : LOOK_ROUTINE;
        if (address.isEmpty() || looking || looked >= 0 && now - looked < pause) {
            return false;
        }
        looking = true;
        looked = now;
        return true;
    }

    /** The look that was begun has ended. */
    void looked(boolean answer) {
        looking = false;
        if (answer) {
            answered = looked;
        } else {
            unanswered = looked;
        }
    }
}
