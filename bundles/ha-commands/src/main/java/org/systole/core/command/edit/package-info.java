/**
 * Creates, updates and deletes configuration objects from arguments in the style of pcs.
 * It edits a draft, and uses the session only to ask about agents; the caller submits the patch.
 * Start reading at {@link org.systole.core.command.edit.ObjectType}.
 */
package org.systole.core.command.edit;
