package org.systole.core.model;

import java.util.ArrayList;
import java.util.List;

/**
 * The newest events that follow from the committed entries, numbered without gaps. Only displays read them. See
 * decision 0062.
 *
 * @param last the number of the last of {@code events}; without any, the number before the first one to come
 * @param shared whether every node has the same events under the same numbers
 */
public record EventJournal(List<Event> events, long last, boolean shared) {
    public static final EventJournal NONE = new EventJournal(List.of(), 0, false);
    public static final int MAX_EVENTS = 1000;

    /** More than any cluster has on average, so a cluster that begins later begins above its predecessor's numbers. */
    private static final long NUMBERS_PER_SECOND = 100;

    public EventJournal {
        events = List.copyOf(events);
    }

    /**
     * One event.
     *
     * @param at milliseconds since the epoch
     * @param object the node or resource; empty for the cluster
     * @param node where it happened to a resource; otherwise empty
     */
    public record Event(long at, EventType type, String object, String node, String message) {}

    /** An empty journal that begins at this time, in milliseconds since the epoch. */
    public static EventJournal beginningAt(long millis, boolean shared) {
        return new EventJournal(List.of(), millis / 1000 * NUMBERS_PER_SECOND, shared);
    }

    /** The number of the oldest event that is kept. */
    public long first() {
        return last - events.size() + 1;
    }

    /** The events with a higher number, as far as they are kept. */
    public List<Event> after(long number) {
        return events.subList((int) (Math.clamp(number, first() - 1, last) - first() + 1), events.size());
    }

    public EventJournal with(List<Event> added) {
        if (added.isEmpty()) {
            return this;
        }
        List<Event> all = new ArrayList<>(events);
        all.addAll(added);
        return new EventJournal(
                all.subList(Math.max(0, all.size() - MAX_EVENTS), all.size()), last + added.size(), shared);
    }
}
