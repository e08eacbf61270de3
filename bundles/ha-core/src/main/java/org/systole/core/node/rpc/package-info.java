/**
 * Requests between nodes: forwarding proposals and operator requests to the coordinator, and their wire format. Does
 * not use the wiring in the parent package.
 * Start reading at {@link org.systole.core.node.rpc.Dispatch}.
 */
package org.systole.core.node.rpc;
