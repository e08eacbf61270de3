package org.systole.management.bean;

import java.util.List;

/** One primitive, group or clone. */
@Description("A resource of the cluster: a primitive, group or clone")
public interface ResourceMXBean {
    @Description("Id of the resource")
    String getId();

    @Description("primitive, group or clone")
    String getKind();

    @Description("The group or clone that contains the resource; empty for none")
    String getParent();

    @Description("The agent of a primitive, class:provider:type")
    String getAgent();

    @Description("Role: Started, Stopped, Promoted, Unpromoted, Starting, Stopping, Unreachable, Unknown;"
            + " for a group or clone also Partial")
    String getRole();

    @Description("Whether the resource serves its clients: every member of a group, and one whole copy of a clone")
    boolean isRunning();

    @Description("Nodes on which the resource is active")
    List<String> getNodes();

    @Description("Whether the resource is managed: the cluster starts and stops it")
    boolean isManaged();

    @Description("Whether the resource is disabled (stopped by an operator)")
    boolean isDisabled();

    @Description("Whether the resource has failed")
    boolean isFailed();

    @Description("Whether the resource is blocked until an operator intervenes")
    boolean isBlocked();

    @Description("Short reason why the resource is not running")
    String getNote();

    @Description("Fail count, summed over all nodes")
    long getFailCount();

    @Description("Ids of the member resources")
    List<String> getMembers();

    @Description("Length of the service's last outage after which it ran again, in milliseconds; -1 for none")
    long getLastRecoveryMillis();

    @Description("Seconds since that outage ended; -1 for none")
    long getLastRecoveryAge();

    @Description("Cause of that outage, such as node-lost or move; empty for none")
    String getLastRecoveryCause();

    @Description("Whether a drill caused that outage")
    boolean isLastRecoveryDrill();

    @Description("Enables the resource so that the cluster starts it")
    String start();

    @Description(value = "Stops the resource and keeps it stopped", prefer = "stopResource of type=Cluster")
    String stop();

    @Description("Moves the resource and waits for the move; leaves no constraint if it stays there without one")
    String move(@Description("name of the node") String node);

    @Description("Removes the constraints that move and ban created")
    String clear();

    @Description("Clears the resource's failures so that the cluster retries it")
    String cleanup();

    @Description("Makes the resource managed: the cluster starts and stops it")
    String manage();

    @Description("Makes the resource unmanaged: the cluster does not start or stop it")
    String unmanage();

    @Description("Bans the resource from a node until clear is called")
    String ban(@Description("name of the node") String node);

    @Description("Discards the resource's recorded state so that it is probed again")
    String refresh();

    @Description("Marks the resource as failed on a node so that the cluster recovers it")
    String fail(@Description("name of the node") String node);

    @Description("Moves the service to its failover target and back, which interrupts it; returns the measured phases")
    String failoverDrill();

    @Description("Fences the service's node, and moves the service back once that node has rejoined")
    String fenceDrill();

    @Description("Explains where the resource runs, or why it is not running")
    String why();

    @Description("Explains why the resource does or does not run on the given node")
    String whyOn(@Description("name of the node") String node);

    @Description("Shows the effect of an operation of this MBean without executing it")
    String dryRun(
            @Description(
                            "start, stop, move, clear, cleanup, manage, unmanage, ban, refresh, fail, failoverDrill or fenceDrill")
                    String verb,
            @Description("name of the node for move, ban and fail; otherwise empty") String node);
}
