/**
 * Threads whose failure ends the node's process, and the orderly shutdown of executors. This package uses only the JDK.
 * Start reading at {@link org.systole.core.thread.EssentialThread}.
 */
package org.systole.core.thread;
