package org.systole.cib.view;

import java.util.Optional;
import org.systole.cib.Element;
import org.systole.support.Booleans;

/**
 * The time for which booth has granted a ticket, as its {@code <ticket_state>} shows it.
 *
 * @param granted when the ticket was granted, in seconds of cluster time
 * @param end when the lease ends, in seconds of cluster time
 */
public record TicketLease(String ticket, long granted, long end) {
    /** The end of the lease by the clock of the node that runs booth. */
    public static final String EXPIRES = "expires";

    /** By how many seconds cluster time was ahead of that clock. Absent if they agreed. */
    public static final String CLOCK_OFFSET = "clock-offset";

    /** Empty unless the ticket is granted and has an expiry time. */
    public static Optional<TicketLease> of(Element state) {
        long granted = seconds(state, "last-granted").orElse(Long.MAX_VALUE);
        long offset = seconds(state, CLOCK_OFFSET).orElse(0L);
        return seconds(state, EXPIRES)
                .filter(expires -> Booleans.isTrue(state.attribute("granted", "false")))
                .map(expires -> new TicketLease(state.id(), granted, expires + offset));
    }

    /** An attribute of a ticket as a number of seconds; empty if it is absent or no number. */
    public static Optional<Long> seconds(Element state, String name) {
        return state.attribute(name)
                .filter(text -> text.matches("-?[0-9]{1,15}"))
                .map(Long::valueOf);
    }

    /** A manual ticket never expires; booth gives it an expiry time before its grant. */
    public boolean isManual() {
        return end <= granted;
    }

    public boolean hasExpired(long now) {
        return !isManual() && end < now;
    }
}
