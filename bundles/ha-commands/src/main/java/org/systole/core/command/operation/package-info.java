/**
 * The operations that {@code systole} and Pacemaker's commands both call, such as a move, a cleanup or a fencing.
 * They take values, read no arguments, and make every change through the session.
 * Start reading at {@link org.systole.core.command.operation.ResourceMoves}.
 */
package org.systole.core.command.operation;
