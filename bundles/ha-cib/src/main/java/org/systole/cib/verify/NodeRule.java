package org.systole.cib.verify;

import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.verify.Finding.Mistake;
import org.systole.support.NameSeries;
import org.systole.support.Nearest;

/** Nodes: each name once; what is said of a node is said of one that exists, where the nodes are known. */
final class NodeRule implements Rule {
    @Override
    public void check(Document document, Report report) {
        Map<String, Occurrence> seen = new TreeMap<>();
        document.all("node").forEach(n -> {
            String name = n.element().attribute("uname", "");
            if (seen.putIfAbsent(name, n) != null) {
                report.error(
                        "duplicate-node",
                        n,
                        n.text() + " is a second node named " + name,
                        "node names must be unique; remove one of them");
            }
        });
        SortedSet<String> nodes = nodes(document);
        if (!nodes.isEmpty()) {
            nodes.addAll(remote(document));
            document.all("rsc_location")
                    .forEach(l -> l.element().attribute("node").ifPresent(n -> known(l, n, nodes, report)));
            document.all("expression")
                    .filter(e -> e.element().attribute("attribute", "").equals("#uname"))
                    .filter(e -> e.element().attribute("operation", "").matches("eq|ne"))
                    .filter(e ->
                            e.element().attribute("value-source", "literal").equals("literal"))
                    .forEach(e -> e.element().attribute("value").ifPresent(n -> known(e, n, nodes, report)));
            document.all("fencing-level")
                    .forEach(l -> l.element().attribute("target").ifPresent(n -> known(l, n, nodes, report)));
        }
    }

    /** The nodes the configuration lists and those the caller knows. */
    static SortedSet<String> nodes(Document document) {
        SortedSet<String> out = new TreeSet<>(document.known().nodes());
        document.all("node")
                .filter(n -> !n.element().attribute("type", "").matches("ping|remote"))
                .flatMap(n -> n.element().attribute("uname").stream())
                .forEach(out::add);
        return out;
    }

    /** Names of the nodes that resources bring along: remote nodes, guests, and the replicas of bundles. */
    private static SortedSet<String> remote(Document document) {
        SortedSet<String> out = new TreeSet<>();
        document.all("primitive").filter(p -> MembersRule.connects(document, p)).forEach(p -> out.add(p.id()));
        document.all("nvpair")
                .filter(MembersRule::guest)
                .flatMap(n -> n.element().attribute("value").stream())
                .forEach(out::add);
        document.all("node")
                .filter(n -> n.element().attribute("type", "").equals("remote"))
                .forEach(n -> out.add(n.element().attribute("uname", "")));
        document.all("bundle").forEach(b -> replicas(b.element()).forEach(out::add));
        return out;
    }

    private static Stream<String> replicas(Element bundle) {
        int count = bundle.children().stream()
                .flatMap(c -> Stream.of("replicas", "promoted-max", "masters").flatMap(a -> c.attribute(a).stream()))
                .filter(n -> n.matches("[0-9]{1,3}"))
                .mapToInt(Integer::parseInt)
                .max()
                .orElse(1);
        return IntStream.range(0, count).mapToObj(i -> bundle.id() + "-" + i);
    }

    private static void known(Occurrence at, String node, SortedSet<String> nodes, Report report) {
        if (nodes.stream().noneMatch(n -> n.equalsIgnoreCase(node))) {
            // A file is often applied before all of its nodes have joined, and the names of nodes resemble each other.
            boolean misspelled = Nearest.to(node, nodes).isPresent() && !NameSeries.continues(node, nodes);
            Mistake otherwise = at.name().equals("expression") ? Mistake.NONE : Mistake.POSSIBLE;
            report.mistake(
                    "unknown-node",
                    at,
                    at.text() + " refers to the unknown node " + node,
                    "known nodes: " + String.join(", ", nodes) + "; "
                            + Nearest.hint(node, nodes, "correct the name, or add the node"),
                    misspelled ? Mistake.CERTAIN : otherwise);
        }
    }
}
