/**
 * Facilities of the local machine that the node, the commands and the console share. Uses only the plug-in API.
 * Start reading at {@link org.systole.core.host.Processors}.
 */
package org.systole.core.host;
