package org.systole.core.state.codec;

import static org.systole.core.state.StoredXml.need;
import static org.systole.core.state.StoredXml.number;

import java.util.List;
import java.util.Optional;
import org.systole.cib.Element;
import org.systole.core.model.EventJournal;
import org.systole.core.model.EventJournal.Event;
import org.systole.core.model.EventType;
import org.systole.core.state.StoredXml;

/** Writes the events of a journal that another one lacks. A journal that is not shared stays in its process. */
final class EventCodec {
    private static final String ROOT = "events";

    private EventCodec() {}

    static Optional<Element> write(EventJournal journal, EventJournal base) {
        if (!journal.shared() || (base.shared() && journal.last() == base.last())) {
            return Optional.empty();
        }
        boolean continues = base.shared() && base.last() >= journal.first() - 1 && base.last() < journal.last();
        List<Event> events = continues ? journal.after(base.last()) : journal.events();
        return Optional.of(StoredXml.of(ROOT, "last", journal.last(), "continues", continues)
                .withChildren(events.stream().map(EventCodec::write).toList()));
    }

    /** Takes the parent of what {@link #write} has returned. */
    static EventJournal read(Element parent, EventJournal base) {
        return parent.child(ROOT)
                .map(root -> {
                    List<Event> events =
                            root.children("event").map(EventCodec::event).toList();
                    return need(root, "continues").equals("true")
                            ? base.with(events)
                            : new EventJournal(events, number(root, "last"), true);
                })
                .orElse(base);
    }

    private static Element write(Event event) {
        return StoredXml.of("event", "at", event.at(), "type", event.type().name())
                .with("object", event.object())
                .with("node", event.node())
                .with("message", event.message());
    }

    private static Event event(Element e) {
        return new Event(
                number(e, "at"),
                EventType.valueOf(need(e, "type")),
                e.attribute("object", ""),
                e.attribute("node", ""),
                need(e, "message"));
    }
}
