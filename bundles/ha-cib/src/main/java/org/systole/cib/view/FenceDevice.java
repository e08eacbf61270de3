package org.systole.cib.view;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.TargetRole;

/**
 * A fence device with its template, references and rules resolved. Get one from {@link FenceDevices}.
 *
 * @param parameters all instance attributes; may hold secrets
 * @param banned the nodes that must not use the device
 */
public record FenceDevice(
        Primitive primitive, SortedMap<String, String> parameters, FenceTargets targets, SortedSet<NodeId> banned) {
    public FenceDevice {
        parameters = Collections.unmodifiableSortedMap(parameters);
        banned = Collections.unmodifiableSortedSet(new TreeSet<>(banned));
    }

    public String id() {
        return primitive.id().value();
    }

    public String type() {
        return primitive.type();
    }

    /** Whether it may be used: its own or inherited {@code target-role} is not Stopped. */
    public boolean enabled() {
        return primitive.targetRole() != TargetRole.STOPPED;
    }

    /**
     * Whether it has {@code provides=unfencing}. No other capability exists, so a mistyped value counts too, and so
     * does an instance attribute: overlooking either would reconnect a fenced node.
     */
    public boolean providesUnfencing() {
        return !primitive.meta("provides", "").isBlank()
                || !parameters.getOrDefault("provides", "").isBlank();
    }

    /** The value of {@code fencing-kind}; empty if it is not set. */
    public String declaredKind() {
        return primitive.meta(FenceAgentClass.KIND, "");
    }

    public FenceAgentClass agentClass() {
        return FenceAgentClass.of(type(), parameters, declaredKind());
    }

    /** Leaves the parameters out. */
    @Override
    public String toString() {
        return id();
    }
}
