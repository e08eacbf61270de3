package org.systole.cib.change;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.cib.Element;

/**
 * A change to what the site knows of one ticket.
 *
 * @param set attributes that get a value
 * @param removed attributes that go
 * @param forget whether everything known of it goes
 */
public record TicketChange(String ticket, SortedMap<String, String> set, SortedSet<String> removed, boolean forget) {
    public TicketChange {
        set = Collections.unmodifiableSortedMap(new TreeMap<>(set));
        removed = Collections.unmodifiableSortedSet(new TreeSet<>(removed));
    }

    /** The {@code <tickets>} after it; a ticket that was not known is the last one. */
    public Element in(Element tickets) {
        List<Element> others = new ArrayList<>(tickets.children());
        int at = 0;
        while (at < others.size() && !others.get(at).id().equals(ticket)) {
            at++;
        }
        boolean known = at < others.size();
        if (forget) {
            if (known) {
                others.remove(at);
            }
            return tickets.withChildren(others);
        }
        Element state = known ? others.get(at) : Element.of("ticket_state", "id", ticket);
        for (String name : removed) {
            state = state.without(name);
        }
        for (String name : set.keySet()) {
            state = state.with(name, set.get(name));
        }
        if (known) {
            others.set(at, state);
        } else {
            others.add(state);
        }
        return tickets.withChildren(others);
    }

    /** As it travels and is logged. */
    public Element element() {
        List<Element> parts = new ArrayList<>();
        set.forEach((name, value) -> parts.add(Element.of("set", "name", name, "value", value)));
        removed.forEach(name -> parts.add(Element.of("remove", "name", name)));
        return Element.of("ticket", "id", ticket, "forget", String.valueOf(forget))
                .withChildren(parts);
    }

    /** What {@link #element} made. */
    public static TicketChange of(Element element) {
        TreeMap<String, String> set = new TreeMap<>();
        element.children("set").forEach(s -> set.put(s.attribute("name", ""), s.attribute("value", "")));
        TreeSet<String> removed = new TreeSet<>();
        element.children("remove").forEach(r -> removed.add(r.attribute("name", "")));
        return new TicketChange(element.id(), set, removed, Boolean.parseBoolean(element.attribute("forget", "false")));
    }

    /** What became of the ticket, in words. */
    public String sentence() {
        if (forget) {
            return "the state of ticket " + ticket + " is deleted";
        }
        List<String> parts = new ArrayList<>();
        set.forEach((name, value) -> parts.add(name + "=" + value));
        removed.forEach(name -> parts.add("no " + name));
        return "ticket " + ticket + " has " + String.join(", ", parts);
    }
}
