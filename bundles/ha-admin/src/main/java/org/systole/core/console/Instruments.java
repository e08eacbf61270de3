package org.systole.core.console;

import java.util.List;
import java.util.Map;
import org.osgi.annotation.versioning.ProviderType;

/**
 * What a node knows of the machinery below the services. An OSGi service of the node; thread-safe. It answers from
 * what this node knows and asks nobody. For those who may see everything but secrets.
 */
@ProviderType
public interface Instruments {
    /** By name of the network, the nodes that it does not connect with this one although another network does. */
    Map<String, List<String>> lostNetworks();

    /** How many seconds this node's clock is ahead of cluster time. */
    long clockAheadSeconds();

    /** The operations under way, on all nodes. */
    List<Activity> underWay();

    /**
     * What each node found when it last looked at each fencing device; one that nobody has looked at has one line,
     * too.
     */
    List<Device> devices();

    /** The versions of the configuration that this node remembers, newest first. */
    List<Version> versions(int most);

    /** Whether this node has not yet had quorum and a pause in the cluster's operations. Cheap enough to poll. */
    default boolean isStarting() {
        return false;
    }

    /** The plug-ins of all nodes. */
    default PluginView plugins() {
        return PluginView.NONE;
    }

    /** By node, what it has passed to {@link #publishJmxSubscribers} since it booted. */
    Map<String, String> jmxSubscribers();

    /** Tells the other nodes which JMX clients wait for this node's notifications. Does not wait. */
    void publishJmxSubscribers(String connections);

    /**
     * An operation under way.
     *
     * @param since seconds since the epoch
     */
    record Activity(String resource, String node, String operation, long since) {}

    /**
     * A fencing device as a node sees it.
     *
     * @param type of its driver
     * @param node who looked; empty if nobody has, or not since its parameters changed
     * @param usable whether it answered that node as it should
     * @param covers the nodes whose outlets were read, or that it lists
     * @param said why it is not usable, or what was read
     * @param at seconds since the epoch; 0 for never
     */
    record Device(String id, String type, String node, boolean usable, List<String> covers, String said, long at) {
        public Device {
            covers = List.copyOf(covers);
        }
    }

    /**
     * A version of the configuration.
     *
     * @param version as {@code systole config} takes it
     * @param at seconds since the epoch
     * @param client the program it was made with
     * @param what the objects that changed
     */
    record Version(String version, long at, String user, String client, String what, String reason) {}
}
