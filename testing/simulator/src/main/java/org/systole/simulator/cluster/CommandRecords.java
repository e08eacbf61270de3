package org.systole.simulator.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.core.command.AuditTrail;
import org.systole.core.request.Verb;

/** What the commands and the nodes have written, and the files of the operator. */
public final class CommandRecords {
    /** The operator has them on every node. */
    public final SortedMap<String, String> files = new TreeMap<>();

    /** The version of the configuration with which the story began. */
    public long configuredEpoch;

    final List<AuditTrail.Kept> audit = new ArrayList<>();
    final List<Listener> listeners = new ArrayList<>();

    /** Follows the commands and the nodes. */
    public interface Listener {
        /** A node has written a line to its log file or to the audit log. */
        default void logged(NodeId node, String line) {}

        /** A request of the user's command was accepted. */
        default void accepted(String user, Verb request) {}

        /** {@code systole reboot} runs its command, or the reboot program. */
        default void rebooting(NodeId node) {}
    }

    public void listen(Listener listener) {
        listeners.add(listener);
    }

    void logged(NodeId node, String line) {
        listeners.forEach(listener -> listener.logged(node, line));
    }
}
