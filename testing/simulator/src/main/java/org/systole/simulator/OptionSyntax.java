package org.systole.simulator;

import java.time.Instant;
import java.util.List;
import org.systole.cib.Element;

/** Rewrites the cluster options with aliases, rules and scores. No accepted form disables fencing. */
final class OptionSyntax {
    static final int FORMS = 5;

    private static final String WINDOW = "<cluster_property_set id='window'><rule id='window-rule' score='0'>"
            + "<date_expression id='window-date' operation='lt' end='%s'/></rule>"
            + "<nvpair id='window-pair' name='%s' value='%s'/></cluster_property_set>";

    private OptionSyntax() {}

    /**
     * A {@code <crm_config>} to replace the present one.
     *
     * @param form from 0 to {@link #FORMS}, exclusive
     * @param now cluster time in seconds
     */
    static Element rewritten(Element configuration, int form, long now) {
        Element others = configuration
                .childOrEmpty("crm_config")
                .children("cluster_property_set")
                .filter(set -> set.id().equals("options"))
                .findFirst()
                .orElseThrow()
                .mapChildren(pair -> pair.attribute("name", "").endsWith("-enabled") ? null : pair);
        Element enabled = others.and(pair("fencing-enabled", "yes"));
        Element leftover = pair("stonith-enabled", "false");
        List<Element> sets = switch (form) {
            case 0 -> List.of(enabled);
            case 1 -> List.of(enabled.and(leftover));
            case 2 -> List.of(window(now - 3600, "stonith-enabled", "false"), others);
            case 3 -> List.of(window(now + 5, "maintenance-mode", "true"), enabled);
            default ->
                List.of(
                        Element.of("cluster_property_set", "id", "old").and(leftover.with("id", "old-pair")),
                        others.with("score", "10").and(pair("stonith-enabled", "true")));
        };
        return Element.of("crm_config").withChildren(sets);
    }

    private static Element window(long end, String name, String value) {
        return Changes.xml(WINDOW, Instant.ofEpochSecond(end), name, value);
    }

    private static Element pair(String name, String value) {
        return Element.of("nvpair", "id", "o-" + name, "name", name, "value", value);
    }
}
