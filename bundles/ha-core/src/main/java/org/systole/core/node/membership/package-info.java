/**
 * Changes of the voters that need the running node: admitting an invited machine, and recovery from a lost majority.
 * Does not use the wiring in the parent package.
 * Start reading at {@link org.systole.core.node.membership.Hosting}.
 */
package org.systole.core.node.membership;
