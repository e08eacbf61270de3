package org.systole.cib.view;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.cib.Element;
import org.systole.cib.view.rule.RuleContext;

/**
 * An {@code <alert>} with its rules, scores and references resolved.
 *
 * @param path the type of a notifier, or a program
 * @param recipients never empty: an alert without any has one with an empty id and value
 */
public record Alert(String id, String path, Filter filter, List<Recipient> recipients) {
    public Alert {
        recipients = List.copyOf(recipients);
    }

    /** The alerts of a {@code <configuration>}, in document order. */
    public static List<Alert> allOf(Element configuration, RuleContext context) {
        return AlertReader.read(configuration, context);
    }

    /** The last part of the path. A deployed notifier of this type delivers the alert. */
    public String notifierType() {
        return path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf(':')) + 1);
    }

    /**
     * A recipient, with the alert's values where it has none of its own.
     *
     * @param parameters the instance attributes; may hold secrets
     * @param filter applies in addition to the alert's
     * @param timestampFormat as for date(1)
     * @param digest events within this time are sent as one message; zero for none
     */
    public record Recipient(
            String id,
            String value,
            SortedMap<String, String> parameters,
            Filter filter,
            Duration timeout,
            String timestampFormat,
            Duration digest) {
        public Recipient {
            parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
        }
    }

    /**
     * Which events are wanted. An empty list or text excludes nothing.
     *
     * @param groups the children of {@code <select>} without their prefix, such as {@code nodes}
     * @param attributes the names in {@code <select_attributes>}
     */
    public record Filter(
            boolean enabled,
            List<String> groups,
            List<String> attributes,
            List<String> kinds,
            List<String> nodes,
            List<String> resources,
            String severity) {
        public Filter {
            groups = List.copyOf(groups);
            attributes = List.copyOf(attributes);
            kinds = List.copyOf(kinds);
            nodes = List.copyOf(nodes);
            resources = List.copyOf(resources);
        }
    }
}
