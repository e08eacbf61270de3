package org.systole.core.command.program;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.cib.Element;
import org.systole.cib.change.TicketChange;
import org.systole.cib.view.TicketLease;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;
import org.systole.core.request.Verb;
import org.systole.support.Booleans;

/** {@code crm_ticket}: the tickets by which one of several sites may run something. */
final class CrmTicket implements Command {
    /** A smaller difference between two clocks may be due to rounding. */
    private static final long MIN_OFFSET_SECONDS = 2;

    @Override
    public Syntax syntax() {
        return new Syntax(
                "crm_ticket",
                "shows and changes the tickets of this site",
                List.of(
                        "[-t TICKET] --info | --details | --raw | --query-xml | --constraints",
                        "-t TICKET --grant | --revoke | --standby | --activate | --cleanup [--force]",
                        "-t TICKET -G NAME [-d VALUE] | -S NAME -v VALUE | -D NAME"),
                List.of(
                        Option.flag('l', "info", "list the tickets and whether they are granted"),
                        Option.flag('L', "details", "list the tickets with all their attributes"),
                        Option.flag('w', "raw", "print their names"),
                        Option.flag('q', "query-xml", "print them as XML"),
                        Option.flag('c', "constraints", "print the constraints that depend on them"),
                        Option.value('t', "ticket", "TICKET", "the ticket"),
                        Option.flag('g', "grant", "grant the ticket to this site; requires --force"),
                        Option.flag('r', "revoke", "revoke the ticket from this site; requires --force"),
                        Option.flag('s', "standby", "stop dependent resources cleanly, and keep the ticket"),
                        Option.flag('a', "activate", "take the ticket out of standby"),
                        Option.flag('C', "cleanup", "delete all state of the ticket"),
                        Option.value('G', "get-attr", "NAME", "print one of its attributes"),
                        Option.value('S', "set-attr", "NAME", "set one of its attributes"),
                        Option.value('D', "delete-attr", "NAME", "remove one of its attributes"),
                        Option.value('v', "attr-value", "VALUE", "the value for --set-attr"),
                        Option.value('d', "default", "VALUE", "what --get-attr prints if the attribute is not set"),
                        Option.flag('f', "force", "proceed even if another site may hold it, or resources stop"),
                        Option.value('n', "set-name", "ID", "ignored; tickets have no sets"),
                        Option.value('i', "nvpair", "ID", "ignored; tickets have no nvpairs"),
                        Common.LONG_TIMEOUT,
                        Common.DRY_RUN,
                        Common.QUIET,
                        Common.XML_FILE,
                        Common.VERBOSE),
                List.of("crm_ticket -l", "crm_ticket -t siteA -g -f", "crm_ticket -t siteA --standby"));
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        if (words.has("info") || words.has("details") || words.has("raw")) {
            return new TicketList(session).print();
        }
        if (words.has("query-xml")) {
            return new TicketList(session).xml();
        }
        if (words.has("constraints")) {
            return new TicketList(session).constraints();
        }
        boolean change = List.of("grant", "revoke", "standby", "activate", "set-attr", "delete-attr").stream()
                .anyMatch(words::has);
        if (!change && !words.has("cleanup") && !words.has("get-attr")) {
            throw new UsageError("specify a command, such as --info, --grant or --revoke");
        }
        String ticket = words.need("ticket");
        if (words.has("get-attr")) {
            String name = words.need("get-attr");
            session.println(TicketList.state(session, ticket)
                    .flatMap(t -> t.attribute(name))
                    .or(() -> words.value("default"))
                    .orElseThrow(() ->
                            new Refusal(ExitCode.NO_SUCH_OBJECT, "ticket " + ticket + " has no attribute " + name)));
            return ExitCode.OK;
        }
        return words.has("cleanup") ? forget(session, ticket) : change(session, ticket);
    }

    private static ExitCode forget(Session session, String ticket) throws Refusal {
        Optional<Element> state = TicketList.state(session, ticket);
        if (state.isEmpty()) {
            if (!session.words().has("force")) {
                throw TicketList.noTicket(ticket);
            }
            return ExitCode.OK;
        }
        if (TicketList.isTrue(state.get(), TicketList.GRANTED)) {
            force(
                    session,
                    "Resources that depend on ticket " + ticket + " will be handled according to their loss-policy");
        }
        ExitCode code = session.submit(new Verb.ChangeTicket(
                new TicketChange(ticket, new TreeMap<>(), new TreeSet<>(), true), session.origin()));
        if (!session.words().has("dry-run")) {
            session.println("Cleaned up " + ticket);
        }
        return code;
    }

    private static ExitCode change(Session session, String ticket) throws Refusal, UsageError {
        SortedMap<String, String> set = wanted(session.words());
        TreeSet<String> removed = new TreeSet<>(session.words().values("delete-attr"));
        if (Booleans.isTrue(set.getOrDefault(TicketList.GRANTED, ""))) {
            force(session, "This cluster cannot verify whether another site holds ticket " + ticket);
        } else if (set.containsKey(TicketList.GRANTED) || removed.contains(TicketList.GRANTED)) {
            force(
                    session,
                    "Resources that depend on ticket " + ticket
                            + " will be handled according to their loss-policy; systole ticket standby stops them cleanly");
        }
        Element before = TicketList.state(session, ticket).orElse(Element.of("ticket_state", "id", ticket));
        if (Booleans.isTrue(set.getOrDefault(TicketList.GRANTED, ""))
                && !TicketList.isTrue(before, TicketList.GRANTED)) {
            set.put(
                    TicketList.LAST_GRANTED,
                    String.valueOf(session.clock().instant().getEpochSecond()));
        }
        if (Booleans.isTrue(set.getOrDefault(TicketList.GRANTED, "")) && !set.containsKey(TicketLease.EXPIRES)) {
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

    private static SortedMap<String, String> wanted(Parsed words) throws UsageError {
        SortedMap<String, String> set = new TreeMap<>();
        List<String> names = words.values("set-attr");
        List<String> values = words.values("attr-value");
        if (names.size() != values.size()) {
            throw new UsageError("each --set-attr NAME requires an --attr-value VALUE");
        }
        for (int i = 0; i < names.size(); i++) {
            if (!names.get(i).matches("[A-Za-z_][A-Za-z0-9_.-]*")
                    || names.get(i).equals("id")) {
                throw new UsageError("'" + names.get(i) + "' is not a valid ticket attribute name");
            }
            set.put(names.get(i), values.get(i));
        }
        Map.of("grant", "true", "revoke", "false").forEach((option, value) -> {
            if (words.has(option)) {
                set.put(TicketList.GRANTED, value);
            }
        });
        Map.of("standby", "true", "activate", "false").forEach((option, value) -> {
            if (words.has(option)) {
                set.put(TicketList.STANDBY, value);
            }
        });
        return set;
    }

    private static void force(Session session, String why) throws Refusal {
        if (!session.words().has("force")) {
            throw new Refusal(ExitCode.NOT_ALLOWED, why + ". Repeat with --force to proceed.");
        }
    }
}
