/**
 * The one JGroups channel: its stack, its sockets, the heartbeats, and requests between nodes. It uses the packages
 * {@code encryption} and {@code protocol}, and is the only place for {@code JChannel}. Start reading at
 * {@code Messenger}.
 */
package org.systole.core.transport;
