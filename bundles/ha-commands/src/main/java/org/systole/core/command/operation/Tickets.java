package org.systole.core.command.operation;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.cib.Element;
import org.systole.cib.change.TicketChange;
import org.systole.cib.view.TicketLease;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.request.Verb;
import org.systole.support.Booleans;

/** Lists and changes the tickets of this site. */
public record Tickets(Session session) {
    /** A smaller difference between two clocks may be due to rounding. */
    private static final long MIN_OFFSET_SECONDS = 2;

    public static final String GRANTED = "granted";
    public static final String STANDBY = "standby";
    private static final String LAST_GRANTED = "last-granted";

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy", Locale.ROOT);

    private Element tickets() {
        return session.cib().childOrEmpty("status").childOrEmpty("tickets");
    }

    public Optional<Element> state(String ticket) {
        return tickets()
                .children("ticket_state")
                .filter(t -> t.id().equals(ticket))
                .findFirst();
    }

    /** The lines of {@code systole status} for booth's manual tickets. No problem, because that mode is a choice. */
    public static String notes(Element cib) {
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
    public List<Element> known(Optional<String> asked) throws Refusal {
        Map<String, Element> all = new LinkedHashMap<>();
        tickets().children("ticket_state").forEach(t -> all.put(t.id(), t));
        needing()
                .forEach(c -> all.computeIfAbsent(c.attribute("ticket", ""), t -> Element.of("ticket_state", "id", t)));

        if (asked.isEmpty()) {
            return List.copyOf(all.values());
        }
        return List.of(Optional.ofNullable(all.get(asked.get())).orElseThrow(() -> noTicket(asked.get())));
    }

    public static Refusal noTicket(String ticket) {
        return new Refusal(
                ExitCode.NO_SUCH_OBJECT, "there is no ticket '" + ticket + "'; to list them, run: systole ticket list");
    }

    public List<Element> needing() {
        return session.cib()
                .childOrEmpty("configuration")
                .childOrEmpty("constraints")
                .children("rsc_ticket")
                .toList();
    }

    public String line(Element ticket, boolean details) {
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
        if (details) {
            List<String> pairs = new ArrayList<>();
            shown.forEach((name, value) -> pairs.add(name + "=" + value));
            more = pairs.isEmpty() ? "" : " (" + String.join(", ", pairs) + ")";
        } else if (shown.containsKey(LAST_GRANTED)) {
            more = " " + LAST_GRANTED + "=" + shown.get(LAST_GRANTED);
        }
        return ticket.id() + "\t" + state + more;
    }

    public static boolean isTrue(Element ticket, String attribute) {
        return Booleans.isTrue(ticket.attribute(attribute, ""));
    }

    private String time(String seconds) {
        return seconds.matches("\\d{1,12}")
                ? TIME.format(Instant.ofEpochSecond(Long.parseLong(seconds))
                        .atZone(session.clock().getZone()))
                : seconds;
    }

    /** Deletes all state of the ticket. */
    public ExitCode forget(String ticket) throws Refusal {
        Optional<Element> state = state(ticket);
        if (state.isEmpty()) {
            if (!session.isForced()) {
                throw noTicket(ticket);
            }
            return ExitCode.OK;
        }
        if (isTrue(state.get(), GRANTED)) {
            force("Resources that depend on ticket " + ticket + " will be handled according to their loss-policy");
        }
        ExitCode code = session.submit(new Verb.ChangeTicket(
                new TicketChange(ticket, new TreeMap<>(), new TreeSet<>(), true), session.origin()));
        if (!session.isDryRun()) {
            session.println("Cleaned up " + ticket);
        }
        return code;
    }

    /** Sets and deletes attributes of the ticket. A change of {@link #GRANTED} must be forced. */
    public ExitCode change(String ticket, Map<String, String> values, List<String> deleted) throws Refusal {
        SortedMap<String, String> set = new TreeMap<>(values);
        TreeSet<String> removed = new TreeSet<>(deleted);
        boolean granted = Booleans.isTrue(set.getOrDefault(GRANTED, ""));
        if (granted) {
            force("This cluster cannot verify whether another site holds ticket " + ticket);
        } else if (set.containsKey(GRANTED) || removed.contains(GRANTED)) {
            force("Resources that depend on ticket " + ticket
                    + " will be handled according to their loss-policy; systole ticket standby stops them cleanly");
        }
        Element before = state(ticket).orElse(Element.of("ticket_state", "id", ticket));
        long now = session.clock().instant().getEpochSecond();
        // A grant that lies ahead of cluster time would make a renewed lease look like a manual ticket.
        boolean grantIsAhead = set.containsKey(TicketLease.EXPIRES)
                && TicketLease.seconds(before, LAST_GRANTED).orElse(0L) > now;
        if ((granted && !isTrue(before, GRANTED)) || grantIsAhead) {
            set.put(LAST_GRANTED, String.valueOf(now));
            session.effect().substitute(LAST_GRANTED + "=" + set.get(LAST_GRANTED), LAST_GRANTED);
        }
        if (granted && !set.containsKey(TicketLease.EXPIRES)) {
            removed.add(TicketLease.EXPIRES); // a grant that bypasses booth is not limited by its lease
        }
        // booth has computed the expiry time from this machine's clock.
        long offset = Duration.between(session.machineTime(), session.clock().instant())
                .toSeconds();
        if (set.containsKey(TicketLease.EXPIRES) && Math.abs(offset) >= MIN_OFFSET_SECONDS) {
            set.put(TicketLease.CLOCK_OFFSET, String.valueOf(offset));
        } else if (set.containsKey(TicketLease.EXPIRES) || removed.contains(TicketLease.EXPIRES)) {
            removed.add(TicketLease.CLOCK_OFFSET);
        }
        set.entrySet().removeIf(e -> e.getValue().equals(before.attribute(e.getKey(), null)));
        removed.removeIf(name -> before.attribute(name).isEmpty());
        if (set.isEmpty() && removed.isEmpty()) {
            return ExitCode.OK;
        }
        return session.submit(new Verb.ChangeTicket(new TicketChange(ticket, set, removed, false), session.origin()));
    }

    private void force(String why) throws Refusal {
        if (!session.isForced()) {
            throw new Refusal(ExitCode.NOT_ALLOWED, why + ". Repeat with --force to proceed.");
        }
    }
}
