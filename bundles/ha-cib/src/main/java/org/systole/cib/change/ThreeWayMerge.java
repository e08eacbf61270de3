package org.systole.cib.change;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.systole.cib.Element;

/** Applies the changes of a draft to a newer version of its base. Where both have changed the same, the draft wins. */
public final class ThreeWayMerge {
    private ThreeWayMerge() {}

    public static Element of(Element base, Element draft, Element current) {
        if (draft.equals(base)) {
            return current;
        }
        Map<String, Element> old = byKey(base);
        Map<String, Element> mine = byKey(draft);
        Map<String, Element> theirs = byKey(current);
        // Children that cannot be told apart are not merged, so that nothing typed is lost.
        if (current.equals(base) || mine.size() < draft.children().size()) {
            return draft;
        }
        List<Element> children = new ArrayList<>();
        for (String key : isReordered(old, mine) ? order(mine, theirs) : order(theirs, mine)) {
            Element was = old.get(key);
            if (mine.containsKey(key) && theirs.containsKey(key)) {
                Element own = mine.get(key);
                children.add(was == null ? added(own, theirs.get(key)) : of(was, own, theirs.get(key)));
            } else if (mine.containsKey(key) && !mine.get(key).equals(was)) {
                children.add(mine.get(key));
            } else if (theirs.containsKey(key) && was == null) {
                children.add(theirs.get(key));
            }
        }
        return withAttributes(base, draft, current).withChildren(children);
    }

    /** Both may have added the same section or set, but two objects of one name are not parts of a whole. */
    private static Element added(Element mine, Element theirs) {
        boolean collects = mine.id().isEmpty() || mine.name().matches(".*_attributes|cluster_property_set|utilization");
        return collects ? of(Element.of(mine.name()), mine, theirs) : mine;
    }

    private static Element withAttributes(Element base, Element draft, Element current) {
        Set<String> names = new LinkedHashSet<>(draft.attributes().keySet());
        names.addAll(base.attributes().keySet());
        Element merged = current;
        for (String name : names) {
            String value = draft.attributes().get(name);
            if (!Objects.equals(value, base.attributes().get(name))) {
                merged = value == null ? merged.without(name) : merged.with(name, value);
            }
        }
        return merged;
    }

    private static Map<String, Element> byKey(Element parent) {
        Map<String, Element> children = new LinkedHashMap<>();
        for (Element child : parent.children()) {
            String name = child.name().equals("nvpair") ? child.attribute("name", child.id()) : child.id();
            children.put(child.name() + " " + name, child);
        }
        return children;
    }

    private static boolean isReordered(Map<String, Element> old, Map<String, Element> now) {
        return !old.keySet().stream()
                .filter(now::containsKey)
                .toList()
                .equals(now.keySet().stream().filter(old::containsKey).toList());
    }

    /** The keys of the first, and each further key of the second after its predecessor there. */
    private static List<String> order(Map<String, Element> first, Map<String, Element> second) {
        Map<String, List<String>> followers = new LinkedHashMap<>();
        String anchor = "";
        for (String key : second.keySet()) {
            if (first.containsKey(key)) {
                anchor = key;
            } else {
                followers.computeIfAbsent(anchor, _ -> new ArrayList<>()).add(key);
            }
        }
        List<String> keys = new ArrayList<>(followers.getOrDefault("", List.of()));
        for (String key : first.keySet()) {
            keys.add(key);
            keys.addAll(followers.getOrDefault(key, List.of()));
        }
        return keys;
    }
}
