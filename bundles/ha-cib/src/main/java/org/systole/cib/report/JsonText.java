package org.systole.cib.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.systole.cib.Element;
import org.systole.support.Json;

/**
 * The XML report as JSON. Attributes become members: truth values and whole numbers as such, all else as strings.
 * Lists of the report become arrays of objects that say in {@code "element"} what they are; other children become
 * members by name.
 */
public final class JsonText {
    private static final Set<String> LISTS = Set.of(
            "nodes",
            "resources",
            "node_attributes",
            "node_history",
            "failures",
            "fence_history",
            "bans",
            "tickets",
            "modifications",
            "allocations",
            "utilizations",
            "allocations_utilizations",
            "actions",
            "transition");

    private static final Set<String> HOLDERS =
            Set.of("resource", "group", "clone", "bundle", "replica", "node", "resource_history", "object");

    private JsonText() {}

    /** The element as one JSON object on one line, ending with a line feed. */
    public static String of(Element root) {
        return Json.PLAIN.write(object(root, false)) + "\n";
    }

    /** The element as an object that says in {@code "element"} what it is. */
    public static Json.Members named(Element element) {
        return object(element, true);
    }

    private static Json.Members object(Element element, boolean named) {
        List<Map.Entry<String, Object>> members = new ArrayList<>();
        if (named) {
            members.add(member("element", element.name()));
        }
        element.attributes().forEach((name, value) -> members.add(member(name, value)));
        if (HOLDERS.contains(element.name()) && !element.children().isEmpty()) {
            members.add(Map.entry("children", array(element.children())));
        } else {
            for (Element child : element.children()) {
                Object value = LISTS.contains(child.name()) ? array(child.children()) : object(child, false);
                members.add(Map.entry(child.name(), value));
            }
        }
        return new Json.Members(members);
    }

    private static List<Json.Members> array(List<Element> elements) {
        return elements.stream().map(JsonText::named).toList();
    }

    private static Map.Entry<String, Object> member(String name, String value) {
        boolean bare = value.equals("true") || value.equals("false") || value.matches("-?(0|[1-9][0-9]{0,17})");
        boolean isName = name.equals("id") || name.equals("name") || name.equals("value") || name.equals("version");
        return Map.entry(name, bare && !isName ? new Json.Raw(value) : value);
    }
}
