package org.systole.core.controller.fencing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import org.systole.api.model.NodeId;
import org.systole.cib.view.FenceAgentClass;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.state.DeviceReport;

/**
 * Selects the devices that this node checks to notice a failure soon. A check may run a program, so each device is
 * checked by as few nodes as can show that each of its targets can be fenced. Each node has its own moment in the
 * period, because many devices accept only one login at a time.
 */
final class RoutineDeviceChecks {
    static final long PERIOD_SECONDS = 45;
    static final int MAX_PER_PERIOD = 4;

    private final Knowledge known;
    private long period = Long.MIN_VALUE;

    RoutineDeviceChecks(Knowledge known) {
        this.known = known;
    }

    /** Returns devices once in each period, beginning with those whose last check began first. */
    List<Device> due(ToLongFunction<Device> lastChecked) {
        List<NodeId> members = known.state.fullMembers();
        long offset = members.indexOf(known.self()) * PERIOD_SECONDS / Math.max(1, members.size());
        long previous = period;
        period = Math.floorDiv(known.at() - offset, PERIOD_SECONDS);
        if (previous == period || previous == Long.MIN_VALUE || !known.state.fencingEnabled()) {
            return List.of();
        }
        List<Device> all = known.fencingDevices().all();
        List<Device> own = new ArrayList<>();
        for (int index = 0; index < all.size(); index++) {
            Device device = all.get(index);
            if (device.agentClass() != FenceAgentClass.EVIDENCE
                    && checkers(device, index, members).contains(known.self())) {
                own.add(device);
            }
        }
        return own.stream()
                .sorted(Comparator.comparingLong(lastChecked))
                .limit(MAX_PER_PERIOD)
                .toList();
    }

    /** A node whose check has failed repeats it anyway. No node fences itself, so several targets need two nodes. */
    private List<NodeId> checkers(Device device, int index, List<NodeId> members) {
        boolean oneTarget = !device.anyNode() && device.plugs().size() == 1;
        List<NodeId> able = new ArrayList<>();
        for (DeviceReport report : known.state.fencing().reports().on(device.id(), device.digest())) {
            NodeId node = report.node();
            if (report.ok()
                    && members.contains(node)
                    && known.state.node(node).online()
                    && device.canBeOperatedBy(known.state.node(node))
                    && !(oneTarget && device.names(node))) {
                able.add(node);
            }
        }
        Collections.rotate(able, index);
        return able.subList(0, Math.min(able.size(), oneTarget ? 1 : 2));
    }
}
