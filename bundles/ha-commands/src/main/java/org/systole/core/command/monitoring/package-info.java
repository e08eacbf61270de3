/**
 * The commands that show the cluster's status, problems, history and fence devices.
 * They read snapshots, and may use operations and the verification.
 * Start reading at {@link org.systole.core.command.monitoring.Status}.
 */
package org.systole.core.command.monitoring;
