/**
 * The dispatcher of all programs, and {@code systole} with the declarations of its subcommands.
 * It uses the packages of all commands, but a subcommand never calls one of Pacemaker's commands.
 * Start reading at {@link org.systole.core.command.program.Commands}.
 */
package org.systole.core.command.program;
