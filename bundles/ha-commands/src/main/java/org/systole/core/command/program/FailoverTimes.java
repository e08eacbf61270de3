package org.systole.core.command.program;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.OperationLine;
import org.systole.cib.report.Show;
import org.systole.core.command.ClusterAccess.FencingRecord;
import org.systole.core.command.PlanRecords.Made;

/** How services came back after nodes were fenced, by phase, as far as status and plans remember. */
final class FailoverTimes {
    /** Starts that come later have another cause. */
    private static final long LONGEST_SECONDS = 600;

    private final ClusterReport report;
    private final List<Made> plans;
    private final Show show;

    private record Start(String resource, String node, OperationLine operation) {}

    private FailoverTimes(ClusterReport report, List<Made> plans, Show show) {
        this.report = report;
        this.plans = plans;
        this.show = show;
    }

    /** Some lines for each fencing of that time, oldest first. */
    static List<String> of(
            ClusterReport report, List<Made> plans, List<FencingRecord> fencings, Instant from, Instant to, Show show) {
        FailoverTimes times = new FailoverTimes(report, plans, show);
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < fencings.size(); i++) {
            FencingRecord fencing = fencings.get(i);
            if (fencing.started() >= from.getEpochSecond() && fencing.started() <= to.getEpochSecond()) {
                long next = i + 1 < fencings.size() ? fencings.get(i + 1).started() : Long.MAX_VALUE;
                times.tell(fencing, next, lines);
            }
        }
        return lines;
    }

    private void tell(FencingRecord fencing, long next, List<String> lines) {
        Optional<Made> plan = plans.stream()
                .filter(p ->
                        p.actions().stream().anyMatch(a -> (a + " ").startsWith("fence " + fencing.target() + " ")))
                .filter(p -> p.at() <= Math.max(fencing.started(), fencing.ended()))
                .reduce((a, b) -> b);
        plan.ifPresent(p -> lines.add(show.time(p.at()) + "  decided  " + p.cause()));
        lines.add(show.time(fencing.started()) + "  fencing  " + FencingHistory.line(fencing, show));
        if (!fencing.outcome().equals("confirmed")) {
            return;
        }
        long until = Math.min(next, fencing.ended() + LONGEST_SECONDS);
        report.nodes().stream()
                .filter(node -> !node.name().equals(fencing.target().value()))
                .flatMap(node -> node.history().stream().flatMap(h -> h.operations().stream()
                        .filter(o -> o.task().equals("start") || o.task().equals("promote"))
                        .filter(o -> o.at() >= fencing.ended() && o.at() < until)
                        .map(o -> new Start(h.resource(), node.name(), o))))
                .sorted(Comparator.comparingLong((Start s) -> s.operation().at())
                        .thenComparing(Start::node)
                        .thenComparingInt(s -> s.operation().call()))
                .forEach(s -> lines.add(line(s)));
        plan.filter(p -> p.ended() > 0)
                .ifPresent(p -> lines.add(show.time(p.ended()) + "  done     plan completed, " + (p.ended() - p.at())
                        + " s after the decision"));
    }

    private String line(Start start) {
        OperationLine o = start.operation();
        String outcome = o.failed() ? " FAILED: " + o.rcText() : "";
        return show.time(o.at()) + "  " + "%-9s".formatted(o.task()) + start.resource() + " on " + start.node()
                + String.format(Locale.ROOT, ", took %.1f s", o.tookMillis() / 1000.0) + outcome;
    }
}
