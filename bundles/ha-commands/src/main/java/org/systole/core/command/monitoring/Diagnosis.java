package org.systole.core.command.monitoring;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.verify.Finding;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.Steps;
import org.systole.core.command.check.AgentCheck;
import org.systole.core.command.operation.FailedActions;
import org.systole.core.command.session.Session;
import org.systole.core.command.verification.Verification;

/** Everything an expert would look at first: state, failures, what the plan cannot do, what the configuration lacks. */
public final class Diagnosis {
    private Diagnosis() {}

    public static ExitCode print(Session session) {
        Snapshot snapshot = session.cluster().isFile() ? session.planned() : session.snapshot();

        if (snapshot.live().isPresent()) {
            var _ = Status.losses(session, snapshot.status());
        }
        List<String> found = new ArrayList<>();
        snapshot.status()
                .healthWithForecasts()
                .problems()
                .forEach(p -> found.add(Status.line(p) + "\n  " + p.remedy()));
        List<ClusterReport.Failure> unrecovered = FailedActions.unrecovered(snapshot);
        unrecovered.forEach(f -> found.add(describe(f)));
        snapshot.plan().ifPresent(plan -> {
            plan.steps().stream()
                    .filter(s -> !s.blocked().isEmpty() && !Steps.text(s).isEmpty())
                    .forEach(s -> found.add("cannot " + Steps.text(s) + ": " + s.blocked()));
            found.addAll(plan.warnings());
        });
        Stream.concat(
                        Verification.live(session).stream(),
                        AgentCheck.verify(session.cib(), session.cluster(), snapshot).stream())
                .filter(f -> f.severity() != Finding.Severity.INFO)
                .map(Finding::toString)
                .forEach(found::add);
        Status.problems(session, snapshot.status().healthWithForecasts());
        session.data("findings", found.stream().distinct().toList());
        found.stream().distinct().forEach(f -> session.println("* " + f));
        if (found.isEmpty()) {
            session.println("No problems found from node " + snapshot.self() + ".");
        }
        snapshot.report().failures().stream()
                .filter(f -> !unrecovered.contains(f))
                .forEach(f -> session.println("Earlier: " + describe(f)));
        return found.isEmpty() ? ExitCode.OK : ExitCode.ERROR;
    }

    private static String describe(ClusterReport.Failure f) {
        return f.operation().task() + " of " + f.resource() + " on " + f.node() + " failed with '"
                + FailedActions.result(f.operation()) + "'"
                + (f.operation().reason().isEmpty() ? "" : ", " + f.operation().reason())
                + "; after fixing the cause, run: systole resource cleanup " + f.resource();
    }
}
