package org.systole.core.settings;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.text.FileText;
import org.systole.cib.Element;

/** The syntax of {@code corosync.conf}: nested sections of {@code name: value} lines. */
public final class CorosyncConf {
    private static final int MAX_DEPTH = 16;

    private static final int MAX_ENTRIES = 1000;

    private CorosyncConf() {}

    /** Returns the sections as elements, with their settings as attributes. */
    public static Element parse(String source, List<String> lines) throws BadSettings {
        Deque<Element> open = new ArrayDeque<>(List.of(section("corosync", source, 1)));
        for (int number = 1; number <= lines.size(); number++) {
            String line = lines.get(number - 1).strip();
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            if (!FileText.isIntact(line)) {
                throw new BadSettings(source + ":" + number + ": the line " + FileText.NOT_TEXT);
            }
            if (open.peek().attributes().size() + open.peek().children().size() > MAX_ENTRIES) {
                throw error(open.peek(), "this section exceeds the limit of " + MAX_ENTRIES + " entries");
            }
            if (line.matches("[\\w-]+\\s*\\{") && open.size() <= MAX_DEPTH) {
                open.push(section(line.replace("{", "").strip(), source, number));
            } else if (line.equals("}") && open.size() > 1) {
                Element closed = open.pop();
                open.push(open.pop().and(closed));
            } else if (line.matches("[\\w.-]+\\s*:.*")) {
                String[] setting = line.split(":", 2);
                open.push(open.pop().with(setting[0].strip(), setting[1].strip()));
            } else {
                // The line is not quoted, because it may hold a key.
                throw new BadSettings(
                        source + ":" + number + ": expected 'NAME: VALUE', 'NAME {' or a matching '}', at most "
                                + MAX_DEPTH + " sections deep; check the file with: corosync -t");
            }
        }
        Element last = open.pop();
        if (!open.isEmpty()) {
            throw error(last, "the section '" + last.name() + "' is not closed; add '}'");
        }
        return last;
    }

    /** The cluster options that correspond to the quorum section, for this number of nodes. */
    public static SortedMap<String, String> clusterOptions(Element conf) {
        SortedMap<String, String> options = new TreeMap<>();
        for (String name : List.of("two_node", "auto_tie_breaker", "last_man_standing")) {
            boolean applies = name.equals("two_node") == (nodes(conf).size() == 2);
            if (applies && conf.childOrEmpty("quorum").attribute(name, "0").equals("1")) {
                options.put(name.replace('_', '-'), "true");
            }
        }
        return options;
    }

    /** The node names, which default to the host name of the first link. */
    public static List<String> nodeNames(Element conf) throws BadSettings {
        List<String> names = new ArrayList<>();
        for (Element node : nodes(conf)) {
            String name = node.attribute("name", node.attribute("ring0_addr", ""));
            if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}") || name.matches("[0-9.]+") || names.contains(name)) {
                throw error(node, "this node has no unique host name; add 'name:' with the output of its 'uname -n'");
            }
            names.add(name);
        }
        if (names.isEmpty()) {
            throw error(conf, "there is no nodelist; add one, or give NODE=ADDRESS arguments to systole configure");
        }
        return names;
    }

    static List<Element> nodes(Element conf) {
        return conf.childOrEmpty("nodelist").children("node").toList();
    }

    static BadSettings error(Element section, String message) {
        return new BadSettings(
                section.location().source() + ":" + section.location().line() + ": " + message);
    }

    private static Element section(String name, String source, int line) {
        return Element.of(name, Map.of(), List.of(), new Element.Location(source, line, 1));
    }

    /** The quorum settings with which other nodes would survive a partition under Systole. */
    public static List<String> quorumDifferences(Element conf) {
        List<String> found = new ArrayList<>();
        Element quorum = conf.childOrEmpty("quorum");
        if (quorum.child("device").isPresent()) {
            found.add("a quorum device is not supported; add its machine as a witness");
        }
        List<Element> byName = nodes(conf).stream()
                .sorted(Comparator.comparing(node -> node.attribute("name", "")))
                .toList();
        if (clusterOptions(conf).containsKey("auto-tie-breaker") && !byName.isEmpty()) {
            found.add("with auto-tie-breaker, the half without "
                    + byName.get(byName.size() - 1).attribute("name", "")
                    + " survives an even split, whereas Corosync keeps the half with the node id '"
                    + quorum.attribute("auto_tie_breaker_node", "lowest") + "'");
        }
        return found;
    }
}
