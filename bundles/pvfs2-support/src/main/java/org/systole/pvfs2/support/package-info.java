/**
 * Reads the configuration files of PVFS2, and finds its programs. It uses only the JDK, and the agent and the commands
 * each embed a copy. Start reading at {@link org.systole.pvfs2.support.Pvfs2Parser}.
 */
package org.systole.pvfs2.support;
