/**
 * The rules by which releases before 0.3.0 applied entries, as overrides of today's, so that their Raft logs still give
 * the same state. Pure and frozen: it uses {@code state}, and only the node's {@code LogMachine} uses it.
 * Start reading at {@code Replay}.
 */
package org.systole.core.replay;
