package org.systole.core.command.monitoring;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.Abridged;
import org.systole.cib.report.Show;
import org.systole.cib.report.TextReport;
import org.systole.cib.verify.Secrets;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ConfigurationVersions.Version;
import org.systole.core.command.ExitCode;
import org.systole.core.command.NodeReports;
import org.systole.core.command.NodeReports.PackedFile;
import org.systole.core.command.NodeReports.Part;
import org.systole.core.command.NodeReports.Wanted;
import org.systole.core.command.PlanRecords.Made;
import org.systole.core.command.operation.FencingHistory;
import org.systole.core.command.session.Archive;
import org.systole.core.command.session.Progress;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.UsageError;

/**
 * {@code systole report}: one archive for whoever is asked for help, with a page in front that tells the story. Every
 * node that can be reached sends its part; what it sends is without secrets.
 */
public final class SupportReport {
    private static final Duration USUAL = Duration.ofHours(3);

    /** A file of the caller has 16 MiB at most. */
    private static final int LARGEST = 16 << 20;

    private static final int LARGEST_PARTS = 12 << 20;
    private static final int LARGEST_PART = 2 << 20;
    private static final int MOST_VERSIONS = 50;
    private static final long POLL_MILLIS = 50;

    private final Session session;
    private final Wanted wanted;
    private final String name;
    private final Archive archive;
    private final List<Made> plans;
    private final UnaryOperator<String> masking;

    private SupportReport(Session session, Wanted wanted, String name, Archive archive) {
        this.masking = session.cluster().reports().masking();
        this.session = session;
        this.wanted = wanted;
        this.name = name;
        this.archive = archive;
        this.plans = session.cluster().plans().all();
    }

    public static ExitCode run(Session session) throws Refusal, UsageError {
        Instant now = session.clock().instant();
        TreeSet<NodeId> nodes = nodes(session);
        Wanted wanted = wanted(session, now, nodes.size());
        String file = session.words()
                .value("output")
                .orElse("systole-report-"
                        + DateTimeFormatter.ofPattern("yyyy-MM-dd-HHmmss")
                                .format(now.atZone(session.clock().getZone()))
                        + ".tar.gz");
        NodeReports reports = session.cluster().reports();
        session.data("file", session.terminal().place(file));
        if (session.isDryRun()) {
            session.data("missing", List.of());
            session.println("Dry run, nothing was changed. The report would be written to " + file + ".");
            return ExitCode.OK;
        }
        Progress progress = new Progress(session);
        SortedMap<NodeId, Part> parts = await(session, reports.ask(nodes, wanted), progress);
        byte[] content = content(session, wanted, folder(file), parts, progress);
        if (content.length > LARGEST) {
            throw new Refusal(
                    ExitCode.CANNOT_CREATE,
                    "The report would be " + (content.length >> 20) + " MiB, but the limit is " + (LARGEST >> 20)
                            + " MiB; narrow it with --from, --to or --nodes.");
        }
        try {
            session.terminal().write(file, content);
        } catch (IOException e) {
            throw new Refusal(ExitCode.CANNOT_CREATE, file + " cannot be written: " + e.getMessage());
        }
        List<Map.Entry<NodeId, Part>> incomplete = parts.entrySet().stream()
                .filter(part -> !part.getValue().trouble().isEmpty())
                .toList();
        incomplete.forEach(
                part -> session.warn((part.getValue().files().isEmpty() ? "No" : "Incomplete") + " data from "
                        + part.getKey() + ": " + readable(part.getValue().trouble())));
        session.data(
                "missing",
                incomplete,
                "node reason",
                part -> List.of(part.getKey(), part.getValue().trouble()));
        if (!file.equals("-")) {
            session.println("The report is in " + session.terminal().place(file)
                    + "; start with report.txt. Known secrets are masked, but review the report before you share it.");
        }
        return incomplete.isEmpty() ? ExitCode.OK : ExitCode.ERROR;
    }

    private static SortedMap<NodeId, Part> await(
            Session session, SortedMap<NodeId, CompletableFuture<Part>> asked, Progress progress) throws Refusal {
        while (true) {
            List<NodeId> outstanding = asked.keySet().stream()
                    .filter(node -> !asked.get(node).isDone())
                    .toList();
            if (outstanding.isEmpty()) {
                SortedMap<NodeId, Part> parts = new TreeMap<>();
                asked.forEach((node, part) -> parts.put(node, part.join()));
                return parts;
            }
            progress.waitingFor("the files of " + Abridged.list(outstanding));
            session.pause(POLL_MILLIS);
        }
    }

    private static String folder(String file) {
        String last = file.replaceFirst(".*/", "").replaceFirst("\\.(tar\\.gz|tgz)$", "");
        return last.matches("[\\w.+-]{1,60}") && last.matches(".*\\w.*") ? last : "systole-report";
    }

