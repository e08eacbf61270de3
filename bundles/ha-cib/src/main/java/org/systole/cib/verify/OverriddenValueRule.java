package org.systole.cib.verify;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.systole.cib.Element;
import org.systole.cib.view.rule.Score;

/** Finds options, defaults and attributes that never apply, because a set without a rule takes precedence. */
final class OverriddenValueRule implements Rule {
    private static final List<String> OBJECTS =
            List.of("node", "primitive", "template", "group", "clone", "master", "bundle");
    private static final Comparator<Occurrence> PRECEDENCE = Comparator.comparing(
                    (Occurrence set) -> !set.id().equals("cib-bootstrap-options"))
            .thenComparingInt(set -> -Score.of(set.element().attribute("score", "0"), 0));

    @Override
    public void check(Document document, Report report) {
        for (String name : List.of("crm_config", "rsc_defaults", "op_defaults")) {
            document.section(name)
                    .ifPresent(section -> checkSets(section.children().toList(), report));
        }
        for (String name : List.of("nodes", "resources")) {
            document.section(name).ifPresent(section -> checkObjects(section, report));
        }
    }

    private static void checkObjects(Occurrence parent, Report report) {
        parent.children()
                .filter(object -> OBJECTS.contains(object.element().name()))
                .forEach(object -> {
                    for (String name : List.of("instance_attributes", "meta_attributes", "utilization")) {
                        List<Occurrence> sets = object.children(name).toList();
                        if (sets.size() > 1) {
                            checkSets(sets, report);
                        }
                    }
                    checkObjects(object, report);
                });
    }

    private static void checkSets(List<Occurrence> sets, Report report) {
        Map<String, Occurrence> effective = new TreeMap<>();
        for (Occurrence set : sets.stream().sorted(PRECEDENCE).toList()) {
            for (Occurrence pair :
                    set.children("nvpair").filter(OverriddenValueRule::hasValue).toList()) {
                String name = pair.element().attribute("name", "");
                Occurrence winner = effective.get(name);
                if (winner == null && set.element().child("rule").isEmpty()) {
                    effective.put(name, pair);
                } else if (winner != null && !value(winner).equals(value(pair))) {
                    String other = winner.parent().orElseThrow().id();
                    report.warning(
                            "overridden-value",
                            pair,
                            pair.text() + " has no effect, because the set " + other + " also sets " + name
                                    + " and takes precedence",
                            "change or remove " + name + " in " + other);
                }
            }
        }
    }

    private static boolean hasValue(Occurrence pair) {
        Element element = pair.element();
        return element.attribute("name").isPresent() && !value(pair).equals("#default");
    }

    private static String value(Occurrence pair) {
        return pair.element().attribute("value", "#default");
    }
}
