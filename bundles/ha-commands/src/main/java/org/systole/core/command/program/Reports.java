package org.systole.core.command.program;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.systole.api.agent.AgentTemplate;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.FencingLine;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.console.Insight.Problem;
import org.systole.core.request.NotAllowed;

/** The report of a node's snapshot, and what an operator should be told first. */
final class Reports {
    private Reports() {}

    static ClusterReport of(Snapshot snapshot) {
        snapshot.excerpt().ifPresent(why -> {
            throw new NotAllowed(why);
        });
        List<FencingLine> fencing = snapshot.fencing().stream()
                .map(f -> new FencingLine(
                        f.target().value(),
                        f.how(),
                        f.device(),
                        f.executor(),
                        f.outcome(),
                        f.reason(),
                        f.started(),
                        f.ended()))
                .toList();
        return ClusterReport.of(
                snapshot.cib(),
                new ClusterReport.Surroundings(Product.NAME, Product.VERSION, notes(snapshot), fencing),
                snapshot.evaluationTime());
    }

    /** Why resources are not running: they are left alone, or no node offers their agent. */
    private static Map<String, String> notes(Snapshot snapshot) {
        Map<String, String> notes = new TreeMap<>();
        if (snapshot.agents().isEmpty()) {
            return notes;
        }
        Element resources = snapshot.cib().childOrEmpty("configuration").childOrEmpty("resources");
        resources
                .descendants()
                .filter(e -> e.name().equals("primitive"))
                .filter(p -> snapshot.agents().values().stream().noneMatch(a -> AgentTemplate.covers(a, agent(p))))
                .forEach(p -> notes.put(p.id(), "agent missing"));
        resources
                .descendants()
                .filter(e -> agent(e).equals("ocf:pacemaker:remote"))
                .forEach(p -> notes.put(p.id(), "remote nodes are not managed"));
        resources.children("bundle").forEach(b -> notes.put(b.id(), "bundles are not managed"));
        return notes;
    }

    static String agent(Element primitive) {
        String provider = primitive.attribute("provider", "");
        return primitive.attribute("class", "") + ":" + (provider.isEmpty() ? "" : provider + ":")
                + primitive.attribute("type", "");
    }

    /** What is wrong, worst first, in short sentences. */
    static List<String> problems(Snapshot snapshot, ClusterReport report) {
        return Problems.of(snapshot, report).stream().map(Problem::sentence).toList();
    }

    /** Lines below the text report: what it has no place for. */
    static String remarks(Snapshot snapshot, ClusterReport report) {
        List<String> lines = new ArrayList<>(snapshot.problems());
        lines.addAll(snapshot.plugins().problems());
        report.leftovers()
                .forEach(id -> lines.add("constraint " + id
                        + " is left over from a move or ban; crm_resource --clear -r RESOURCE removes it"));
        snapshot.plan().ifPresent(p -> lines.addAll(p.warnings()));
        if (lines.isEmpty()) {
            return "";
        }
        StringBuilder out = new StringBuilder("\nRemarks:\n");
        lines.forEach(l -> out.append("  * ").append(l).append('\n'));
        return out.toString();
    }
}
