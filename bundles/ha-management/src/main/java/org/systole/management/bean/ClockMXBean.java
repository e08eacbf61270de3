package org.systole.management.bean;

/** Time. */
@Description("This node's clock compared with cluster time, which failure expiry and rules use")
public interface ClockMXBean {
    @Description("How many seconds this node's clock is ahead of cluster time; negative if it is behind")
    long getAheadSeconds();

    @Description("Cluster time in seconds since the epoch")
    long getClusterTime();
}
