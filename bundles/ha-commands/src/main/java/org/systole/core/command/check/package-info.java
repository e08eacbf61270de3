/**
 * Finds the mistakes in a change of the configuration, and what it does to running services, whichever command made it.
 * It reads a snapshot and the agents' metadata, and prints nothing.
 * Start reading at {@link org.systole.core.command.check.ProposedChange}.
 */
package org.systole.core.command.check;
