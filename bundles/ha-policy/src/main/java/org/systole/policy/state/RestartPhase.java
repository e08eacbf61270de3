package org.systole.policy.state;

import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.ResourceId;

/**
 * What remains of a requested restart on one node. It is the value of a transient attribute of that node, so every
 * coordinator, dry run and saved CIB leads to the same plan.
 */
public enum RestartPhase {
    /** The instance has to stop, as if its definition had changed. */
    STOP,
    /** It has stopped, and sticks to the node as if it still ran there. */
    START;

    /** Precedes the ID of the instance's operation history. */
    public static final String PREFIX = "#restart-";

    public static String attribute(ResourceId resource) {
        return PREFIX + resource;
    }

    /** The restarts among a node's transient attributes. */
    public static SortedMap<ResourceId, RestartPhase> among(SortedMap<String, String> attributes) {
        SortedMap<ResourceId, RestartPhase> found = new TreeMap<>();
        attributes.subMap(PREFIX, PREFIX + Character.MAX_VALUE).forEach((name, value) -> {
            String id = name.substring(PREFIX.length());
            for (RestartPhase phase : values()) {
                if (phase.name().equals(value) && !id.isBlank()) {
                    found.put(new ResourceId(id), phase);
                }
            }
        });
        return found;
    }
}
