package org.systole.core.command.program;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.view.TicketLease;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.support.Booleans;

/** What {@code crm_ticket} shows of tickets. */
final class TicketList {
    static final String GRANTED = "granted";
    static final String STANDBY = "standby";
    static final String LAST_GRANTED = "last-granted";

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy", Locale.ROOT);

    private final Session session;

    TicketList(Session session) {
        this.session = session;
    }

    private Element tickets() {
        return session.cib().childOrEmpty("status").childOrEmpty("tickets");
    }

    static Optional<Element> state(Session session, String ticket) {
        return session.cib()
                .childOrEmpty("status")
                .childOrEmpty("tickets")
                .children("ticket_state")
                .filter(t -> t.id().equals(ticket))
                .findFirst();
    }

    /** The lines of {@code systole status} for booth's manual tickets. No problem, because that mode is a choice. */
    static String notes(Element cib) {
        return cib.childOrEmpty("status")
                .childOrEmpty("tickets")
                .children("ticket_state")
                .flatMap(state -> TicketLease.of(state).filter(TicketLease::isManual).stream())
                .map(lease ->
                        "NOTE   ticket " + lease.ticket() + " does not expire, so this site uses it again after an"
                                + " outage; revoke it here before another site gets it\n")
                .collect(Collectors.joining());
    }

    /** All that the status knows or a constraint names, or the one asked for. */
    private List<Element> known() throws Refusal {
        Map<String, Element> all = new LinkedHashMap<>();
        tickets().children("ticket_state").forEach(t -> all.put(t.id(), t));
        needing()
                .forEach(c -> all.computeIfAbsent(c.attribute("ticket", ""), t -> Element.of("ticket_state", "id", t)));
        Optional<String> asked = session.words().value("ticket");
        if (asked.isEmpty()) {
            return List.copyOf(all.values());
        }
        return List.of(Optional.ofNullable(all.get(asked.get())).orElseThrow(() -> noTicket(asked.get())));
    }

    static Refusal noTicket(String ticket) {
        return new Refusal(
                ExitCode.NO_SUCH_OBJECT, "there is no ticket '" + ticket + "'; to list them, run: systole ticket list");
    }

    private List<Element> needing() {
        return session.cib()
                .childOrEmpty("configuration")
                .childOrEmpty("constraints")
                .children("rsc_ticket")
                .toList();
    }

    /** {@code systole ticket list}. */
    ExitCode list() throws Refusal {
        session.data(
                "tickets",
                known(),
                "name granted standby",
                ticket -> List.of(ticket.id(), isTrue(ticket, GRANTED), isTrue(ticket, STANDBY)));
        if (known().isEmpty()) {
            session.println("No tickets are configured.");
        }
        return print();
    }

    ExitCode print() throws Refusal {
        for (Element ticket : known()) {
            session.println(session.words().has("raw") ? ticket.id() : line(ticket));
        }
        return ExitCode.OK;
    }

    private String line(Element ticket) {
        String state = (isTrue(ticket, GRANTED) ? GRANTED : "revoked")
                + (isTrue(ticket, STANDBY) ? " [standby]" : "          ");
        Map<String, String> shown = new LinkedHashMap<>();
        for (String first : List.of(GRANTED, STANDBY)) {
            ticket.attribute(first).ifPresent(v -> shown.put(first, v));
        }
        ticket.attributes().forEach((name, value) -> {
            if (!name.equals("id")) {
                shown.put(name, name.equals(LAST_GRANTED) ? "'" + time(value) + "'" : value);
            }
        });
        String more = "";
        if (session.words().has("details")) {
            List<String> pairs = new ArrayList<>();
            shown.forEach((name, value) -> pairs.add(name + "=" + value));
            more = pairs.isEmpty() ? "" : " (" + String.join(", ", pairs) + ")";
        } else if (shown.containsKey(LAST_GRANTED)) {
            more = " " + LAST_GRANTED + "=" + shown.get(LAST_GRANTED);
        }
        return ticket.id() + "\t" + state + more;
    }

    static boolean isTrue(Element ticket, String attribute) {
        return Booleans.isTrue(ticket.attribute(attribute, ""));
    }

    private String time(String seconds) {
        return seconds.matches("\\d{1,12}")
                ? TIME.format(Instant.ofEpochSecond(Long.parseLong(seconds))
                        .atZone(session.clock().getZone()))
                : seconds;
    }

    ExitCode xml() throws Refusal {
        Optional<String> asked = session.words().value("ticket");
        Element found = asked.isPresent()
                ? state(session, asked.get()).orElseThrow(() -> noTicket(asked.get()))
                : session.cib()
                        .childOrEmpty("status")
                        .child("tickets")
                        .orElseThrow(() -> new Refusal(ExitCode.NO_SUCH_OBJECT, "no ticket state is recorded"));
        session.print("State XML:\n\n" + Xml.print(found));
        return ExitCode.OK;
    }

    ExitCode constraints() throws Refusal {
        Optional<String> asked = session.words().value("ticket");
        List<Element> found = needing().stream()
                .filter(c -> asked.isEmpty() || asked.get().equals(c.attribute("ticket", "")))
                .toList();
        if (found.isEmpty()) {
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT,
                    "no constraint depends on " + asked.map(t -> "ticket " + t).orElse("a ticket"));
        }
        session.println("Constraints XML:\n");
        found.forEach(c -> session.print(Xml.print(c)));
        return ExitCode.OK;
    }
}
