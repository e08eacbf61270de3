/**
 * {@code systole file}, and what an agent's own commands need to change a file that must be identical on all nodes.
 * Start reading at {@link org.systole.core.command.file.FileRollout}.
 */
package org.systole.core.command.file;
