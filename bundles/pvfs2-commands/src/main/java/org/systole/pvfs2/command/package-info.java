/**
 * {@code systole pvfs2}, which creates and restarts PVFS2 servers, and their findings and problems.
 * They use batches, operations and the checks of PVFS2's files.
 * Start reading at {@link org.systole.pvfs2.command.Pvfs2Commands}.
 */
package org.systole.pvfs2.command;
