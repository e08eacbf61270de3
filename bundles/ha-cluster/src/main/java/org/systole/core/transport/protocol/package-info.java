/**
 * Systole's own JGroups protocols, and its corrections of the stock ones: failure detection, merges, relaying and
 * retransmission. They use JGroups, and nothing else of the transport. Start reading at {@code SilenceWatch}, then
 * {@code GuardedGms}.
 */
package org.systole.core.transport.protocol;
