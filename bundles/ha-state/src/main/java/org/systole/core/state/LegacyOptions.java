package org.systole.core.state;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.systole.cib.Element;

/**
 * Cluster options as nodes below {@link LogLevel#RESOLVED_OPTIONS} read them: the first pair with exactly that name,
 * without rules, scores, references or aliases. Old entries are replayed with it, so it must never change.
 */
final class LegacyOptions {
    private static final Pattern POSITIVE_DURATION = Pattern.compile("0*[1-9][0-9]*\\s*(ms|msec|s|sec|m|min|h|hr)?");

    private final Element section;

    /** Takes the {@code <configuration>} element. */
    LegacyOptions(Element configuration) {
        this.section = configuration.childOrEmpty("crm_config");
    }

    boolean isTrue(String name, boolean byDefault) {
        return value(name).map(ClusterState::isTrue).orElse(byDefault);
    }

    boolean reliesOnWatchdogs() {
        String text = value("stonith-watchdog-timeout").orElse("0").strip();
        return text.startsWith("-") || POSITIVE_DURATION.matcher(text).matches();
    }

    private Optional<String> value(String name) {
        for (Element set : section.children()) {
            for (Element pair : set.name().equals("cluster_property_set") ? set.children() : List.<Element>of()) {
                if (pair.name().equals("nvpair") && pair.attribute("name", "").equals(name)) {
                    return pair.attribute("value");
                }
            }
        }
        return Optional.empty();
    }
}
