package org.systole.core.command.pacemaker;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.report.Show;
import org.systole.cib.report.TextReport;
import org.systole.cib.verify.Secrets;
import org.systole.core.command.ExitCode;
import org.systole.core.command.PlanRecords;
import org.systole.core.command.PlanRecords.Made;
import org.systole.core.command.session.Archive;
import org.systole.core.command.session.Command;
import org.systole.core.command.session.Masking;
import org.systole.core.command.session.Product;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Texts;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;
import org.systole.core.host.Packed;
import org.systole.support.InputLimit;
import org.systole.support.SecretRule;

/**
 * {@code crm_report}: one archive with the configuration, the status and the plans of a time, as {@code crm history}
 * reads it. Every node sends its part through the cluster; secrets are masked.
 */
public final class CrmReport implements Command {
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("EEE MMM d HH:mm:ss z yyyy", Locale.ROOT);
    private static final int LARGEST = 16 << 20;

    @Override
    public Syntax syntax() {
        return new Syntax(
                "crm_report",
                "creates an archive of cluster events, for crm history and for support requests",
                List.of("-f TIME [-t TIME] [-S | -n NODES] [NAME]"),
                List.of(
                        Option.value('f', "from", "TIME", "start time: \"2030-1-31 12:00:00\", 2030-1-31 or 12:00"),
                        Option.value('t', "to", "TIME", "end time; default: now"),
                        Option.value('n', "nodes", "NODES", "only these nodes, separated by spaces"),
                        Option.flag('S', "single-node", "only the local node"),
                        Option.value(' ', "dest", "NAME", "name of the archive, without .tar.bz2"),
                        Option.value('p', "mask", "PATTERN", "also mask values whose name matches"),
                        Option.flag('M', "no-logs", "ignored; plans and operations are always included"),
                        Option.value('l', "logfile", "FILE", "also include this file"),
                        Option.value('L', "log-pattern", "PATTERN", "ignored"),
                        Option.value('c', "cluster", "TYPE", "ignored"),
                        Option.flag('C', "corosync", "ignored"),
                        Option.value('u', "user", "USER", "ignored; data is collected through the cluster"),
                        Option.value('e', "rsh", "COMMAND", "ignored; data is collected through the cluster"),
                        Option.flag('D', "max-depth", "ignored"),
                        Option.flag('d', "as-directory", "not supported; unpack the archive with tar xf"),
                        Option.value('T', "cts", "TEST", "not supported"),
                        Option.flag(' ', "cts-log", "not supported"),
                        Option.flag(' ', "sos-mode", "ignored"),
                        Option.flag(' ', "features", "print the version"),
                        Option.flag('v', "version", "print the version"),
                        Common.VERBOSE),
                List.of("crm_report -f 12:00 outage", "crm -H outage.tar.bz2 history info"));
    }

    @Override
    public ExitCode run(Session session) throws Refusal, UsageError {
        Parsed words = session.words();
        if (words.has("features")) {
            session.println(Product.NAME_AND_VERSION);
            return ExitCode.OK;
        }
        for (String not : List.of("as-directory", "cts", "cts-log")) {
            if (words.has(not)) {
                throw new Refusal(ExitCode.UNIMPLEMENTED, "--" + not + " is not supported; see crm_report --help.");
            }
        }
        Instant now = session.clock().instant();
        ZoneId zone = session.clock().getZone();
        Instant from = Common.time("from", words.need("from"), now, zone);
        Instant to = words.has("to") ? Common.time("to", words.need("to"), now, zone) : now;
        String path = words.value("dest")
                .or(() -> words.operands().stream().findFirst())
                .orElse("systole-"
                        + DateTimeFormatter.ofPattern("yyyy-MM-dd-HHmmss").format(now.atZone(zone)));
        String name = path.replaceFirst(".*/", "");
        Archive archive = new Archive(now.getEpochSecond());
        new Contents(session, name, from, to).into(archive);
        write(session, path + ".tar.bz2", archive);
        return ExitCode.OK;
    }

    private static void write(Session session, String file, Archive archive) throws Refusal {
        try {
            byte[] content = Packed.pack(archive.content());
            if (content.length > LARGEST) {
                throw new Refusal(
                        ExitCode.CANNOT_CREATE,
                        "The report would be larger than " + (LARGEST >> 20) + " MiB; narrow it with -f, -t or -S.");
            }
            session.terminal().write(file, content);
        } catch (IOException e) {
            throw new Refusal(ExitCode.CANNOT_CREATE, file + " cannot be written: " + e.getMessage());
        }
        session.println("The report is in " + file
                + ". Secrets in the configuration are masked, but review the report before you share it.");
    }

