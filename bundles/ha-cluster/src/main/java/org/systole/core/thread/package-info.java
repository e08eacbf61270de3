/**
 * Threads whose failure ends the node's process. This package uses only the JDK. Start reading at
 * {@link org.systole.core.thread.EssentialThread}.
 */
package org.systole.core.thread;
