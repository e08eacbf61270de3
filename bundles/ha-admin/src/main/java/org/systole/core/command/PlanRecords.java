package org.systole.core.command;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.systole.api.model.NodeId;

/** The plans that the cluster has carried out, as the nodes that are here remember them. Thread-safe. */
public interface PlanRecords {
    /** Nothing is remembered: no node runs. */
    PlanRecords NONE = new PlanRecords() {
        @Override
        public List<Made> all() {
            return List.of();
        }

        @Override
        public Optional<byte[]> file(NodeId node, String name) {
            return Optional.empty();
        }
    };

    /** Oldest first. */
    List<Made> all();

    /**
     * A file that a node keeps with its plans, as it is there.
     *
     * @param name that of a plan's input, or {@link #LOG}
     */
    Optional<byte[]> file(NodeId node, String name);

    /** The file in which a node tells of plans and operations in Pacemaker's words. */
    String LOG = "pacemaker.log";

    /**
     * One plan.
     *
     * @param node who made it
     * @param input name of the file with what it was made of
     * @param at cluster time in seconds since the epoch
     * @param ended the same when nothing of it was left to do; 0 if that has not come, or another plan took its place
     * @param cause what it was made for
     * @param actions what was to be done, in order
     */
    record Made(NodeId node, String input, long at, long ended, String cause, List<String> actions) {
        public Made {
            Objects.requireNonNull(input);
            Objects.requireNonNull(cause);
            actions = List.copyOf(actions);
        }
    }
}
