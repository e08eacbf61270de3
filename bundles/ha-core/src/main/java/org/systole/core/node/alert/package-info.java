/**
 * Alert delivery across coordinators, and the alerts that no Raft log entry causes. Does not use the wiring in the
 * parent package.
 * Start reading at {@link org.systole.core.node.alert.AlertRounds}.
 */
package org.systole.core.node.alert;
