package org.systole.management.event;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import org.systole.core.console.ClusterView;
import org.systole.core.model.EventJournal;
import org.systole.core.model.EventType;

/**
 * The events of the cluster's journal and those of this node, in one sequence. An event of the journal has a multiple
 * of {@link #STEP} as its number, and this node's events take the numbers in between. So the last number that a client
 * has seen tells every node where to continue. See decision 0062. Thread-safe.
 */
public final class EventLog {
    static final long STEP = 10_000;

    /** With the journal and a report of missed events, that makes the longest list that Jolokia returns. */
    static final int MAX_LOCAL_EVENTS = 999;

    private final Deque<Event> local = new ArrayDeque<>();
    private final Runnable beforeRead;
    private ClusterView view;
    private long last;
    private long lastDroppedLocal;

    /** Begins with the events of this view's journal. */
    public EventLog(ClusterView first) {
        this(first, () -> {});
    }

    /** @param beforeRead has the current view passed to {@link #advance} */
    EventLog(ClusterView first, Runnable beforeRead) {
        this.beforeRead = beforeRead;
        this.view = first;
        this.last = shared().last() * STEP;
    }

    /** Takes the next view, and returns the events since the previous one. */
    public synchronized List<Event> advance(ClusterView next) {
        ClusterView before = view;
        List<Event> news = follow(next);
        news.addAll(addFindings(before));
        return news;
    }

    /** The same without the journal's events, which are old while a starting node applies its log. */
    public synchronized List<Event> catchUp(ClusterView next) {
        ClusterView before = view;
        follow(next);
        return addFindings(before);
    }

    private List<Event> addFindings(ClusterView before) {
        List<Event> news = new ArrayList<>();
        LocalEvents.between(before, view).forEach(event -> news.add(addLocal(event)));
        return news;
    }

    private List<Event> follow(ClusterView next) {
        ClusterView before = view;
        view = next;
        List<Event> news = new ArrayList<>();
        EventJournal journal = next.events();
        if (!journal.shared()) {
            journal.after(before.events().last()).forEach(event -> news.add(addLocal(event)));
        } else if (journal.last() != last / STEP) {
            long previous = last;
            last = journal.last() * STEP;
            local.removeIf(event -> event.id() > last); // this node's log was replaced
            news.addAll(before.events().shared() ? after(previous) : ofJournal(0));
        }
        return news;
    }

    private EventJournal shared() {
        return view.events().shared() ? view.events() : EventJournal.NONE;
    }

    /** Once the numbers before the journal's next event are used up, further events repeat the last of them. */
    private Event addLocal(EventJournal.Event found) {
        if (!view.events().shared() || (last + 1) % STEP != 0) {
            last++;
        }
        local.addLast(numbered(last, found));
        if (local.size() > MAX_LOCAL_EVENTS) {
            lastDroppedLocal = local.removeFirst().id();
        }
        return local.getLast();
    }

    private static Event numbered(long id, EventJournal.Event event) {
        return new Event(id, event.at(), event.type().key(), event.object(), event.message());
    }

    private List<Event> ofJournal(long id) {
        List<EventJournal.Event> events = shared().after(id / STEP);
        long first = shared().last() - events.size() + 1;
        List<Event> numbered = new ArrayList<>();
        events.forEach(event -> numbered.add(numbered((first + numbered.size()) * STEP, event)));
        return numbered;
    }

    /** Number of the newest event. */
    public long last() {
        beforeRead.run();
        synchronized (this) {
            return last;
        }
    }

    /**
     * Events with a higher number, oldest first; for 0, all that are kept. If some are not kept, or the number is of
     * another cluster, the first one is {@link EventType#EVENTS_MISSED}. A number slightly above the last one is from a
     * node that is ahead of this one.
     */
    public List<Event> since(long id) {
        beforeRead.run();
        return after(id);
    }

    private synchronized List<Event> after(long id) {
        boolean unknown = view.events().shared() ? id > last + EventJournal.MAX_EVENTS * STEP : id > last;
        long from = unknown ? 0 : id;
        List<Event> events = ofJournal(from);
        local.stream().filter(event -> event.id() > from).forEach(events::add);
        events.sort(Comparator.comparingLong(Event::id));
        if (unknown || (id > 0 && id < Math.max((shared().first() - 1) * STEP, lastDroppedLocal))) {
            events.addFirst(new Event(
                    events.isEmpty() ? last : events.getFirst().id() - 1,
                    view.taken(),
                    EventType.EVENTS_MISSED.key(),
                    "",
                    "Events after number " + id + " may be missing: they are too old, or the number is not from this"
                            + " cluster. Read the current state."));
        }
        return events;
    }
}