    /** Those asked for, else every node the cluster has: who does not answer is named in the report. */
    private static TreeSet<NodeId> nodes(Session session) throws Refusal {
        Snapshot snapshot = session.snapshot();
        TreeSet<NodeId> all = snapshot.cib()
                .childOrEmpty("configuration")
                .childOrEmpty("nodes")
                .children("node")
                .filter(n -> n.attribute("type", "member").matches("member|remote"))
                .map(n -> new NodeId(n.attribute("uname", n.id())))
                .collect(Collectors.toCollection(TreeSet::new));
        all.addAll(snapshot.present());
        all.add(snapshot.self());
        TreeSet<NodeId> asked = session.words().values("nodes").stream()
                .flatMap(words -> Stream.of(words.split("[\\s,]+")))
                .filter(word -> !word.isEmpty())
                .map(NodeId::new)
                .collect(Collectors.toCollection(TreeSet::new));
        for (NodeId node : asked) {
            if (!all.contains(node)) {
                List<String> names = all.stream().map(NodeId::value).toList();
                throw new Refusal(
                        ExitCode.NO_SUCH_OBJECT,
                        "There is no node '" + node + "'." + DidYouMean.hint(node.value(), names));
            }
        }
        if (snapshot.present().isEmpty()) {
            return new TreeSet<>(List.of(snapshot.self()));
        }
        return asked.isEmpty() ? all : asked;
    }

    private static Wanted wanted(Session session, Instant now, int nodes) throws UsageError {
        ZoneId zone = session.clock().getZone();
        Instant to =
                session.words().has("to") ? Common.time("to", session.words().need("to"), now, zone) : now;
        Instant from = session.words().has("from")
                ? Common.time("from", session.words().need("from"), now, zone)
                : to.minus(USUAL);
        if (!from.isBefore(to)) {
            throw new UsageError("--from " + from.atZone(zone).toLocalDateTime() + " is not before --to "
                    + to.atZone(zone).toLocalDateTime());
        }
        return new Wanted(from, to, Math.min(LARGEST_PART, LARGEST_PARTS / nodes));
    }

    private static byte[] content(
            Session session, Wanted wanted, String name, SortedMap<NodeId, Part> parts, Progress progress) {
        progress.show("Writing the summary");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream packed = new GZIPOutputStream(bytes)) {
            Archive archive = new Archive(session.clock().instant().getEpochSecond(), packed);
            SupportReport report = new SupportReport(session, wanted, name, archive);
            archive.folder(name);
            report.text("report.txt", readable(ReportStory.of(session, wanted, parts)));
            if (!session.snapshot().present().isEmpty()) {
                report.cluster(progress);
            }
            parts.forEach(report::node);
            archive.end();
        } catch (IOException e) {
            throw new UncheckedIOException(e); // memory does not fail so
        }
        return bytes.toByteArray();
    }

    /** Agents and devices may say anything, and the page is read on terminals. */
    private static String readable(String text) {
        return text.replaceAll("[\\p{Cntrl}&&[^\\n\\t]]", "?");
    }

    private void text(String path, String text) {
        archive.add(name + "/" + path, masking.apply(text));
    }

    private void cluster(Progress progress) {
        Snapshot snapshot = session.snapshot();
        Show show = session.show(Show.Part.INACTIVE);
        archive.folder(name + "/cluster");
        text("cluster/cib.xml", Xml.print(Secrets.masked(snapshot.cib())));
        text("cluster/crm_mon.txt", TextReport.of(snapshot.report(), show));
        text(
                "cluster/fencings.txt",
                snapshot.fencing().stream()
                        .map(f -> FencingHistory.line(f, show) + "\n")
                        .collect(Collectors.joining()));
        text(
                "cluster/plans.txt",
                plans.stream()
                        .map(p -> show.time(p.at()) + "  " + p.node() + "/" + p.input() + "  " + p.cause() + ": "
                                + String.join(", ", p.actions()) + "\n")
                        .collect(Collectors.joining()));
        versions(show, progress);
    }

    /** The versions of the configuration that were in force in that time, the newest of too many. */
    private void versions(Show show, Progress progress) {
        List<Version> all = session.cluster().versions().all();
        StringBuilder list = new StringBuilder();
        all.forEach(v -> list.append("%s  %s  %s with %s  %s  %s%n"
                .formatted(show.time(v.at()), v.version(), v.user(), v.client(), v.reason(), v.what())));
        text("cluster/versions.txt", list.toString());
        int last = all.size();
        while (last > 0 && all.get(last - 1).at() > wanted.to().getEpochSecond()) {
            last--;
        }
        int first = last;
        while (first > 0
                && last - first < MOST_VERSIONS
                && (first == last || all.get(first).at() > wanted.from().getEpochSecond())) {
            first--;
        }
        archive.folder(name + "/cluster/versions");
        for (Version version : all.subList(first, last)) {
            progress.show("Adding versions of the configuration (" + (last - first) + ")");
            session.cluster()
                    .versions()
                    .configuration(version.version())
                    .map(Secrets::masked)
                    .map(configuration -> Element.of("cib").and(configuration))
                    .ifPresent(cib -> text("cluster/versions/" + version.version() + ".xml", Xml.print(cib)));
        }
    }

    private void node(NodeId node, Part part) {
        if (part.files().isEmpty()) {
            return;
        }
        String folder = name + "/" + node;
        archive.folder(folder);
        if (part.files().stream().anyMatch(f -> f.name().startsWith("plans/"))) {
            archive.folder(folder + "/plans");
        }
        for (PackedFile file : part.files()) {
            try {
                archive.add(folder + "/" + file.name(), file.content(), file.at());
            } catch (IOException e) {
                archive.add(folder + "/" + file.name() + ".damaged", e + "\n");
            }
        }
    }
}
