package org.systole.core.node.crash;

import java.time.Duration;
import java.util.List;
import org.systole.api.model.NodeId;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingTopology;
import org.systole.core.registry.CallTarget;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Demand;
import org.systole.core.state.Fencing;

/** Makes a fence device whose driver has crashed the last choice, but never an excluded one. */
final class FencingAlternatives {
    /** No node may be able to use the other level. */
    static final Duration LIMIT = Duration.ofMinutes(2);

    private FencingAlternatives() {}

    /** Whether each node that this one is fencing with the device has an untried level that needs another driver. */
    static boolean exist(ClusterState state, NodeId self, CallTarget call) {
        List<Fencing> attempts = state.fencings().values().stream()
                .filter(attempt ->
                        attempt.executor().equals(self) && attempt.devices().contains(call.subject()))
                .toList();
        return !attempts.isEmpty() && attempts.stream().allMatch(attempt -> hasUntriedLevel(state, attempt, call));
    }

    private static boolean hasUntriedLevel(ClusterState state, Fencing attempt, CallTarget call) {
        Demand request = state.fencing().demands().get(attempt.target());
        if (request == null || attempt.at() - request.since() >= LIMIT.toSeconds()) {
            return false;
        }
        List<List<String>> tried = state.fencingHistory().stream()
                .filter(past -> past.target().equals(attempt.target()) && past.at() >= request.since())
                .map(Fencing::devices)
                .toList();
        return FencingTopology.of(FencingDevices.of(state), state.fencing().reports())
                .of(attempt.target())
                .levels()
                .stream()
                .map(FencingTopology.Level::devices)
                .filter(level ->
                        level.stream().noneMatch(device -> device.type().equals(call.type())))
                .anyMatch(level -> !tried.contains(
                        level.stream().map(FencingDevices.Device::id).toList()));
    }
}
