/**
 * The commands that wait for the cluster over several steps: drills, reboots, rebalancing and {@code --wait}.
 * They use operations, the status and the configuration commands.
 * Start reading at {@link org.systole.core.command.procedure.DrillCommand}.
 */
package org.systole.core.command.procedure;
