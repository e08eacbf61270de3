package org.systole.core.controller;

import java.util.List;
import org.systole.api.model.NodeId;
import org.systole.core.fencing.config.FencingDeviceCache;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.fencing.config.FencingTopology;
import org.systole.core.fencing.config.FencingTopology.Level;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DeviceReport;
import org.systole.core.state.DeviceReports;
import org.systole.core.state.NodeRecord;

/** The status line for members whose every fencing level failed a device check on every member that could use it. */
final class DeviceCheckProblems {
    private final FencingDeviceCache cache = new FencingDeviceCache();
    private List<Object> evaluated = List.of();
    private List<String> problems = List.of();

    /** Called after every event, so the result is cached. */
    List<String> of(ClusterState state) {
        DeviceReports reports = state.fencing().reports();
        if (reports.all().stream().allMatch(DeviceReport::ok) || !state.fencingEnabled()) {
            return List.of();
        }
        FencingDevices devices = cache.of(state);
        List<NodeRecord> members = state.nodes().values().stream()
                .filter(node -> node.online() && !node.witness())
                .toList();
        List<Object> inputs = List.of(
                devices,
                reports,
                members.stream().map(NodeRecord::node).toList(),
                members.stream().map(NodeRecord::agents).toList());
        if (!inputs.equals(evaluated)) {
            evaluated = inputs;
            problems = find(FencingTopology.of(devices, reports), members, reports);
        }
        return problems;
    }

    private static List<String> find(FencingTopology topology, List<NodeRecord> members, DeviceReports reports) {
        List<String> targets = members.stream()
                .map(NodeRecord::node)
                .filter(target -> allFailed(target, topology.of(target).levels(), members, reports))
                .map(NodeId::value)
                .toList();
        return targets.isEmpty()
                ? List.of()
                : List.of("the fence devices of " + String.join(", ", targets)
                        + " failed their device check on every node that could use them; run: systole fencing drill");
    }

    private static boolean allFailed(
            NodeId target, List<Level> levels, List<NodeRecord> members, DeviceReports reports) {
        boolean anyFailed = false;
        for (Level level : levels) {
            for (NodeRecord executor : members) {
                if (executor.node().equals(target)
                        || !level.devices().stream().allMatch(device -> Executors.drives(executor, device))) {
                    continue;
                }
                if (level.devices().stream().noneMatch(device -> failed(device, executor.node(), target, reports))) {
                    return false;
                }
                anyFailed = true;
            }
        }
        return anyFailed;
    }

    /** A check that failed at another outlet still lists the target. A heuristic has no outlet to read. */
    private static boolean failed(Device device, NodeId executor, NodeId target, DeviceReports reports) {
        return !device.isHeuristic()
                && reports.of(device.id(), device.digest(), executor)
                        .filter(report -> !report.ok() && !report.nodes().contains(target))
                        .isPresent();
    }
}
