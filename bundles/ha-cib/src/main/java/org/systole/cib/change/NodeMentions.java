package org.systole.cib.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.cib.Element;

/**
 * What a configuration says of a node by its name: constraints, rules, fencing levels, permissions and the node's own
 * attributes. Fencing devices are left alone: on which plug a machine hangs is known only to who connected it.
 */
public final class NodeMentions {
    private static final String NODES = "nodes";
    /** A node that runs is not stopped by what was said of another one. */
    private static final List<String> OF_THE_MACHINE = List.of("standby", "maintenance");

    private final Element configuration;
    private final String old;
    private final String next;
    private final String oldId;
    private final String nextId;

    private NodeMentions(Element configuration, String old, String next) {
        this.configuration = configuration;
        this.old = old;
        this.next = next;
        this.oldId = node(old).map(Element::id).orElse(old);
        this.nextId = node(next).map(Element::id).orElse(oldId.equals(old) ? next : oldId);
    }

    /** The configuration where the next name stands for the old one; only one of the two is a node afterwards. */
    public static Element renamed(Element configuration, String old, String next) {
        return old.equals(next) ? configuration : new NodeMentions(configuration, old, next).renamed();
    }

    /** What would name the next instead of the old one, in words. */
    public static List<String> told(Element configuration, String old, String next) {
        NodeMentions mentions = new NodeMentions(configuration, old, next);
        List<String> all = new ArrayList<>();
        for (Element section : configuration.children()) {
            if (!section.name().equals(NODES)) {
                section.children().stream()
                        .filter(one -> !mentions.named(one).equals(one))
                        .map(one -> told(section.name(), one))
                        .forEach(all::add);
            }
        }
        mentions.node(old).stream()
                .flatMap(Element::descendants)
                .filter(e -> e.name().equals("nvpair"))
                .map(e -> "attribute " + e.attribute("name", "") + "=" + e.attribute("value", ""))
                .forEach(all::add);
        return all;
    }

    /** Fencing devices whose parameters name the node, with the parameter: {@code pdu (pcmk_host_map)}. */
    public static List<String> devices(Element configuration, String name) {
        return configuration
                .childOrEmpty("resources")
                .descendants()
                .filter(e -> e.attribute("class", "").equals("stonith"))
                .flatMap(device -> device.descendants()
                        .filter(e -> e.name().equals("nvpair"))
                        .filter(e -> List.of(e.attribute("value", "").split("[ ,;:\\t]+"))
                                .contains(name))
                        .map(e -> device.id() + " (" + e.attribute("name", "") + ")"))
                .toList();
    }

    private static String told(String section, Element one) {
        return switch (section) {
            case "constraints" -> "constraint " + one.id() + " of " + one.attribute("rsc", "its resources");
            case "fencing-topology" -> "fencing level " + one.id();
            case "acls" -> "permissions of role " + one.id();
            default -> "a rule of " + one.id();
        };
    }

    private Optional<Element> node(String name) {
        return configuration
                .childOrEmpty(NODES)
                .children("node")
                .filter(n -> n.attribute("uname", n.id()).equals(name))
                .findFirst();
    }

    private Element renamed() {
        Optional<Element> before = node(old);
        boolean both = node(next).isPresent();
        return configuration.mapChildren(section -> section.name().equals(NODES)
                ? section.mapChildren(n -> {
                    String name = n.attribute("uname", n.id());
                    if (name.equals(old)) {
                        return both ? null : named(n).with("id", nextId).with("uname", next);
                    }
                    return name.equals(next) && before.isPresent() ? heir(n, before.get()) : named(n);
                })
                : named(section));
    }

    /** The node with the attributes of the other behind its own, which go first. */
    private static Element heir(Element node, Element of) {
        Stream<Element> inherited = of.children().stream()
                .map(set -> set.mapChildren(pair -> OF_THE_MACHINE.contains(pair.attribute("name", "")) ? null : pair))
                .filter(set -> !set.children().isEmpty());
        return node.withChildren(
                Stream.concat(node.children().stream(), inherited).toList());
    }

    private Element named(Element e) {
        Element one = switch (e.name()) {
            case "rsc_location" -> with(e, "node", old, next);
            case "fencing-level" -> with(e, "target", old, next);
            case "expression" ->
                switch (e.attribute("attribute", "")) {
                    case "#uname" -> with(e, "value", old, next);
                    case "#id" -> with(e, "value", oldId, nextId);
                    default -> e;
                };
            case "acl_permission" -> permission(with(e, "reference", oldId, nextId));
            default -> e;
        };
        return one.children().isEmpty() ? one : one.mapChildren(this::named);
    }

    private static Element with(Element e, String attribute, String from, String to) {
        return e.attribute(attribute).filter(from::equalsIgnoreCase).isPresent() ? e.with(attribute, to) : e;
    }

    private Element permission(Element e) {
        return e.attribute("xpath")
                .map(path -> e.with("xpath", quoted(quoted(path, "'"), "\"")))
                .orElse(e);
    }

    private String quoted(String path, String quote) {
        return path.replace("@uname=" + quote + old + quote, "@uname=" + quote + next + quote)
                .replace("node[@id=" + quote + oldId + quote, "node[@id=" + quote + nextId + quote);
    }
}
