package org.systole.core.command.edit;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.systole.cib.Element;
import org.systole.cib.change.Authorship;
import org.systole.cib.settings.Scope;
import org.systole.cib.settings.Setting;
import org.systole.cib.settings.SettingsTable;
import org.systole.core.command.session.Refusal;

/** Reads and edits an object's name-value pairs. Sets with a rule are left alone. An empty value removes a pair. */
public enum NameValueSets {
    PARAMETERS("instance_attributes"),
    META("meta_attributes"),
    PROPERTIES("cluster_property_set");

    private final String elementName;

    NameValueSets(String elementName) {
        this.elementName = elementName;
    }

    private boolean isEditable(Element set) {
        return set.name().equals(elementName) && set.child("rule").isEmpty();
    }

    Map<String, String> read(Element owner) {
        Map<String, String> all = new LinkedHashMap<>();
        owner.children().stream()
                .filter(this::isEditable)
                .flatMap(set -> set.children("nvpair"))
                .forEach(pair -> all.putIfAbsent(pair.attribute("name", ""), pair.attribute("value", "")));
        return all;
    }

    /** Sets one pair of the resource with this id. */
    public void set(Draft draft, String resource, String name, String value) throws Refusal {
        draft.update(write(draft, draft.resources().resource(resource), Map.of(name, value)));
    }

    Element write(Draft draft, Element owner, Map<String, String> values) throws Refusal {
        if (values.isEmpty()) {
            return owner;
        }
        for (Element set : owner.children()) {
            if (isEditable(set)) {
                draft.requireUnshared(set);
            }
        }
        Element result = owner;
        for (Map.Entry<String, String> entry : values.entrySet()) {
            result = writeOne(draft, result, entry.getKey(), entry.getValue());
        }
        return result;
    }

    private Element writeOne(Draft draft, Element owner, String name, String value) {
        List<String> names = aliases(name);
        if (!value.isEmpty() && Collections.disjoint(read(owner).keySet(), names)) {
            return add(draft, owner, name, value);
        }
        UnaryOperator<Element> change = pair -> {
            if (!names.contains(pair.attribute("name", ""))) {
                return pair;
            }
            return value.isEmpty() ? null : unmarked(draft, pair).with("value", value);
        };
        return owner.mapChildren(set -> isEditable(set) ? set.mapChildren(change) : set);
    }

    /** A pair that an agent had written is the user's again, so that an export has its value. */
    private static Element unmarked(Draft draft, Element pair) {
        String id = pair.id();
        return id.endsWith(Authorship.AGENT_SUFFIX)
                ? pair.with("id", draft.generateId(id.substring(0, id.length() - Authorship.AGENT_SUFFIX.length())))
                : pair;
    }

    private List<String> aliases(String name) {
        return this == PARAMETERS
                ? List.of(name)
                : SettingsTable.find(this == META ? Scope.RESOURCE : Scope.CLUSTER, name)
                        .map(Setting::names)
                        .orElse(List.of(name));
    }

    private Element add(Draft draft, Element owner, String name, String value) {
        Optional<Element> existing =
                owner.children().stream().filter(this::isEditable).findFirst();
        Element set = existing.orElseGet(() -> Element.of(
                elementName,
                "id",
                draft.generateId(
                        this == PROPERTIES
                                ? "cib-bootstrap-options"
                                : owner.id().isEmpty() ? owner.name() + "-options" : owner.id() + "-" + elementName)));
        Element extended = set.and(
                Element.of("nvpair", "id", draft.generateId(set.id() + "-" + name), "name", name, "value", value));
        return existing.isPresent()
                ? owner.mapChildren(child -> child.equals(set) ? extended : child)
                : owner.and(extended);
    }

    /** The same for XML attributes, which is how operations and constraints store their options. */
    static Element writeAttributes(Element element, Map<String, String> values) {
        Element result = element;
        for (Map.Entry<String, String> entry : values.entrySet()) {
            result = entry.getValue().isEmpty()
                    ? result.without(entry.getKey())
                    : result.with(entry.getKey(), entry.getValue());
        }
        return result;
    }
}
