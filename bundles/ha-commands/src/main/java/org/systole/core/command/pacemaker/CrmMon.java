package org.systole.core.command.pacemaker;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.HtmlReport;
import org.systole.cib.report.JsonText;
import org.systole.cib.report.Selection;
import org.systole.cib.report.Show;
import org.systole.cib.report.Show.Part;
import org.systole.cib.report.TextReport;
import org.systole.cib.report.XmlReport;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Texts;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.Problem;

/** {@code crm_mon}: the state of the cluster, once or again and again. */
public final class CrmMon implements Command {
    private static final Map<String, Part> PARTS = Map.of(
            "inactive", Part.INACTIVE,
            "brief", Part.BRIEF,
            "group-by-node", Part.BY_NODE,
            "failcounts", Part.FAIL_COUNTS,
            "operations", Part.OPERATIONS,
            "timing-details", Part.TIMING,
            "show-node-attributes", Part.ATTRIBUTES,
            "neg-locations", Part.BANS,
            "show-detail", Part.DETAIL,
            "hide-headers", Part.NO_HEADERS);

    private static final String TICKETS = "tickets";

    /** Levels of --fence-history that show no more than is shown anyway. */
    private static final List<String> FAILED_ONLY = List.of("0", "1");

    private static final List<String> FORMATS = List.of("text", "html", "xml", "json", "console");

    @Override
    public Syntax syntax() {
        return new Syntax(
                "crm_mon",
                "shows the state of the cluster",
                List.of("[-1] [-r] [-n] [-f] [-A] [-o|-t] [--output-as text|xml|json]"),
                List.of(
                        Option.flag('1', "one-shot", "show the status once and exit"),
                        Option.flag('r', "inactive", "also show stopped resources"),
                        Option.flag('n', "group-by-node", "group resources by node"),
                        Option.flag('f', "failcounts", "fail counts"),
                        Option.flag('o', "operations", "operation history"),
                        Option.flag('t', "timing-details", "operation history with times"),
                        Option.flag('A', "show-node-attributes", "node attributes"),
                        Option.perhaps('L', "neg-locations", "PREFIX", "constraints that keep resources off nodes"),
                        Option.flag('b', "brief", "show only the number of active resources of each type"),
                        Option.flag('c', TICKETS, "the tickets of the site"),
                        Option.value(
                                'I', "include", "SECTIONS", "include these sections, such as tickets,bans; or none"),
                        Option.value('U', "exclude", "SECTIONS", "exclude these sections, such as nodes; or all"),
                        Option.value(' ', "node", "NODE", "show only this node, or the nodes with this tag"),
                        Option.value(' ', "resource", "ID", "show only this resource, or the resources with this tag"),
                        Option.flag('R', "show-detail", "node ids, and every instance of clones"),
                        Option.flag('D', "hide-headers", "hide the summary"),
                        Option.perhaps(
                                'm', "fence-history", "LEVEL", "also show successful fencing, unless LEVEL is 0 or 1"),
                        Option.flag('s', "simple-status", "one line for monitoring tools; exit 0 if healthy, else 1"),
                        Option.value(' ', "output-as", "FORMAT", "text (default), html, xml or json"),
                        Option.flag(' ', "html-cgi", "html with a CGI header"),
                        Option.value(' ', "html-title", "TITLE", "title of the page"),
                        Option.value(' ', "html-stylesheet", "URI", "a style sheet for the page"),
                        Option.value('h', "as-html", "FILE", "same as --output-as=html --output-to=FILE"),
                        Option.flag('w', "web-cgi", "same as --output-as=html --html-cgi"),
                        Option.flag('d', "daemonize", "run in the background; use with --output-to"),
                        Option.value('p', "pid-file", "FILE", "with --daemonize: write the process id here"),
                        Option.value('E', "external-agent", "FILE", "not supported; use alerts"),
                        Option.value('e', "external-recipient", "TEXT", "not supported; use alerts"),
                        Option.flag('W', "watch-fencing", "not supported; use alerts"),
                        Option.value(' ', "output-to", "FILE", "write the output to a file"),
                        Option.value('i', "interval", "SECONDS", "refresh interval (5)"),
                        Option.flag('X', "as-xml", "XML in the older form, with the root element crm_mon"),
                        Option.flag('N', "disable-ncurses", "ignored; ncurses is not used"),
                        Common.XML_FILE,
                        Option.ignored('j', "pending", ""),
                        Common.VERBOSE,
                        Common.QUIET),
                List.of("crm_mon -1", "crm_mon -r -1", "crm_mon --output-as=json | jq .nodes"));
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        for (String not : List.of("external-agent", "external-recipient", "watch-fencing")) {
            if (words.has(not)) {
                throw new Refusal(
                        ExitCode.UNIMPLEMENTED,
                        "This option is not supported. To run programs on cluster events,"
                                + " configure them in the <alerts> section of the configuration.");
            }
        }
        String format = format(words);
        ClusterReport all = session.snapshot().report();
        if (words.has("simple-status")) {
            return simple(session, all);
        }
        Set<Part> parts = parts(words);
        MonSections.apply(session.line(), parts);
        Show show = new Show(parts, session.clock().instant(), session.clock().getZone());
        String text = text(session, selection(session).of(all), show, format);
        Optional<String> file = words.value("output-to").or(() -> words.value("as-html"));
        if (file.filter(f -> !f.equals("-")).isPresent()) {
            Texts.write(session.terminal(), file.get(), text);
        } else {
            session.print(text);
        }
        boolean forPeople = List.of("text", "console").contains(format);
        boolean live = forPeople ? file.isEmpty() : format.equals("html") && file.isPresent();
        if ((live || words.has("daemonize")) && !words.has("one-shot")) {
            session.terminal().again(interval(words));
        }
        return ExitCode.OK;
    }

