/**
 * What stands between every command and the cluster, to enforce the {@link org.systole.core.request.Rights} of the
 * caller. Decides only, without I/O. Start reading at {@link org.systole.core.command.access.GuardedCluster}.
 */
package org.systole.core.command.access;
