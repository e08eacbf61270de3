package org.systole.core.state.outage;

import java.util.List;
import java.util.Map;
import org.systole.api.model.ResourceId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.state.report.LostCarriers;

/** What a resource on one node means to the clients of its service. */
enum InstanceActivity {
    INACTIVE,
    STARTING,
    RUNNING,
    PROMOTING,
    PROMOTED,
    DEMOTING,
    STOPPING,
    FAILED,
    /** It runs, but its network device has no carrier. */
    NO_CARRIER,
    /** The check of a composite service runs, but has no result, or reports that it cannot check. */
    UNCHECKED,
    /** It may be running, and will be probed. */
    UNKNOWN,
    /** It may be running on a node that is to be fenced. */
    UNREACHABLE;

    static InstanceActivity of(ClusterState state, NodeRecord node, ResourceId resource) {
        ResourceRecord record = node.resources().get(resource);
        if (record == null) {
            return INACTIVE;
        }
        InstanceActivity recorded = of(record);
        if (recorded == RUNNING && isCheck(state, resource) && !hasPassed(record)) {
            recorded = UNCHECKED;
        }
        return switch (node.life()) {
            case ONLINE -> recorded == RUNNING && lacksCarrier(state, node, resource) ? NO_CARRIER : recorded;
            case DOWN -> node.drained() && record.runs() ? recorded : INACTIVE; // unmanaged resources stay
            case UNCLEAN, UNSEEN -> recorded == INACTIVE ? INACTIVE : UNREACHABLE;
        };
    }

    static boolean isCheck(ClusterState state, ResourceId resource) {
        return state.level() >= LogLevel.COMPOSITE_SERVICES
                && state.view().composites().isCheck(resource);
    }

    private static boolean hasPassed(ResourceRecord record) {
        return monitors(record).stream().anyMatch(line -> line.rc() == 0 && line.asExpected());
    }

    private static boolean lacksCarrier(ClusterState state, NodeRecord node, ResourceId resource) {
        return state.level() >= LogLevel.UNREACHABLE_OUTAGES
                && LostCarriers.reason(node, resource).isPresent();
    }

    private static InstanceActivity of(ResourceRecord record) {
        String pending = record.pending().map(p -> p.intent().operation()).orElse("");
        if (pending.equals("stop")) {
            return STOPPING;
        }
        if (record.known().failed() && !passesMonitorsAgain(record)) {
            return FAILED;
        }
        return switch (pending) {
            case "start" -> STARTING;
            case "promote" -> PROMOTING;
            case "demote" -> DEMOTING;
            default -> of(record.known());
        };
    }

    private static InstanceActivity of(Known known) {
        return switch (known) {
            case UNHEARD, STOPPED -> INACTIVE;
            case UNKNOWN, STRAY -> UNKNOWN;
            case STARTED, SENT, ARRIVING, FAILED -> RUNNING;
            case PROMOTED, FAILED_PROMOTED -> PROMOTED;
        };
    }

    /** With {@code on-fail=ignore}, or without management, a failed resource can recover without an operation. */
    private static boolean passesMonitorsAgain(ResourceRecord record) {
        List<OperationRecord> monitors = monitors(record);
        // A failed operation other than a recurring monitor removes these lines.
        return !monitors.isEmpty() && monitors.stream().allMatch(OperationRecord::asExpected);
    }

    private static List<OperationRecord> monitors(ResourceRecord record) {
        return record.history().entrySet().stream()
                .filter(line -> line.getValue().intervalMillis() > 0
                        && line.getKey().endsWith("_monitor_" + line.getValue().intervalMillis()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Whether it serves clients, who may need the promoted role. */
    boolean serves(boolean needsPromotion) {
        return this == PROMOTED || (!needsPromotion && (this == RUNNING || this == PROMOTING || this == DEMOTING));
    }
}
