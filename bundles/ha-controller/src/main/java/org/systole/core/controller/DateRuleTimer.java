package org.systole.core.controller;

import org.systole.core.state.Entry;

/**
 * Nodes evaluate date rules at the time of the log, which only entries advance. When a rule begins or ceases to hold,
 * the coordinator commits the current time, so that all nodes switch at the same entry.
 */
final class DateRuleTimer {
    private final Knowledge known;
    private boolean proposed;

    DateRuleTimer(Knowledge known) {
        this.known = known;
    }

    /** Leadership has changed, so the answer to an earlier proposal may never come. */
    void forget() {
        proposed = false;
    }

    /** Returns whether the state shows the rules as they are now, and proposes the current time if it does not. */
    boolean synchronize() {
        long now = known.at();
        boolean behind = known.state.dateRulesDifferAt(now);
        if (behind && !proposed) {
            proposed = true;
            known.submit(new Entry.Barrier(known.leadership.term(), known.self(), now), answer -> proposed = false);
        }
        return !behind;
    }
}
