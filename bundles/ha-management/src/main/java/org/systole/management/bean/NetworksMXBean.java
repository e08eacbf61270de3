package org.systole.management.bean;

import java.util.List;
import java.util.Map;

/** The ways between the nodes. */
@Description("The networks between the nodes, as this node sees them")
public interface NetworksMXBean {
    @Description("Whether every network connects this node to all reachable nodes")
    boolean isWhole();

    @Description("For each network, the reachable nodes that cannot be reached over that network")
    Map<String, List<String>> getLost();
}
