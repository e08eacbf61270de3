package org.systole.management.bean;

import java.util.List;
import org.systole.management.event.Event;

/** What happened. */
@Description("Cluster events, as notifications and as a history that can be queried")
public interface EventsMXBean {
    @Description("Number of the newest event on this node; 0 before the first")
    long getLastEvent();

    @Description("The newest events, oldest first, at most 100")
    List<Event> getRecent();

    @Description("Events with a higher number, oldest first; the newest 1000 are kept")
    List<Event> eventsSince(@Description("number of the last known event") long id);
}
