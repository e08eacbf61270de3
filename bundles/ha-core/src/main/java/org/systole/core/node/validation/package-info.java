/**
 * Checks of a configuration change against the agents, before it is proposed. Does not use the wiring in the parent
 * package.
 * Start reading at {@link org.systole.core.node.validation.ChangeCheck}.
 */
package org.systole.core.node.validation;
