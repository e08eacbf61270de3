/**
 * Evidence that members make progress: the exchange of status reports, and the reaction to a stalled controller or Raft
 * log. Does not use the wiring in the parent package.
 * Start reading at {@link org.systole.core.node.health.StatusExchange}.
 */
package org.systole.core.node.health;
