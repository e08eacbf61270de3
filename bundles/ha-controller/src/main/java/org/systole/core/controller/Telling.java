package org.systole.core.controller;

import org.systole.api.notify.ClusterEvent;
import org.systole.cib.Element;
import org.systole.core.controller.event.Effect.Say;
import org.systole.core.controller.event.Effect.Say.Level;
import org.systole.core.state.ResourceFacts;

/**
 * How the log tells what happens in the cluster: in one line each, with a code that {@code docs/reference/messages.md}
 * explains.
 * Of a group the last member that starts, or stops, stands for all; the others are details.
 */
final class Telling {
    private Telling() {}

    /** @param index place in the log, as the same may happen again, and a mere repetition is held back */
    static Say of(ClusterEvent event, ResourceFacts facts, long index) {
        Element group = facts.group(event.details().getOrDefault("group", "")).orElseGet(() -> Element.of("none"));
        boolean part = !group.id().isEmpty() && !isLast(event, group);
        String all = group.id().isEmpty() || part ? "" : ", together with the rest of " + group.id();
        String text = event.title() + all + " (" + index + ")";
        return switch (event.kind()) {
            case NODE_JOINED -> Say.info((isAttempt(event) ? "SY-1004 " : "SY-1001 ") + text);
            case NODE_LOST -> isAttempt(event) ? Say.info("SY-1003 " + text) : Say.warn("SY-1002 " + text);
            case NODE_FENCED, NODE_LEFT -> Say.info("SY-1005 " + text);
            case FENCING_FAILED -> Say.warn("SY-1006 " + text);
            case RESOURCE_STARTED -> new Say(part ? Level.DEBUG : Level.INFO, "SY-1007 " + text);
            case RESOURCE_STOPPED -> new Say(part ? Level.DEBUG : Level.INFO, "SY-1008 " + text);
            case RESOURCE_FAILED -> Say.warn("SY-1009 " + event.title() + " (" + index + ")");
            case ATTRIBUTE_CHANGED,
                    NETWORK_LOST,
                    NETWORK_BACK,
                    QUORUM_GAINED,
                    QUORUM_LOST,
                    RESOURCE_BLOCKED,
                    CONFIGURATION_CHANGED,
                    PROBLEM_RAISED,
                    PROBLEM_CLEARED,
                    COORDINATOR_CHANGED -> Say.debug(text);
        };
    }

    /** Somebody is being fenced or switched on, which is announced as what it is about. */
    private static boolean isAttempt(ClusterEvent event) {
        return event.title().startsWith(ClusterEvents.FENCING) || event.title().startsWith(ClusterEvents.UNFENCING);
    }

    private static boolean isLast(ClusterEvent event, Element group) {
        long last = event.kind() == ClusterEvent.Kind.RESOURCE_STARTED
                ? group.children("primitive").count()
                : 1;
        return event.details().getOrDefault("member", "").equals(String.valueOf(last));
    }
}
