package org.systole.management.bean;

import java.util.List;

/** Who is here. */
@Description("The nodes that this node can reach")
public interface MembershipMXBean {
    @Description("Reachable nodes, including this one")
    List<String> getPresent();

    @Description("Configured nodes that are unreachable")
    List<String> getAbsent();

    @Description("Number of reachable nodes")
    int getPresentNodes();

    @Description("The coordinator (DC); empty when there is none")
    String getCoordinator();

    @Description("Raft term; it never decreases")
    long getTerm();
}
