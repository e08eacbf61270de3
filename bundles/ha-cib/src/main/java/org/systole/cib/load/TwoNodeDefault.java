package org.systole.cib.load;

import org.systole.cib.Element;

/** A new cluster of two nodes starts in two-node mode, unless its initial configuration sets the option itself. */
public final class TwoNodeDefault {
    private static final String OPTION = "two-node";

    private TwoNodeDefault() {}

    public static Element apply(Element cib, int nodes) {
        Element configuration = cib.childOrEmpty("configuration");
        Element options = configuration.childOrEmpty("crm_config");
        if (nodes != 2
                || options.descendants().anyMatch(e -> e.attribute("name", "").equals(OPTION))) {
            return cib;
        }
        Element pair = Element.of(
                "nvpair", "id", unusedId(cib, "cib-bootstrap-options-" + OPTION), "name", OPTION, "value", "true");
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
