package org.systole.core.command.monitoring;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.regex.Pattern;
import org.systole.api.model.NodeId;
import org.systole.cib.report.Show;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.NodeReports.PackedFile;
import org.systole.core.command.NodeReports.Part;
import org.systole.core.command.NodeReports.Wanted;
import org.systole.core.command.operation.FencingHistory;
import org.systole.core.command.session.Product;
import org.systole.core.command.session.Session;
import org.systole.core.model.Problem;

/** The page that a report opens with: how it is, what to do, what happened when, and who is missing. */
final class ReportStory {
    private static final int MOST_LINES = 400;

    /** A line of a node's log that an operator is meant to read: with a code, or at least a warning. */
    private static final Pattern TOLD =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d \\S+ +(INFO .* SY-\\d{4} |WARN |ERROR ).*");

    private final Session session;
    private final Wanted wanted;
    private final StringBuilder page = new StringBuilder();

    private ReportStory(Session session, Wanted wanted) {
        this.session = session;
        this.wanted = wanted;
    }

    static String of(Session session, Wanted wanted, SortedMap<NodeId, Part> parts) {
        ReportStory story = new ReportStory(session, wanted);
        Show show = session.show();
        story.page
                .append("Cluster report from ")
                .append(show.time(wanted.from().getEpochSecond()))
                .append(" to ")
                .append(show.time(wanted.to().getEpochSecond()))
                .append(" (")
                .append(session.clock().getZone())
                .append(")\n")
                .append(Product.NAME_AND_VERSION)
                .append(", created on ")
                .append(session.snapshot().self())
                .append('\n');
        story.missing(parts);
        if (session.snapshot().present().isEmpty()) {
            story.page.append("\nNo node is running here, so this report is based on local files only."
                    + " To include the other nodes, create the report on a running node.\n");
        } else {
            story.cluster(show);
        }
        story.told(parts);
        story.page.append("""

                CONTENTS OF THIS ARCHIVE
                cluster/    configuration with its versions, status, plans, fencing history
                NODE/       log file, audit log, settings, state, machine, threads
                NODE/plans/ scheduler inputs: systole simulate -f FILE recomputes a plan
                """);
        return story.page.toString();
    }

    private void head(String title) {
        page.append('\n').append(title).append('\n');
    }

    private void missing(SortedMap<NodeId, Part> parts) {
        List<String> missing = new ArrayList<>();
        parts.forEach((node, part) -> {
            if (!part.trouble().isEmpty()) {
                missing.add("  " + node + ": " + part.trouble()
                        + (part.files().isEmpty() ? "" : "; its directory has the files that were ready"));
            }
        });
        if (!missing.isEmpty()) {
            head("MISSING FROM THIS REPORT");
            missing.forEach(line -> page.append(line).append('\n'));
        }
    }

    private void cluster(Show show) {
        Snapshot snapshot = session.snapshot();
        head("CURRENT STATUS");
        page.append(Status.text(session));
        List<Problem> problems = snapshot.status().healthWithForecasts().problems();
        if (!problems.isEmpty()) {
            head("RECOMMENDED ACTIONS");
            problems.forEach(problem -> page.append("  ! " + problem.cause() + "\n      " + problem.remedy() + "\n"));
        }
        head("FENCING AND RECOVERY");
        List<String> times = new ArrayList<>();
        snapshot.fencing().stream()
                .filter(f -> f.started() >= wanted.from().getEpochSecond()
                        && f.started() <= wanted.to().getEpochSecond())
                .forEach(f -> times.add(show.time(f.started()) + "  fencing  " + FencingHistory.line(f, show)));
        snapshot.outages().all().stream()
                .filter(outage -> outage.began() <= wanted.to().toEpochMilli()
                        && (outage.isOpen() || outage.ended() >= wanted.from().toEpochMilli()))
                .forEach(outage -> times.addAll(OutageText.lines(outage, show)));
        page.append(times.isEmpty() ? "  none in this period\n" : "");
        times.forEach(line -> page.append("  ").append(line).append('\n'));
    }

    /** What the nodes told their operators, in the order of their clocks. */
    private void told(SortedMap<NodeId, Part> parts) {
        List<String> lines = new ArrayList<>();
        parts.forEach((node, part) -> part.files().stream()
                .filter(file -> file.name().equals("systole.log"))
                .flatMap(file -> text(file).lines())
                .filter(line -> TOLD.matcher(line).matches())
                .forEach(line -> lines.add(line.substring(0, 23) + "  " + node + line.substring(23))));
        lines.sort(Comparator.comparing(line -> line.substring(0, 23)));
        head("LOG MESSAGES (docs/reference/messages.md explains the codes)");
        int first = Math.max(0, lines.size() - MOST_LINES);
        page.append(first == 0 ? "" : "  " + first + " earlier lines are in the nodes' log files\n");
        page.append(lines.isEmpty() ? "  none in this period\n" : "");
        lines.subList(first, lines.size())
                .forEach(line -> page.append("  ").append(line).append('\n'));
    }

    private static String text(PackedFile file) {
        try {
            return new String(file.content(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }
}