    /** crmsh 5 reads an archive only if its {@code dc-version} says which Pacemaker's wording the log has. */
    private static Element withLogVersion(Element cib) {
        String id = "cib-bootstrap-options";
        Element configuration = cib.childOrEmpty("configuration");
        Element options = configuration.childOrEmpty("crm_config");
        if (options.children().stream().noneMatch(set -> set.id().equals(id))) {
            options = options.and(Element.of("cluster_property_set", "id", id));
        }
        Element version =
                Element.of("nvpair", "id", id + "-dc-version", "name", "dc-version", "value", "1.1.24-systole");
        return cib.replacing(configuration.replacing(options.mapChildren(set ->
                set.id().equals(id)
                        ? set.mapChildren(pair -> pair.attribute("name", "").equals("dc-version") ? null : pair)
                                .and(version)
                        : set)));
    }

    /** What the archive holds, below a directory of its name. */
    private record Contents(Session session, String name, Instant from, Instant to) {
        void into(Archive archive) throws Refusal {
            Element cib = withLogVersion(masked(session.cib()));
            List<NodeId> nodes = nodes();
            archive.folder(name);
            archive.add(
                    name + "/description.txt",
                    "Date: "
                            + DATE.format(session.clock()
                                    .instant()
                                    .atZone(session.clock().getZone())) + "\nBy: " + Masking.line(session.line())
                            + "\nSubject: \n");
            archive.add(name + "/analysis.txt", "");
            archive.add(name + "/events.txt", "");
            String status = TextReport.of(session.snapshot().report(), session.show(Show.Part.INACTIVE));
            List<Made> plans = session.cluster().plans().all();
            for (NodeId node : nodes) {
                String folder = name + "/" + node + "/";
                archive.folder(name + "/" + node);
                archive.folder(name + "/" + node + "/pengine");
                archive.add(folder + "RUNNING", "");
                archive.add(folder + "cib.xml", Xml.print(cib));
                archive.add(folder + "crm_mon.txt", status);
                archive.add(
                        folder + "members.txt",
                        String.join(" ", nodes.stream().map(NodeId::value).toList()) + "\n");
                archive.add(
                        folder + "ha-log.txt",
                        session.cluster()
                                .plans()
                                .file(node, PlanRecords.LOG)
                                .map(text -> new String(text, StandardCharsets.UTF_8))
                                .orElse(""));
                for (Made plan : plans) {
                    if (plan.node().equals(node) && within(plan)) {
                        input(archive, folder, plan);
                    }
                }
            }
            Optional<String> own = session.words().value("logfile");
            if (own.isPresent()) {
                archive.add(name + "/" + own.get().replaceFirst(".*/", ""), SecretRule.masked(text(own.get())));
            }
        }

        private String text(String path) throws Refusal {
            return Texts.marked(session.terminal(), path, InputLimit.CONFIGURATION);
        }

        private List<NodeId> nodes() throws Refusal {
            List<NodeId> present = new ArrayList<>(session.snapshot().present());
            if (session.words().has("single-node")) {
                return List.of(session.snapshot().self());
            }
            List<String> asked = session.words().values("nodes").stream()
                    .flatMap(n -> List.of(n.strip().split("\\s+")).stream())
                    .toList();
            for (String node : asked) {
                if (!present.contains(new NodeId(node))) {
                    throw new Refusal(
                            ExitCode.NO_SUCH_OBJECT,
                            node + " is not reachable; reachable nodes: "
                                    + String.join(
                                            ", ",
                                            present.stream().map(NodeId::value).toList()));
                }
            }
            return asked.isEmpty() ? present : asked.stream().map(NodeId::new).toList();
        }

        /** A plan belongs to the time if any of it was carried out then. */
        private boolean within(Made plan) {
            return plan.at() <= to.getEpochSecond() && Math.max(plan.at(), plan.ended()) >= from.getEpochSecond();
        }

        private void input(Archive archive, String folder, Made plan) throws Refusal {
            Optional<byte[]> content = session.cluster().plans().file(plan.node(), plan.input());
            if (content.isEmpty()) {
                return; // it was the oldest, and has made room for another
            }
            try {
                String text = new String(Packed.plain(plan.input(), content.get()), StandardCharsets.UTF_8);
                byte[] masked =
                        Xml.print(masked(Xml.parseStored(plan.input(), text))).getBytes(StandardCharsets.UTF_8);
                archive.add(
                        folder + "pengine/" + plan.input(),
                        Packed.is(content.get()) ? Packed.pack(masked) : masked,
                        plan.at());
            } catch (IOException | Xml.Malformed e) {
                session.warn("crm_report: " + plan.node() + " has a corrupt " + plan.input() + ": " + e.getMessage());
            }
        }

        private Element masked(Element element) throws Refusal {
            Element masked = Secrets.masked(element);
            Optional<String> more = session.words().value("mask");
            try {
                return more.isEmpty() ? masked : also(masked, Pattern.compile(more.get()));
            } catch (PatternSyntaxException e) {
                throw new Refusal(
                        ExitCode.USAGE,
                        "-p " + more.get() + " is not a valid regular expression: " + e.getDescription());
            }
        }

        private static Element also(Element element, Pattern names) {
            boolean secret = element.name().equals("nvpair")
                    && names.matcher(element.attribute("name", "")).find();
            return (secret ? element.with("value", Secrets.STARS) : element).mapChildren(child -> also(child, names));
        }
    }
}
