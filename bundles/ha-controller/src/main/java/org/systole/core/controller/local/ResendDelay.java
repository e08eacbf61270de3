package org.systole.core.controller.local;

import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.state.NodeRecord;

/**
 * Keeps a node from repeating a report that the leader has accepted, but that its own state does not show yet. Each
 * repetition is another entry to apply, so a lagging node would fall further behind.
 */
final class ResendDelay {
    private static final long VOTER_MILLIS = 1000;
    private static final long WORKER_MILLIS = 15_000;

    private final Knowledge known;
    private Object accepted;
    private NodeRecord sentIn;
    private long untilMillis;

    ResendDelay(Knowledge known) {
        this.known = known;
    }

    /** Wraps the handler of a report that is being submitted. The report must be immutable. */
    Knowledge.TicketHolder sending(Object report, Knowledge.TicketHolder handler) {
        NodeRecord before = known.me();
        return answer -> {
            accepted = answer.how() == Event.Submission.How.ACCEPTED ? report : null;
            sentIn = before;
            untilMillis = known.nowMillis + (known.isWorker() ? WORKER_MILLIS : VOTER_MILLIS);
            handler.settled(answer);
        };
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged record is the same object
    boolean delays(Object report) {
        return known.nowMillis < untilMillis && known.me() == sentIn && report.equals(accepted);
    }
}
