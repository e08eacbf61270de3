package org.systole.api.cluster;

import java.util.Objects;

/**
 * One difference between two states of the cluster.
 *
 * @param type the type of the corresponding JMX notification, such as {@code org.systole.node.lost} or
 *     {@code org.systole.resource.started}. Later versions may add types.
 * @param subject the name of the node or resource; empty if the change concerns the whole cluster
 * @param message one sentence for people; its wording may change
 */
public record ClusterChange(String type, String subject, String message) {
    public ClusterChange {
        Objects.requireNonNull(type);
        Objects.requireNonNull(subject);
        Objects.requireNonNull(message);
    }
}
