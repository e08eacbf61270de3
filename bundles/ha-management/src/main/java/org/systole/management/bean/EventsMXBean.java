package org.systole.management.bean;

import java.util.List;
import org.systole.management.event.Event;

/** What happened. */
@Description("Cluster events, as notifications and as a history that can be queried")
public interface EventsMXBean {
    @Description("Number of the newest event; eventsSince accepts it on every node")
    long getLastEvent();

    @Description("The newest events, oldest first, at most 100")
    List<Event> getRecent();

    @Description("Events with a higher number, oldest first; begins with org.systole.events.missed after a gap")
    List<Event> eventsSince(@Description("number of the last known event, or 0") long id);
}
