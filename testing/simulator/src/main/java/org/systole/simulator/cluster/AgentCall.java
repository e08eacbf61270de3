package org.systole.simulator.cluster;

import org.systole.api.model.NodeId;

/** A call to an agent, other than a recurring monitor, with the virtual milliseconds at which it begins and ends. */
public record AgentCall(NodeId node, String resource, String action, long begin, long end) {}
