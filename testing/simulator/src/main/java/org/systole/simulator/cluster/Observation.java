package org.systole.simulator.cluster;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;

/**
 * Something that happened on a machine. The checks judge by these, and not by the cluster's own records.
 *
 * @param at virtual milliseconds
 * @param resource empty unless it concerns a service
 */
public record Observation(long at, Kind kind, NodeId node, String resource, String detail) {
    /** What happened. The comments describe the detail. */
    public enum Kind {
        /** An agent was called, except for a recurring monitor: the action, or {@code probe}. */
        CALLED,
        /** A call has failed: the action, which is {@code probe} or {@code monitor} for these. */
        FAILED,
        STARTED,
        STOPPED,
        PROMOTED,
        DEMOTED,
        /** The service has arrived by live migration: the node from which it came. */
        MIGRATED,
        /** The service has ended without a stop: why. */
        DIED,
        /** A fence device has accepted a command: {@code off}, {@code on}, {@code disconnect} or {@code connect}. */
        FENCE_COMMAND,
        /** A fabric device has switched: {@code connected} or {@code disconnected}. */
        STORAGE,
        /** The cause: {@code fault}, {@code fencing}, {@code operator}, {@code watchdog} or {@code reset}. */
        POWER_LOST,
        BOOTED,
        PROCESS_STARTED,
        /** Systole's process has ended: {@code clean}, or why else. */
        PROCESS_ENDED,
        /** The node cannot be reached by some other node: why. */
        UNREACHABLE
    }

    public boolean is(Kind other, String otherDetail) {
        return kind == other && detail.equals(otherDetail);
    }

    @Override
    public String toString() {
        String what = kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return Stream.of(node.value(), what, resource, detail)
                .filter(word -> !word.isEmpty())
                .collect(Collectors.joining(" "));
    }
}
