package org.systole.core.alert;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.ClusterEvent.Kind;
import org.systole.cib.view.Alert;

/**
 * Which events an alert is for. {@code <select>} names groups of them, as Pacemaker has them; the meta attributes
 * {@code kinds}, {@code nodes}, {@code resources} and {@code severity} narrow it down. Without either it is for all.
 */
record Selection(Alert.Filter filter) {
    /** Changes of attributes are frequent, so an alert has to ask for them. */
    boolean asksForAttributes() {
        return filter.groups().contains("attributes")
                || filter.kinds().stream().anyMatch(k -> isOf(Kind.ATTRIBUTE_CHANGED, k));
    }

    boolean takes(ClusterEvent event) {
        Kind kind = event.kind();
        return filter.enabled()
                && among(filter.groups(), group(kind)::equals)
                && among(filter.kinds(), k -> isOf(kind, k))
                && (kind != Kind.ATTRIBUTE_CHANGED
                        || among(
                                filter.attributes(),
                                a -> a.equals(event.details().get("attribute_name"))))
                && (event.node().isEmpty() || among(filter.nodes(), event.node()::equals))
                && (event.resource().isEmpty() || among(filter.resources(), r -> isPartOf(event, r)))
                && Severity.of(event).compareTo(Severity.of(filter.severity())) >= 0;
    }

    private static boolean isOf(Kind kind, String word) {
        return kind.key().equals(word) || kind.key().startsWith(word + ".");
    }

    private static boolean among(List<String> words, Predicate<String> right) {
        return words.isEmpty() || words.stream().anyMatch(right);
    }

    private static boolean isPartOf(ClusterEvent event, String resource) {
        return event.resource().replaceFirst(":[0-9]+$", "").equals(resource)
                || event.details().getOrDefault("group", "").equals(resource);
    }

    /** What Pacemaker has no group for is for those who choose no groups. */
    private static String group(Kind kind) {
        return switch (kind) {
            case NODE_JOINED, NODE_LOST, NODE_LEFT -> "nodes";
            case NODE_FENCED, FENCING_FAILED -> "fencing";
            case RESOURCE_STARTED, RESOURCE_STOPPED, RESOURCE_FAILED, RESOURCE_BLOCKED -> "resources";
            case ATTRIBUTE_CHANGED -> "attributes";
            case NETWORK_LOST,
                    NETWORK_BACK,
                    QUORUM_GAINED,
                    QUORUM_LOST,
                    CONFIGURATION_CHANGED,
                    PROBLEM_RAISED,
                    PROBLEM_CLEARED,
                    COORDINATOR_CHANGED -> "";
        };
    }

    /** How soon somebody has to look. */
    enum Severity {
        INFO,
        WARNING,
        CRITICAL;

        /** What is no severity leaves nothing out: rather a message too many. */
        static Severity of(String word) {
            return Arrays.stream(values())
                    .filter(s -> s.name().equalsIgnoreCase(word))
                    .findFirst()
                    .orElse(INFO);
        }

        static Severity of(ClusterEvent event) {
            return switch (event.kind()) {
                case PROBLEM_RAISED, PROBLEM_CLEARED -> of(event.details().getOrDefault("severity", "warning"));
                case NODE_LOST, FENCING_FAILED, QUORUM_LOST, RESOURCE_BLOCKED -> CRITICAL;
                case NODE_FENCED, NETWORK_LOST, RESOURCE_FAILED -> WARNING;
                case ATTRIBUTE_CHANGED,
                        NODE_JOINED,
                        NODE_LEFT,
                        NETWORK_BACK,
                        QUORUM_GAINED,
                        RESOURCE_STARTED,
                        RESOURCE_STOPPED,
                        CONFIGURATION_CHANGED,
                        COORDINATOR_CHANGED -> INFO;
            };
        }
    }
}
