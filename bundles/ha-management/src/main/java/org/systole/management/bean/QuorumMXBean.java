package org.systole.management.bean;

/** Whether there is a majority. */
@Description("Votes and quorum")
public interface QuorumMXBean {
    @Description("Whether this node is in a majority that follows an established leader")
    boolean isQuorate();

    @Description("Number of reachable nodes")
    int getVotes();

    @Description("Nodes in the configuration")
    int getExpectedVotes();

    @Description("Votes required for quorum")
    int getNeededVotes();

    @Description("How many more nodes can fail without losing quorum; negative without quorum")
    int getMargin();
}
