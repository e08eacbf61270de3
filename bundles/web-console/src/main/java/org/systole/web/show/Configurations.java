package org.systole.web.show;

import java.util.List;
import java.util.Map;
import org.systole.core.console.ClusterView.FencingView;
import org.systole.core.console.Insight.Change;
import org.systole.core.console.Insight.Finding;
import org.systole.core.console.Insight.Review;
import org.systole.core.console.Insight.Text;
import org.systole.core.controller.fencing.FencingReport;
import org.systole.support.Json;

/** The configuration, its past and its fencing devices as JSON. */
public final class Configurations {
    private Configurations() {}

    public static String of(Text text) {
        return Json.HTML_SAFE.write(Json.object("version", text.version(), "text", text.xml()));
    }

    public static String of(Review review) {
        return Json.HTML_SAFE.write(Json.object(
                "findings",
                        review.findings().stream().map(Configurations::finding).toList(),
                "differences", review.differences()));
    }

    private static Map<String, Object> finding(Finding f) {
        return Json.object(
                "line", f.line(),
                "column", f.column(),
                "error", f.error(),
                "code", f.code(),
                "sentence", f.sentence(),
                "remedy", f.remedy());
    }

    /** Newest first, as they come. */
    public static String of(List<Change> changes) {
        return Json.HTML_SAFE.write(changes.stream()
                .map(c -> Json.object(
                        "version", c.version(),
                        "at", c.at(),
                        "user", c.user(),
                        "client", c.client(),
                        "reason", c.reason(),
                        "what", c.what()))
                .toList());
    }

    /** @param history newest first */
    public static String of(FencingReport fencing, List<FencingView> history) {
        return Json.HTML_SAFE.write(Json.object(
                "enabled", fencing.enabled(),
                "nodes", fencing.nodes().stream().map(Configurations::covered).toList(),
                "problems", fencing.problems(),
                "history", history.stream().map(Configurations::fencing).toList()));
    }

    private static Map<String, Object> covered(FencingReport.Target c) {
        return Json.object(
                "node", c.node(),
                "proved", c.verified(),
                "devices", c.devices().stream().map(Configurations::guard).toList());
    }

    private static Map<String, Object> guard(FencingReport.DeviceUse g) {
        return Json.object(
                "level",
                g.level(),
                "device",
                g.device(),
                "type",
                g.type(),
                "outlets",
                g.outlets(),
                "drivers",
                g.executors(),
                "provedBy",
                g.passed().stream().map(r -> r.node().value()).toList(),
                "provedAt",
                g.passed().stream().mapToLong(r -> r.at()).max().orElse(0),
                "failures",
                g.failed().stream().map(r -> r.node() + ": " + r.said()).toList());
    }

    private static Map<String, Object> fencing(FencingView f) {
        return Json.object(
                "target", f.target(),
                "how", f.how(),
                "device", f.device(),
                "executor", f.executor(),
                "outcome", f.outcome(),
                "reason", f.reason(),
                "started", f.started(),
                "ended", f.ended());
    }
}
