package org.systole.api.cluster;

/**
 * A problem that {@code systole status} reports.
 *
 * @param code stable, such as {@code node-standby}; later versions add codes
 * @param severity {@code critical} or {@code warning}
 * @param subject the node, resource, device or alert; empty for the cluster
 * @param cause for people to read
 * @param remedy for people to read
 * @param acknowledged whether an operator has declared it intended, so that it does not count
 */
public record ClusterProblem(
        String code, String severity, String subject, String cause, String remedy, boolean acknowledged) {}
