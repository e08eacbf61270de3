package org.systole.cib.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.systole.cib.ChangedRange;
import org.systole.cib.Element;

/** Says in a sentence which objects differ between two configurations. */
final class Difference {
    private Difference() {}

    static String sentence(Element before, Element after) {
        Map<String, Element> old = objects(before, after);
        Map<String, Element> now = objects(after, before);
        List<String> parts = new ArrayList<>();
        part("added", now.keySet().stream().filter(k -> !old.containsKey(k)).toList(), parts);
        part("removed", old.keySet().stream().filter(k -> !now.containsKey(k)).toList(), parts);
        part(
                "changed",
                now.keySet().stream()
                        .filter(k -> old.containsKey(k) && !old.get(k).equals(now.get(k)))
                        .toList(),
                parts);
        return parts.isEmpty() ? "changed the order of objects or the root" : String.join("; ", parts);
    }

    private static void part(String verb, List<String> objects, List<String> parts) {
        if (objects.isEmpty()) {
            return;
        }
        parts.add(verb + " " + Abridged.list(objects));
    }

    /** The objects that may differ in the other CIB, by kind and id, or a node's name; members count for their own. */
    static Map<String, Element> objects(Element cib, Element other) {
        Map<String, Element> out = new TreeMap<>();
        ChangedRange.trimmed(cib.childOrEmpty("configuration"), other.childOrEmpty("configuration"))
                .children()
                .forEach(section -> section.children().forEach(o -> object(o, out)));
        return out;
    }

    private static void object(Element object, Map<String, Element> out) {
        List<Element> nested = object.children().stream()
                .filter(c -> c.name().equals("primitive") || c.name().equals("group"))
                .toList();
        nested.forEach(n -> object(n, out));
        Element own = object.mapChildren(c -> nested.contains(c) ? Element.of(c.name(), "id", c.id()) : c);
        String name = object.name().equals("node") ? object.attribute("uname", object.id()) : object.id();
        out.put(object.name() + " " + name, own);
    }
}
