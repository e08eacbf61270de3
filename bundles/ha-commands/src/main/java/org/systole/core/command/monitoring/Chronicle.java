package org.systole.core.command.monitoring;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.OperationLine;
import org.systole.cib.report.Show;
import org.systole.core.command.ExitCode;
import org.systole.core.command.operation.FailedActions;
import org.systole.core.command.session.Session;
import org.systole.core.state.FailureLog;
import org.systole.core.state.OutageRecord;
import org.systole.core.state.outage.OutageData;

/** The last operations of every resource on every node, the recorded failures and the fencings, newest last. */
public final class Chronicle {
    private static final int SHOWN = 60;
    private static final int OUTAGES_SHOWN = 10;

    private Chronicle() {}

    /** One thing that happened, at a time in seconds since the epoch. */
    private record Entry(long at, String text, String action, String resource, String node, boolean failed) {}

    public static ExitCode print(Session session) {
        ClusterReport report = session.snapshot().report();
        List<Entry> entries = new ArrayList<>();
        Set<Integer> failedCalls = new TreeSet<>();
        for (ClusterReport.NodeLine node : report.nodes()) {
            for (ClusterReport.ResourceHistory history : node.history()) {
                for (OperationLine line : history.operations()) {
                    if (line.failed()) {
                        failedCalls.add(line.call());
                    }
                    if (line.failed() || !line.task().equals("monitor")) {
                        entries.add(entry(line, history.resource(), node.name(), line.failed()));
                    }
                }
            }
        }
        session.snapshot().outages().failures().all().stream()
                .filter(failure -> !failedCalls.contains((int) failure.call()))
                .forEach(failure -> entries.add(entry(failure)));
        report.fencing()
                .forEach(f -> entries.add(new Entry(
                        f.ended() == 0 ? f.started() : f.ended(),
                        f.how() + " of " + f.target() + " " + f.outcome()
                                + (f.executor().isEmpty() ? "" : " by " + f.executor())
                                + (f.reason().isEmpty() ? "" : ": " + f.reason()),
                        f.how(),
                        "",
                        f.target(),
                        f.outcome().matches("failed|unknown"))));
        Show show = session.show();
        List<Entry> sorted = entries.stream()
                .sorted(Comparator.comparingLong(Entry::at))
                .distinct()
                .toList();
        // Later events do not displace a failed operation.
        List<Entry> shown = IntStream.range(0, sorted.size())
                .filter(i -> i >= sorted.size() - SHOWN
                        || (sorted.get(i).failed() && !sorted.get(i).resource().isEmpty()))
                .mapToObj(sorted::get)
                .toList();
        session.data(
                "events",
                shown,
                "time action resource node failed text",
                e -> List.of(e.at(), e.action(), e.resource(), e.node(), e.failed(), e.text()));
        shown.forEach(e -> session.println(show.time(e.at()) + "  " + e.text()));
        if (sorted.isEmpty()) {
            session.println("No history has been recorded yet.");
        }
        printOutages(session, show);
        return ExitCode.OK;
    }

    private static void printOutages(Session session, Show show) {
        List<OutageRecord> all = session.snapshot().outages().all();
        List<OutageRecord> shown = all.subList(Math.max(0, all.size() - OUTAGES_SHOWN), all.size());
        session.data(
                "outages",
                shown.stream()
                        .map(outage -> OutageData.of(outage, show.now().toEpochMilli()))
                        .toList());
        if (!shown.isEmpty()) {
            session.println(
                    shown.size() == all.size()
                            ? "\nOutages:"
                            : "\nThe last " + shown.size() + " outages (systole availability SERVICE lists all):");
            shown.forEach(outage -> OutageText.lines(outage, show).forEach(session::println));
        }
    }

    private static Entry entry(FailureLog.Failure failure) {
        OperationLine line = new OperationLine(
                "",
                failure.operation(),
                0,
                (int) failure.call(),
                failure.rc(),
                0,
                failure.status().code(),
                failure.reason(),
                failure.at(),
                failure.tookMillis(),
                0);
        return entry(line, failure.resource().value(), failure.node().value(), true);
    }

    private static Entry entry(OperationLine o, String resource, String node, boolean failed) {
        String outcome = o.pending() ? "in progress" : failed ? "FAILED: " + FailedActions.result(o) : "ok";
        String text = o.task() + " of " + resource + " on " + node + " " + outcome
                + (o.reason().isEmpty() ? "" : ", " + o.reason())
                + (o.pending() ? "" : " (" + o.tookMillis() + "ms)");
        return new Entry(o.at(), text, o.task(), resource, node, failed);
    }
}
