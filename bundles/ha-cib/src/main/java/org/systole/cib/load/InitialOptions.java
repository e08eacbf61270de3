package org.systole.cib.load;

import org.systole.cib.Element;

/** The options that a new cluster gets, unless its configuration sets them. Stored clusters keep the defaults. */
public final class InitialOptions {
    private InitialOptions() {}

    public static Element apply(Element cib, int nodes) {
        return setIfAbsent(TwoNodeDefault.apply(cib, nodes), "no-quorum-grace", "30s");
    }

    static Element setIfAbsent(Element cib, String name, String value) {
        Element configuration = cib.childOrEmpty("configuration");
        Element options = configuration.childOrEmpty("crm_config");
        if (options.descendants().anyMatch(e -> e.attribute("name", "").equals(name))) {
            return cib;
        }
        Element pair = Element.of(
                "nvpair", "id", unusedId(cib, "cib-bootstrap-options-" + name), "name", name, "value", value);
        Element changed = options.children("cluster_property_set")
                .filter(set -> set.child("rule").isEmpty() && !set.id().isEmpty())
                .findFirst()
                .map(first -> options.mapChildren(set -> set.equals(first) ? set.and(pair) : set))
                .orElseGet(() ->
                        options.and(Element.of("cluster_property_set", "id", unusedId(cib, "cib-bootstrap-options"))
                                .and(pair)));
        return cib.replacing(configuration.replacing(changed));
    }

    private static String unusedId(Element cib, String id) {
        return cib.descendants().anyMatch(element -> element.id().equals(id)) ? unusedId(cib, id + "-1") : id;
    }
}
