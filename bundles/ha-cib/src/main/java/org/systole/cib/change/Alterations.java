package org.systole.cib.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.cib.Element;
import org.systole.cib.verify.Secrets;

/** What differs between two configurations, object by object, for people. Secrets are never shown. */
public final class Alterations {
    /** Left empty, these mean nothing. */
    private static final Set<String> SETS =
            Set.of("instance_attributes", "meta_attributes", "utilization", "operations");

    /** The value of an element that only names something, such as a member. */
    private static final Element PRESENT = Element.of("present");

    private Alterations() {}

    /** The objects that differ, by kind and id, such as {@code primitive web}. */
    public static SortedSet<String> objects(Element before, Element after) {
        Map<String, Element> old = Difference.objects(before, after);
        Map<String, Element> now = Difference.objects(after, before);
        SortedSet<String> differ = new TreeSet<>(old.keySet());
        differ.addAll(now.keySet());
        differ.removeIf(key -> old.containsKey(key) && old.get(key).equals(now.get(key)));
        return differ;
    }

    /** The name under which the node with this id is listed; the id itself if no node has it. */
    public static String nameOfNode(Element cib, String id) {
        return cib.childOrEmpty("configuration")
                .childOrEmpty("nodes")
                .children("node")
                .filter(node -> node.id().equals(id))
                .findFirst()
                .flatMap(node -> node.attribute("uname"))
                .orElse(id);
    }

    /** One line for each value that differs, below its object: {@code +} came, {@code -} went, {@code ~} changed. */
    public static List<String> lines(Element before, Element after) {
        Map<String, Element> old = Difference.objects(before, after);
        Map<String, Element> now = Difference.objects(after, before);
        List<String> lines = new ArrayList<>();
        for (String key : objects(before, after)) {
            lines.add((!old.containsKey(key) ? "+ " : now.containsKey(key) ? "~ " : "- ") + key);
            values(old.get(key), now.get(key), lines);
        }
        return lines;
    }

    private static void values(Element old, Element now, List<String> lines) {
        if (now == null) {
            return; // it is gone with all it had
        }
        SortedMap<String, Element> before = new TreeMap<>();
        SortedMap<String, Element> after = new TreeMap<>();
        if (old != null) {
            flatten("", old, before);
        }
        flatten("", now, after);
        SortedSet<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        int size = lines.size();
        for (String name : names) {
            String was = text(before.get(name));
            String is = text(after.get(name));
            boolean same = before.containsKey(name) && before.get(name).equals(after.get(name));
            if (!same && (PRESENT.equals(before.get(name)) || PRESENT.equals(after.get(name)))) {
                lines.add("    " + name + ": " + (after.containsKey(name) ? "added" : "removed"));
            } else if (!same) {
                lines.add("    " + name + ": " + (was.equals(is) ? "changed" : was + " -> " + is));
            }
        }
        if (lines.size() == size) {
            lines.add("    only the order of elements, or sets without a value");
        }
    }

    private static String text(Element value) {
        return value == null ? "(none)" : value.attribute("shown", "");
    }

    /** Values by names that people know, each with the form in which it is shown. */
    private static void flatten(String prefix, Element element, Map<String, Element> out) {
        Element covered = Secrets.covered(element);
        if (element.name().equals("nvpair")) {
            String name = element.attribute("name", element.id());
            out.put(prefix + name, value(element.attribute("value", ""), covered.attribute("value", "")));
            return;
        }
        element.attributes().forEach((name, value) -> {
            if (!name.equals("id")) {
                out.put(prefix + name, value(value, covered.attribute(name, "")));
            }
        });
        for (Element child : element.children()) {
            flatten(prefix + title(child), child, out);
        }
        boolean bare = element.children().isEmpty()
                && element.attributes().keySet().stream().allMatch("id"::equals);
        if (bare && !prefix.isEmpty() && !SETS.contains(element.name())) {
            out.put(prefix.strip(), PRESENT);
        }
    }

    private static Element value(String value, String shown) {
        return Element.of("value", "value", value, "shown", shown);
    }

    /** What stands before the names of an element's values; empty for what people do not name. */
    private static String title(Element child) {
        return switch (child.name()) {
            case "nvpair", "operations", "instance_attributes" -> "";
            case "meta_attributes" -> "meta ";
            case "utilization" -> "utilization ";
            default -> child.name() + " " + child.id() + " ";
        };
    }
}
