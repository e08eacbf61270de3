package org.systole.core.executor;

import java.time.Duration;
import java.util.List;
import org.systole.api.process.Ticker;
import org.systole.core.host.Processors;

/**
 * How many calls may be under way at once. As a rule two for each processor: more of them take just as long, and time
 * from heartbeats and services. A call that goes on for long most likely waits for something, so it counts for a
 * moment only; and while processors have nothing to do there is room for more, up to a limit. Not thread-safe.
 */
final class Room {
    /** Calls that change something, at once in any case. */
    static final int CHANGES = 16;

    /** Calls that only look have a limit of their own, so that hanging ones never keep a stop waiting. */
    private static final int LOOKS_EACH = 16;

    private static final int LOOKS = 64;

    private static final int EACH = 2;

    /** How long a call counts as one that computes. */
    private static final Duration BRIEF = Duration.ofSeconds(2);

    /** What was begun shows in the kernel's figures a little later. */
    static final Duration LOOK_AGAIN = Duration.ofMillis(20);

    private final Processors processors;
    private final Ticker ticker;
    private final int count;
    private int changes = CHANGES;
    private int usual;
    private int spare;
    private long lookedNanos;
    private boolean looked;

    Room(Processors processors, Ticker ticker) {
        this.processors = processors;
        this.ticker = ticker;
        this.count = processors.count();
        this.usual = EACH * count;
    }

    /** @param limit how many calls that change something may be under way, whatever they do; 0 for the usual rule */
    void limitChanges(int limit) {
        changes = limit == 0 ? CHANGES : limit;
        usual = Math.max(EACH * count, limit);
    }

    /** Whether that many are under way already that only an end makes room. */
    boolean isFull(boolean look, List<Call> running) {
        long same = running.stream().filter(r -> r.looksOnly() == look).count();
        return same >= (look ? Math.min(LOOKS, LOOKS_EACH * count) : changes);
    }

    /** Whether one more may begin now. Looks give way to changes, but one of them always finds room. */
    boolean hasOne(boolean look, List<Call> running) {
        if (isFull(look, running)) {
            return false;
        }
        long now = ticker.nanos();
        boolean none = true;
        int computing = 0;
        for (Call call : running) {
            boolean brief = now - call.begunNanos < BRIEF.toNanos();
            none &= !brief || !call.looksOnly();
            computing += brief && (look || !call.looksOnly()) ? 1 : 0;
        }
        return computing < usual || look && none || takeSpare(now);
    }

    private boolean takeSpare(long now) {
        if (!looked || now - lookedNanos >= LOOK_AGAIN.toNanos()) {
            looked = true;
            lookedNanos = now;
            spare = usual - processors.wanted();
        }
        return spare-- > 0;
    }
}
