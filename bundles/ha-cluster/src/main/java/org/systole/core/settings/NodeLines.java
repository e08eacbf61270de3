package org.systole.core.settings;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;

/**
 * Keeps the lines of an {@code ha.cf} true that name nodes, when nodes come and go. All other lines, and comments, stay
 * as they are written. Whose address a {@code ucast} line has is said by its comment.
 */
public final class NodeLines {
    private final Collection<NodeId> nodes;
    private final Map<NodeId, List<String>> addresses;
    private final Set<NodeId> named = new LinkedHashSet<>();
    private final List<String> kept = new ArrayList<>();
    /** Directive and device of each network, in the order of the file. */
    private final List<String> media;

    private NodeLines(List<String> lines, Collection<NodeId> nodes, Map<NodeId, List<String>> addresses) {
        this.nodes = nodes;
        this.addresses = addresses;
        this.media = lines.stream()
                .map(NodeLines::words)
                .filter(words -> words.size() > 1 && isMedium(words.get(0)))
                .map(words -> words.get(0) + " " + words.get(1))
                .distinct()
                .toList();
    }

    /**
     * The lines for these nodes.
     *
     * @param addresses where those are reached that came later, or have another address, one for each network
     */
    public static List<String> of(List<String> lines, Collection<NodeId> nodes, Map<NodeId, List<String>> addresses) {
        NodeLines made = new NodeLines(lines, nodes, addresses);
        lines.forEach(made::keep);
        List<NodeId> missing =
                nodes.stream().filter(node -> !made.named.contains(node)).toList();
        nodes.forEach(made::reach);
        missing.forEach(node -> made.insert("node", "node " + node));
        return made.kept;
    }

    /** The same lines for a machine whose network devices have other names. */
    public static List<String> renamed(List<String> lines, Map<String, String> devices) {
        return lines.stream()
                .map(line -> {
                    List<String> words = words(line);
                    String device = words.size() > 1 && isMedium(words.get(0)) ? words.get(1) : "";
                    return devices.containsKey(device)
                            ? line.replaceFirst(
                                    "(\\s*\\S+\\s+)\\S+",
                                    "$1" + java.util.regex.Matcher.quoteReplacement(devices.get(device)))
                            : line;
                })
                .toList();
    }

    private static boolean isMedium(String directive) {
        return directive.equals("mcast") || directive.equals("ucast");
    }

    /** Without the comment; the directive in lower case. A no-break space separates words too. */
    static List<String> words(String line) {
        String content = line.split("#", 2)[0].replaceAll("\\h", " ").strip();
        if (content.isEmpty()) {
            return List.of();
        }
        List<String> words = new ArrayList<>(Arrays.asList(content.split("\\s+")));
        words.set(0, words.get(0).toLowerCase(Locale.ROOT));
        return words;
    }

    private void keep(String line) {
        List<String> words = words(line);
        String directive = words.isEmpty() ? "" : words.get(0);
        switch (directive) {
            case "node", "physical" -> keepNames(line, words);
            case "ucast" -> {
                String comment = line.contains("#")
                        ? line.substring(line.indexOf('#') + 1).strip()
                        : "";
                boolean gone =
                        comment.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}") && !nodes.contains(new NodeId(comment));
                if (!gone) {
                    kept.add(moved(line, words, comment));
                }
            }
            default -> kept.add(line);
        }
    }

    /** The line with the address that its node has now. */
    private String moved(String line, List<String> words, String comment) {
        int network = words.size() > 2 ? media.indexOf("ucast " + words.get(1)) : -1;
        List<String> at = comment.isEmpty() ? List.of() : addresses.getOrDefault(new NodeId(comment), List.of());
        return network < 0 || network >= at.size() || at.get(network).equals(words.get(2))
                ? line
                : media.get(network) + " " + at.get(network) + " # " + comment;
    }

    /** {@code physical} without a name means all, so the last name takes the line along. */
    private void keepNames(String line, List<String> words) {
        List<String> names = words.subList(1, words.size());
        List<String> left =
                names.stream().filter(name -> nodes.contains(new NodeId(name))).toList();
        if (words.get(0).equals("node")) {
            left.forEach(name -> named.add(new NodeId(name)));
        }
        if (left.size() == names.size()) {
            kept.add(line);
        } else if (!left.isEmpty()) {
            kept.add(words.get(0) + " " + String.join(" ", left));
        }
    }

    /** One {@code ucast} line for each network that has such lines. */
    private void reach(NodeId node) {
        List<String> at = addresses.getOrDefault(node, List.of());
        Set<String> known = kept.stream()
                .map(NodeLines::words)
                .filter(words -> words.size() > 2 && words.get(0).equals("ucast"))
                .map(words -> words.get(2))
                .collect(Collectors.toSet());
        for (int network = 0; network < media.size() && network < at.size(); network++) {
            if (media.get(network).startsWith("ucast ") && !known.contains(at.get(network))) {
                insert(media.get(network), media.get(network) + " " + at.get(network) + " # " + node);
            }
        }
    }

    /** Behind the last line that begins with these words, or at the end. */
    private void insert(String behind, String line) {
        int place = kept.size();
        for (int i = 0; i < kept.size(); i++) {
            if ((String.join(" ", words(kept.get(i))) + " ").startsWith(behind + " ")) {
                place = i + 1;
            }
        }
        kept.add(place, line);
    }
}
