/**
 * The table of the subcommands of {@code systole}, the spellings of pcs, and the options that commands share.
 * It uses the session and the object types of {@code edit}, but no command.
 * Start reading at {@link org.systole.core.command.syntax.SubcommandTable}.
 */
package org.systole.core.command.syntax;
