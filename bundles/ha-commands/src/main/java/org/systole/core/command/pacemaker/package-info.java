/**
 * The commands that are compatible with Pacemaker and Corosync: their options, and their forms of output.
 * They call the same operations and queries as {@code systole}, and only the dispatcher uses them.
 * Start reading at {@link org.systole.core.command.pacemaker.CrmResource}.
 */
package org.systole.core.command.pacemaker;
