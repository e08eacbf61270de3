package org.systole.core.node.health;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.Wait;
import org.systole.core.node.health.RecentReports.Report;
import org.systole.core.state.report.DiagnosticText;

/**
 * What a member sends to the leader, and what the leader answers.
 *
 * @param appliedIndex the last log entry that the sender's controller has seen
 * @param nodes the sender's own report, and in an answer also the recent reports of the other members
 */
record StatusReport(long appliedIndex, SortedMap<NodeId, Report> nodes) {
    private static final int MAX_PROBLEMS_PER_NODE = 20;
    private static final int MAX_WAITS = 40;

    byte[] encode() {
        List<Element> children = new ArrayList<>();
        nodes.forEach((node, report) -> children.add(Element.of(
                        "node",
                        "name",
                        node.value(),
                        "age-ms",
                        String.valueOf(report.age().toMillis()))
                .withChildren(Stream.concat(
                                truncate(node, report.problems()).stream().map(StatusReport::encode),
                                report.waits().stream().limit(MAX_WAITS).map(StatusReport::encode))
                        .toList())));
        Element status =
                Element.of("status", "applied", String.valueOf(appliedIndex)).withChildren(children);
        return Xml.compact(status).getBytes(StandardCharsets.UTF_8);
    }

    private static Element encode(Problem problem) {
        Element line = Element.of("problem", "text", DiagnosticText.sanitize(problem.cause()))
                .with("code", problem.code().key())
                .with("subject", problem.subject());
        return problem.equals(problem.withGeneralRemedy())
                ? line
                : line.with("remedy", DiagnosticText.sanitize(problem.remedy()));
    }

    /** A node of 0.3.0 ignores this element. It gets the waits that are problems as such. */
    private static Element encode(Wait wait) {
        return Element.of("wait", "kind", wait.kind().key(), "nodes", String.join(" ", wait.nodes()))
                .with("text", DiagnosticText.sanitize(wait.reason()))
                .with(
                        "until",
                        wait.deadline()
                                .map(end -> String.valueOf(end.getEpochSecond()))
                                .orElse(""))
                .with("remedy", DiagnosticText.sanitize(wait.remedy()))
                .withChildren(wait.resources().stream()
                        .map(resource -> Element.of("resource", "id", resource.value()))
                        .toList());
    }

    private static List<Problem> truncate(NodeId node, List<Problem> problems) {
        if (problems.size() <= MAX_PROBLEMS_PER_NODE) {
            return problems;
        }
        List<Problem> sorted = problems.stream().sorted(Problem.CAUSES_FIRST).toList();
        List<Problem> kept = new ArrayList<>(sorted.subList(0, MAX_PROBLEMS_PER_NODE - 1));
        kept.add(ProblemCode.STATUS_INCOMPLETE.of(
                node, (problems.size() - kept.size()) + " more problems; run 'systole status' on " + node));
        return kept;
    }

    static StatusReport decode(byte[] bytes) {
        try {
            Element status = Xml.parse("status report", new String(bytes, StandardCharsets.UTF_8));
            SortedMap<NodeId, Report> nodes = new TreeMap<>();
            status.children("node").forEach(node -> nodes.put(new NodeId(node.attribute("name", "")), report(node)));
            return new StatusReport(Long.parseLong(status.attribute("applied", "0")), nodes);
        } catch (Xml.Malformed e) {
            throw new IllegalArgumentException("unreadable message: " + e.getMessage(), e);
        }
    }

    private static Report report(Element node) {
        return new Report(
                Duration.ofMillis(Long.parseLong(node.attribute("age-ms", "0"))),
                node.children("problem")
                        .map(line -> problem(line, node.attribute("name", "")))
                        .toList(),
                node.children("wait").flatMap(StatusReport::knownWait).toList());
    }

    private static Stream<Wait> knownWait(Element line) {
        return Stream.of(Wait.Kind.values())
                .filter(kind -> kind.key().equals(line.attribute("kind", "")))
                .map(kind -> new Wait(
                        kind,
                        Stream.of(line.attribute("nodes", "").split(" "))
                                .filter(name -> !name.isEmpty())
                                .toList(),
                        line.attribute("text", ""),
                        line.attribute("until")
                                .filter(end -> end.matches("[0-9]{1,15}"))
                                .map(end -> Instant.ofEpochSecond(Long.parseLong(end))),
                        line.attribute("remedy", ""),
                        line.children("resource")
                                .map(resource -> new ResourceId(resource.id()))
                                .toList()));
    }

    private static Problem problem(Element line, String node) {
        Problem problem = ProblemCode.parse(line.attribute("code", ""))
                .orElse(ProblemCode.OTHER)
                .of(line.attribute("subject", node), line.attribute("text", ""));
        return line.attribute("remedy").map(problem::withRemedy).orElse(problem);
    }
}
