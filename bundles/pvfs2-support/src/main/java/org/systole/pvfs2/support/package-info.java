/** Reads the configuration files of PVFS2, and finds its programs. The agent and the commands each embed a copy. */
package org.systole.pvfs2.support;
