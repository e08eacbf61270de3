/**
 * {@code systole pvfs2 setup} and {@code systole pvfs2 apply}, which create and restart PVFS2 servers.
 * They use batches, operations and the checks of PVFS2's files.
 * Start reading at {@link org.systole.pvfs2.command.Pvfs2Setup}.
 */
package org.systole.pvfs2.command;
