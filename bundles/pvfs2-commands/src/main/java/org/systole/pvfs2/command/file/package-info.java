/**
 * Reads and checks the configuration file of a PVFS2 file system.
 * It uses the session to read files, and no command.
 * Start reading at {@link org.systole.pvfs2.command.file.Pvfs2File}.
 */
package org.systole.pvfs2.command.file;