    private static String format(Parsed words) throws UsageError {
        boolean html = words.has("as-html") || words.has("web-cgi") || words.has("html-cgi");
        String format = words.has("as-xml") ? "xml" : words.value("output-as").orElse(html ? "html" : "text");
        if (!FORMATS.contains(format)) {
            throw new UsageError("unknown output format '" + format + "'; use text, html, xml or json");
        }
        return format;
    }

    /** What {@code --node} and {@code --resource} name, a tag standing for all that have it. */
    private static Selection selection(Session session) {
        Element tags = session.cib().childOrEmpty("configuration").childOrEmpty("tags");
        return new Selection(tagged(session, "node", tags), tagged(session, "resource", tags));
    }

    private static Optional<Set<String>> tagged(Session session, String option, Element tags) {
        return session.words().value(option).map(name -> {
            Set<String> ids = tags.children("tag")
                    .filter(t -> t.id().equals(name))
                    .flatMap(t -> t.children("obj_ref"))
                    .map(Element::id)
                    .collect(Collectors.toCollection(TreeSet::new));
            return ids.isEmpty() ? Set.of(name) : ids;
        });
    }

    private static String text(Session session, ClusterReport report, Show show, String format) throws UsageError {
        return switch (format) {
            case "xml" ->
                Xml.print(
                        session.words().has("as-xml")
                                ? XmlReport.legacy(
                                        document(session, report, show),
                                        report.summary().version())
                                : document(session, report, show));
            case "json" -> JsonText.of(document(session, report, show));
            case "html" -> page(session.words(), TextReport.of(report, show));
            default -> TextReport.of(report, show) + remarks(session, report);
        };
    }

    private static Element document(Session session, ClusterReport report, Show show) throws UsageError {
        return MonSections.shown(XmlReport.of(report, show, String.join(" ", session.line())), session.line());
    }

    /** Who chooses sections wants no more than these. */
    private static String remarks(Session session, ClusterReport report) {
        boolean chosen = session.words().has("include") || session.words().has("exclude");
        return chosen ? "" : remarks(session.snapshot());
    }

    private static String page(Parsed words, String text) throws UsageError {
        boolean cgi = words.has("html-cgi") || words.has("web-cgi");
        String page = HtmlReport.of(
                text,
                words.value("html-title").orElse("Cluster Status"),
                words.value("html-stylesheet").orElse(""),
                words.has("one-shot") ? 0 : (interval(words) + 999) / 1000);
        return cgi ? "Content-Type: text/html\n\n" + page : page;
    }

    private static Set<Part> parts(Parsed words) {
        Set<Part> parts = EnumSet.noneOf(Part.class);
        PARTS.forEach((name, part) -> {
            if (words.has(name)) {
                parts.add(part);
            }
        });
        if (words.has(TICKETS)) {
            parts.add(Part.TICKETS);
        }
        if (words.value("fence-history").filter(l -> !FAILED_ONLY.contains(l)).isPresent()) {
            parts.add(Part.FENCING);
        }
        return parts;
    }

    /** Lines below the text report: what it has no place for. */
    private static String remarks(Snapshot snapshot) {
        List<String> lines = new ArrayList<>(Problem.causes(snapshot.problems()));
        lines.addAll(Problem.causes(snapshot.failedFirstProbes()));
        snapshot.report()
                .leftovers()
                .forEach(id -> lines.add("constraint " + id
                        + " is left over from a move or ban; crm_resource --clear -r RESOURCE removes it"));
        snapshot.plan().ifPresent(p -> lines.addAll(p.warnings()));
        return lines.isEmpty() ? "" : "\nRemarks:\n  * " + String.join("\n  * ", lines) + "\n";
    }

    private static long interval(Parsed words) throws UsageError {
        String given = words.value("interval").orElse("5");
        String number = given.replaceFirst("s(ec)?$", "");
        if (!number.matches("[0-9]{1,5}(\\.[0-9]{1,3})?") || Double.parseDouble(number) <= 0) {
            throw new UsageError("--interval " + given + " is not a number of seconds above 0");
        }
        return Math.max(100, Math.round(Double.parseDouble(number) * 1000));
    }

    private static ExitCode simple(Session session, ClusterReport report) {
        List<String> problems =
                Problem.causes(session.snapshot().status().health().problems());
        long online =
                report.nodes().stream().filter(ClusterReport.NodeLine::online).count();
        session.println(
                problems.isEmpty()
                        ? "CLUSTER OK: " + online + " nodes online, "
                                + report.summary().instancesConfigured() + " resource instances configured"
                        : "CLUSTER WARN: " + String.join("; ", problems));
        return problems.isEmpty() ? ExitCode.OK : ExitCode.ERROR;
    }
}
