/**
 * The registry through which the parts of a node receive requests, report problems and shut down. It knows none of
 * them. Start reading at {@link org.systole.core.node.service.NodeServices}.
 */
package org.systole.core.node.service;
