/**
 * The subcommands of {@code systole} for nodes, plug-ins, users and test alerts.
 * They use the session and operations.
 * Start reading at {@link org.systole.core.command.administration.NodeRole}.
 */
package org.systole.core.command.administration;
