package org.systole.core.command.monitoring;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.controller.fencing.FencingReport;
import org.systole.core.request.Verb;
import org.systole.core.state.DeviceReport;

/**
 * {@code systole fencing}: for each node which devices can fence it, which nodes can drive them, and whether that was
 * proved: the device let the node in, and the outlets could be read. Nothing is switched.
 */
public final class FencingCoverage {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final long LOOK_EVERY_MILLIS = 200;

    private FencingCoverage() {}

    private static FencingReport report(Session session) {
        session.cibToPlan(); // refuses a caller who may read only a part
        return session.snapshot().status().readiness().fencingReport();
    }

    /** Has every node look now, and waits for what they find. */
    public static ExitCode drill(Session session) throws Refusal, UsageError {
        Duration patience = session.patience(PATIENCE);
        session.submit(new Verb.ProveDevices(session.origin()));
        if (session.isDryRun()) {
            return ExitCode.OK;
        }
        session.endWithCaller();
        long until = session.nanoTime() + patience.toNanos();
        while (session.nanoTime() < until && isOutstanding(session)) {
            session.pause(LOOK_EVERY_MILLIS);
        }
        return print(session);
    }

    /** Whether a present node has not looked at a device it can drive since that was asked for. */
    private static boolean isOutstanding(Session session) {
        long asked = session.cluster().fencing().reports().asked();
        Set<NodeId> present = session.snapshot().present();
        return report(session).nodes().stream()
                .flatMap(target -> target.devices().stream())
                .anyMatch(use -> use.executors().stream()
                        .map(NodeId::new)
                        .filter(present::contains)
                        .anyMatch(node -> Stream.concat(use.passed().stream(), use.failed().stream())
                                .noneMatch(check -> check.node().equals(node) && check.at() >= asked)));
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
