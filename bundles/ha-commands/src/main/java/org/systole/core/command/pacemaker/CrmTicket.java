package org.systole.core.command.pacemaker;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.command.ExitCode;
import org.systole.core.command.operation.Tickets;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** {@code crm_ticket}: the tickets by which one of several sites may run something. */
public final class CrmTicket implements Command {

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
        Tickets tickets = new Tickets(session);
        if (words.has("info") || words.has("details") || words.has("raw")) {
            for (Element ticket : tickets.known(words.value("ticket"))) {
                session.println(words.has("raw") ? ticket.id() : tickets.line(ticket, words.has("details")));
            }
            return ExitCode.OK;
        }
        if (words.has("query-xml")) {
            return xml(session, words.value("ticket"));
        }
        if (words.has("constraints")) {
            return constraints(session, words.value("ticket"));
        }
        boolean change = List.of("grant", "revoke", "standby", "activate", "set-attr", "delete-attr").stream()
                .anyMatch(words::has);
        if (!change && !words.has("cleanup") && !words.has("get-attr")) {
            throw new UsageError("specify a command, such as --info, --grant or --revoke");
        }
        String ticket = words.need("ticket");
        if (words.has("get-attr")) {
            String name = words.need("get-attr");
            session.println(tickets.state(ticket)
                    .flatMap(t -> t.attribute(name))
                    .or(() -> words.value("default"))
                    .orElseThrow(() ->
                            new Refusal(ExitCode.NO_SUCH_OBJECT, "ticket " + ticket + " has no attribute " + name)));
            return ExitCode.OK;
        }
        return words.has("cleanup")
                ? tickets.forget(ticket)
                : tickets.change(ticket, wanted(words), words.values("delete-attr"));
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
                set.put(Tickets.GRANTED, value);
            }
        });
        Map.of("standby", "true", "activate", "false").forEach((option, value) -> {
            if (words.has(option)) {
                set.put(Tickets.STANDBY, value);
            }
        });
        return set;
    }

    private static ExitCode xml(Session session, Optional<String> asked) throws Refusal {
        Element found = asked.isPresent()
                ? new Tickets(session).state(asked.get()).orElseThrow(() -> Tickets.noTicket(asked.get()))
                : session.cib()
                        .childOrEmpty("status")
                        .child("tickets")
                        .orElseThrow(() -> new Refusal(ExitCode.NO_SUCH_OBJECT, "no ticket state is recorded"));
        session.print("State XML:\n\n" + Xml.print(found));
        return ExitCode.OK;
    }

    private static ExitCode constraints(Session session, Optional<String> asked) throws Refusal {
        List<Element> found = new Tickets(session)
                .needing().stream()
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
