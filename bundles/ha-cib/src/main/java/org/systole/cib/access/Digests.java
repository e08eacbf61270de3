package org.systole.cib.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.cib.Element;
import org.systole.cib.InstanceIds;

/**
 * Digests of parameters in the operation history. With a secret covered or left out, that of its resource fits no more:
 * a plan would restart the resource, and whoever guesses could try the digest.
 */
public final class Digests {
    private Digests() {}

    /** What is shown of a document, without the digests that are made of what is not shown. */
    public static Element fitting(Element whole, Element shown) {
        Map<String, Element> before = byId(whole);
        Map<String, Element> after = byId(shown);
        Set<String> differ = new TreeSet<>();
        before.forEach((id, element) -> {
            if (!element.equals(after.get(id))) {
                differ.add(id);
            }
        });
        if (differ.isEmpty()) {
            return shown;
        }
        Set<String> resources = new TreeSet<>();
        before.forEach((id, element) -> {
            if (element.descendants().anyMatch(e -> refers(e, differ))) {
                resources.add(id);
            }
        });
        return shown.mapChildren(s -> s.name().equals("status") ? without(s, resources) : s);
    }

    private static boolean refers(Element element, Set<String> differ) {
        return differ.contains(element.id())
                || differ.contains(element.attribute("template", ""))
                || differ.contains(element.attribute("id-ref", ""));
    }

    /** Whatever has parameters, by its id. */
    private static Map<String, Element> byId(Element cib) {
        Map<String, Element> found = new TreeMap<>();
        cib.childOrEmpty("configuration")
                .childOrEmpty("resources")
                .descendants()
                .filter(e -> e.name().matches("primitive|template|instance_attributes"))
                .forEach(e -> found.put(e.id(), e));
        return found;
    }

    private static Element without(Element element, Set<String> resources) {
        if (!element.name().equals("lrm_resource")) {
            return element.mapChildren(c -> without(c, resources));
        }
        return resources.contains(InstanceIds.withoutNumber(element.id()))
                ? element.mapChildren(Digests::without)
                : element;
    }

    private static Element without(Element operation) {
        Element bare = operation;
        List<String> names = new ArrayList<>(operation.attributes().keySet());
        names.removeIf(name -> !name.matches("op-.*digest"));
        for (String name : names) {
            bare = bare.without(name);
        }
        return bare;
    }
}
