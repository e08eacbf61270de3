package org.systole.core.plugin;

import org.systole.api.model.NodeId;

/** The content of a log entry about plug-ins. */
public sealed interface PluginChange {
    /** A node reports its plug-in files. */
    record Publish(NodeId node, ClusterPlugins.Inventory inventory) implements PluginChange {}

    /** Starts a rollout. */
    record Start(String id, PluginSet set) implements PluginChange {}

    /**
     * An event in one turn of a rollout.
     *
     * @param detail the cause of a failure; otherwise empty
     */
    record Progress(String id, int turn, Step step, String detail) implements PluginChange {}

    /** The events of a turn. The coordinator reports {@link #EXPIRED}, as does a node that runs no plug-ins. */
    enum Step {
        ACTIVATING,
        SUCCEEDED,
        FAILED,
        EXPIRED
    }
}
