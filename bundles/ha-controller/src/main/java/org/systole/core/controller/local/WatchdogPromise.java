package org.systole.core.controller.local;

import java.util.SortedSet;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.state.Capabilities;

/**
 * Whether others may count on this node's watchdog. The option cannot tell that, as it may be set while this node is
 * cut off. So a node says among what it offers that it feeds on alone, and does so only while the log has that word.
 */
final class WatchdogPromise {
    private final Knowledge known;
    private long given;
    private long takenBack;
    private boolean everOffered;

    WatchdogPromise(Knowledge known) {
        this.known = known;
    }

    /** Has what this node offers follow the option. @return whether that changed it */
    boolean word(SortedSet<String> offered) {
        return hasWatchdog(offered) && !known.layout().reliesOnWatchdogOf(known.self())
                ? offered.add(Capabilities.FEEDS_ALONE)
                : offered.remove(Capabilities.FEEDS_ALONE);
    }

    /**
     * These words go to the log. A promise holds from then on, whatever becomes of the entry; it is taken back only by
     * a clean member, for whose end nobody waits yet.
     */
    Knowledge.TicketHolder offering(SortedSet<String> offered, Knowledge.TicketHolder then) {
        everOffered |= hasWatchdog(offered);
        if (promises(offered)) {
            given++;
            return then;
        }
        long before = given;
        return submission -> {
            if (submission.how() == Event.Submission.How.ACCEPTED
                    && submission.text().isEmpty()) {
                takenBack = Math.max(takenBack, before);
            }
            then.settled(submission);
        };
    }

    /** Whether these words have to be said although the state has them: a promise may be on its way behind them. */
    boolean isTakenBackBy(SortedSet<String> offered) {
        return given > takenBack && !promises(offered);
    }

    /** Whether this node must not feed its watchdog without a majority. */
    boolean binds() {
        return known.layout().reliesOnWatchdogOf(known.self())
                || given > takenBack
                || promises(known.me().agents());
    }

    /** Whether the log may say that this node has a watchdog, which SBD also relies on. */
    boolean mayBePublished() {
        return everOffered || hasWatchdog(known.me().agents());
    }

    private static boolean promises(SortedSet<String> words) {
        return hasWatchdog(words) && !words.contains(Capabilities.FEEDS_ALONE);
    }

    private static boolean hasWatchdog(SortedSet<String> words) {
        return !words.subSet(Capabilities.WATCHDOG, Capabilities.WATCHDOG + Character.MAX_VALUE)
                .isEmpty();
    }
}
