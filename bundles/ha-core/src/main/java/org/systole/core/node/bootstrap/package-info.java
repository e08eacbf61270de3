/**
 * Checks before a node starts, and the search for the initial configuration. Does not use the wiring in the parent
 * package.
 * Start reading at {@link org.systole.core.node.bootstrap.Seeds}.
 */
package org.systole.core.node.bootstrap;
