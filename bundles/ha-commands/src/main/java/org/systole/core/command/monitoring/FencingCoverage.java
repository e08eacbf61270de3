package org.systole.core.command.monitoring;

import java.util.List;
import java.util.stream.Collectors;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Session;
import org.systole.core.controller.fencing.FencingReport;
import org.systole.core.state.DeviceReport;

/**
 * {@code systole fencing}: for each node which devices can fence it, which nodes can drive them, and whether that was
 * proved: the device let the node in, and the outlets could be read. Nothing is switched.
 */
public final class FencingCoverage {
    private FencingCoverage() {}

    static FencingReport report(Session session) {
        session.cibToPlan(); // refuses a caller who may read only a part
        return session.snapshot().status().readiness().fencingReport();
    }

    public static ExitCode print(Session session) {
        FencingReport report = report(session);
        session.data("enabled", report.enabled());
        session.data("findings", report.problems());
        session.data("nodes", report.nodes(), "name verified", target -> List.of(target.node(), target.verified()));
        session.data(
                "devices",
                report.nodes().stream()
                        .flatMap(target -> target.devices().stream()
                                .map(use -> List.of(
                                        target.node(),
                                        use.level(),
                                        use.device(),
                                        use.type(),
                                        use.outlets(),
                                        use.executors(),
                                        use.passed().stream()
                                                .map(DeviceReport::node)
                                                .toList())))
                        .toList(),
                "target level id type outlets executors verified_by",
                row -> row);
        if (!report.enabled()) {
            session.warn(
                    "fencing is disabled (stonith-enabled=false): no node is fenced, even if devices are configured");
        }
        long now = session.clock().instant().getEpochSecond();
        for (FencingReport.Target target : report.nodes()) {
            if (target.devices().isEmpty()) {
                session.println(target.node() + (target.verified() ? "\twatchdog" : "\tNO DEVICE"));
            }
            target.devices().forEach(use -> session.println(line(target.node(), use, now)));
        }
        if (report.problems().isEmpty()) {
            session.println("Every node can be fenced, as verified by device checks.");
            return ExitCode.OK;
        }
        report.problems().forEach(session::warn);
        return ExitCode.ERROR;
    }

    private static String line(String node, FencingReport.DeviceUse use, long now) {
        String passed = use.passed().stream().map(check -> when(check, now)).collect(Collectors.joining(", "));
        String failed = use.failed().stream()
                .map(check -> when(check, now) + ": " + check.said())
                .collect(Collectors.joining("; "));
        return node + "\tlevel " + use.level() + "\t" + use.device() + " (stonith:" + use.type() + ")\tfrom "
                + (use.executors().isEmpty() ? "NO NODE" : String.join(" ", use.executors()))
                + (passed.isEmpty() ? "\tnot verified" : "\tverified by " + passed)
                + (failed.isEmpty() ? "" : "\tFAILED from " + failed)
                + (use.outlets().equals(List.of(node)) ? "" : "\toutlet " + String.join(",", use.outlets()));
    }

    private static String when(DeviceReport check, long now) {
        long seconds = Math.max(0, now - check.at());
        return check.node() + " " + (seconds < 120 ? seconds + " s" : seconds / 60 + " min") + " ago";
    }
}
