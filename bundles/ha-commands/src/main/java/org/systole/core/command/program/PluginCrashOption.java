package org.systole.core.command.program;

import java.util.ArrayList;
import java.util.List;
import org.systole.cib.Element;
import org.systole.core.status.PluginCrash;

/** Keeps the record of crashes out of exports and edits, so that an old file neither suspends nor resumes a call. */
final class PluginCrashOption {
    private static final String SECTION = "crm_config";

    private PluginCrashOption() {}

    /** The {@code <configuration>} without the record. */
    static Element removeFrom(Element configuration) {
        return configuration.mapChildren(section -> section.name().equals(SECTION)
                ? section.mapChildren(set -> set.mapChildren(pair -> isRecord(pair) ? null : pair))
                : section);
    }

    /** The wanted {@code <configuration>} with the record of the current one, in the same place. */
    static Element carryOver(Element current, Element wanted) {
        Element result = removeFrom(wanted);
        for (Element set : current.childOrEmpty(SECTION).children()) {
            for (int i = 0; i < set.children().size(); i++) {
                if (isRecord(set.children().get(i))) {
                    result = result.replacing(insert(result.childOrEmpty(SECTION), set, i));
                }
            }
        }
        return result;
    }

    private static Element insert(Element section, Element source, int index) {
        Element pair = source.children().get(index);
        if (section.children().stream().noneMatch(set -> set.id().equals(source.id()))) {
            return section.and(source.withChildren(List.of(pair)));
        }
        return section.mapChildren(set -> {
            List<Element> pairs = new ArrayList<>(set.children());
            if (set.id().equals(source.id())) {
                pairs.add(Math.min(index, pairs.size()), pair);
            }
            return set.withChildren(pairs);
        });
    }

    private static boolean isRecord(Element pair) {
        return pair.attribute("name", "").equals(PluginCrash.OPTION);
    }
}
