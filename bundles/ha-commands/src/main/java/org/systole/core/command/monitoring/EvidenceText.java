package org.systole.core.command.monitoring;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.systole.core.status.EvidenceChain.Link;

/** Prints the evidence for the failover of a service, node by node. */
public final class EvidenceText {
    private static final int MAX_NODES = 8;

    private EvidenceText() {}

    static String of(List<Link> links) {
        Map<String, List<Link>> byNode =
                links.stream().collect(Collectors.groupingBy(Link::node, LinkedHashMap::new, Collectors.toList()));
        StringBuilder out = new StringBuilder();
        byNode.values().stream().limit(MAX_NODES).forEach(ofNode -> {
            Link first = ofNode.getFirst();
            out.append(first.target() ? "Evidence for a failover to " : "Evidence on ")
                    .append(first.node())
                    .append(":\n");
            ofNode.forEach(link -> out.append(line(link)));
        });
        if (byNode.size() > MAX_NODES) {
            out.append("For the evidence of the other " + (byNode.size() - MAX_NODES) + " nodes, name one of them.\n");
        }
        return out.toString();
    }

    private static String line(Link link) {
        String age = age(link);
        return "  %-9s  %-8s  %s%s\n"
                .formatted(link.verdict().key(), link.name(), link.text(), age.isEmpty() ? "" : " (" + age + ")");
    }

    /** Empty if the link has none. */
    public static String age(Link link) {
        return link.maxAge().map(age -> "at most " + roundedUp(age) + " ago").orElse("");
    }

    private static String roundedUp(Duration age) {
        long seconds = Math.ceilDiv(age.toMillis(), 1000);
        return seconds < 60 ? seconds + " s" : Math.ceilDiv(seconds, 60) + " min";
    }
}
