package org.systole.core.node.health;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.state.DiagnosticText;

/**
 * What a member sends to the leader, and what the leader answers.
 *
 * @param appliedIndex the last log entry that the sender's controller has seen
 * @param problems by node: the sender's own, and in an answer also those of all members
 */
record StatusReport(long appliedIndex, SortedMap<NodeId, List<String>> problems) {
    private static final int MAX_PROBLEMS_PER_NODE = 20;

    byte[] encode() {
        List<Element> lines = new ArrayList<>();
        problems.forEach((node, texts) -> texts.stream()
                .limit(MAX_PROBLEMS_PER_NODE)
                .map(text -> Element.of("problem", "node", node.value(), "text", DiagnosticText.sanitize(text)))
                .forEach(lines::add));
        Element report =
                Element.of("status", "applied", String.valueOf(appliedIndex)).withChildren(lines);
        return Xml.compact(report).getBytes(StandardCharsets.UTF_8);
    }

    static StatusReport decode(byte[] bytes) {
        try {
            Element report = Xml.parse("status report", new String(bytes, StandardCharsets.UTF_8));
            SortedMap<NodeId, List<String>> problems = new TreeMap<>();
            report.children("problem").forEach(line -> problems.computeIfAbsent(
                            new NodeId(line.attribute("node", "")), node -> new ArrayList<>())
                    .add(line.attribute("text", "")));
            return new StatusReport(Long.parseLong(report.attribute("applied", "0")), problems);
        } catch (Xml.Malformed e) {
            throw new IllegalArgumentException("unreadable message: " + e.getMessage(), e);
        }
    }
}
