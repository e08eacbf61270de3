package org.systole.management.bean;

import java.util.List;
import java.util.SortedMap;

/** One node. */
@Description("A node of the cluster")
public interface NodeMXBean {
    @Description("Name of the node")
    String getName();

    @Description("Id of the node in the configuration")
    String getId();

    @Description("State as crm_mon shows it, such as online, standby, UNCLEAN (offline)")
    String getState();

    @Description("Whether the node is a member")
    boolean isOnline();

    @Description("Whether the node is in standby, in which it runs no resources")
    boolean isStandby();

    @Description("Whether the node is in maintenance mode")
    boolean isMaintenance();

    @Description("Whether the node is unclean: it is unreachable and may still run resources")
    boolean isUnclean();

    @Description("Whether the node is joining")
    boolean isPending();

    @Description("Whether the node is the coordinator (DC)")
    boolean isCoordinator();

    @Description("Whether the local node can reach the node")
    boolean isPresent();

    @Description("Whether this is the local node")
    boolean isLocal();

    @Description("Primitives that are active on the node")
    List<String> getResources();

    @Description("Node attributes")
    SortedMap<String, String> getAttributes();

    @Description("Resource agents available on the node")
    List<String> getAgents();

    @Description(value = "Puts the node into standby", prefer = "standbyNode of type=Cluster")
    String standby();

    @Description("Takes the node out of standby")
    String online();

    @Description(
            value = "Drains the node: stops or moves its resources so that it can leave",
            prefer = "drainNode of type=Cluster")
    String drain();

    @Description(value = "Fences the node and leaves it powered off", prefer = "fence of type=Fencing")
    String fence();

    @Description(value = "Fences the node and powers it on again", prefer = "reboot of type=Fencing")
    String reboot();

    @Description(
            value = "Confirms that the node is down and runs nothing; a false confirmation can corrupt data",
            prefer = "confirm of type=Fencing")
    String confirmDown();

    @Description("Puts the node into maintenance mode; its resources stay as they are until resume")
    String maintain();

    @Description("Takes the node out of maintenance mode")
    String resume();

    @Description("Shows the effect of an operation of this MBean without executing it")
    String dryRun(@Description("standby, online, drain, fence, reboot, confirmDown, maintain or resume") String verb);
}
