/**
 * What follows from heartbeats: which networks reach which node, and who is gone for certain before the ordinary limit
 * is over. Values and times in, verdicts out; the sockets are in {@code transport}. Start reading at
 * {@link org.systole.core.heartbeat.Detector}.
 */
package org.systole.core.heartbeat;
