package org.systole.core.controller.fencing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.verify.Secrets;
import org.systole.cib.view.WorkerDeclarations;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.fencing.config.FencingTopology.Level;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.ResourceRecord;

/**
 * A worker with the workers' key gets no secret of a fence device, with which it could fence other nodes. A voter
 * operates such a device for it, unless the driver must run on the node that it unfences (docs/internals/workers.md).
 */
public final class WorkerUnfencing {
    private final Knowledge known;
    private List<Object> evaluated = List.of();
    private SortedMap<String, List<NodeId>> obstacles = new TreeMap<>();

    WorkerUnfencing(Knowledge known) {
        this.known = known;
    }

    /** Whether the node does not receive all parameters of the device. */
    static boolean lacksSecret(ClusterState state, NodeRecord node, Device device) {
        return node.capabilities().hasOnlyWorkersKey() && hasSecret(state, node, device);
    }

    private static boolean hasSecret(ClusterState state, NodeRecord node, Device device) {
        ResourceId id = new ResourceId(device.id());
        Device resolved =
                FencingDevices.deviceOn(node.node(), state, device.id()).orElse(device);
        return resolved.parameters().entrySet().stream().anyMatch(parameter -> {
            String value = parameter.getValue();
            return !Secrets.shown(parameter.getKey(), value).equals(value)
                    || value.equals(KeptSecrets.REFERENCE)
                    || state.secrets().value(id, parameter.getKey()).equals(Optional.of(value));
        });
    }

    /** Whether a node has reported that the driver of the device must run on the node that it unfences. */
    static boolean isOnTarget(ClusterState state, Device device) {
        return state.nodes().values().stream()
                .anyMatch(node -> node.capabilities().hasTrait(Trait.ON_TARGET, device.type()));
    }

    /**
     * The devices of a level for the next attempt to unfence the node. One node executes an attempt, so those that need
     * a voter go first. The others still have to unfence the node afterwards, and get an attempt of their own.
     */
    static Level nextAttempt(ClusterState state, NodeRecord node, Level level) {
        List<Device> forVoter = level.devices().stream()
                .filter(device -> !isOnTarget(state, device))
                .toList();
        return forVoter.stream().anyMatch(device -> lacksSecret(state, node, device)) ? new Level(forVoter) : level;
    }

    /** Why a configuration change is refused. What is wrong already does not prevent other changes. */
    public static Optional<String> refusal(ClusterState before, Supplier<ClusterState> changed) {
        if (restricted(before).isEmpty()) {
            return Optional.empty();
        }
        ClusterState after = changed.get();
        SortedMap<String, List<NodeId>> added = obstacles(after, FencingDevices.of(after));
        if (!added.isEmpty()) {
            obstacles(before, FencingDevices.of(before))
                    .forEach((device, workers) -> added.computeIfPresent(device, (id, now) -> {
                        now.removeAll(workers);
                        return now.isEmpty() ? null : now;
                    }));
        }
        return describe(added).stream().findFirst();
    }

    /**
     * A worker can also join, or change its key, after the device was configured. While it waits for its unfencing, it
     * is kept in standby, unless that would stop what it runs.
     */
    void decide() {
        evaluate();
        boolean possible = hasOnTargetDriver(known.state);
        for (NodeRecord node : known.state.nodes().values()) {
            boolean blocked = possible && node.online() && isBlocked(known, node);
            if (node.online() && blocked != node.attributes().containsKey(WorkerDeclarations.UNFENCING_BLOCKED)) {
                Optional<String> value = blocked ? Optional.of("true") : Optional.empty();
                known.submitOnce(
                        this,
                        node.node(),
                        new Entry.SetAttribute(node.node(), WorkerDeclarations.UNFENCING_BLOCKED, value, known.at()));
            }
        }
    }

    /** Whether a worker is yet to be put into that standby, which a plan must wait for. */
    public static boolean isStandbyDue(Knowledge known) {
        return hasOnTargetDriver(known.state)
                && known.state.nodes().values().stream()
                        .filter(node ->
                                node.online() && !node.attributes().containsKey(WorkerDeclarations.UNFENCING_BLOCKED))
                        .anyMatch(node -> isBlocked(known, node));
    }

    /** Until a worker has published its key, a plan would stop a resource elsewhere in order to move it there. */
    private static boolean isBlocked(Knowledge known, NodeRecord node) {
        boolean mayLackSecrets = node.capabilities().hasOnlyWorkersKey()
                || (known.state.isWorker(node.node()) && node.agents().isEmpty());
        return mayLackSecrets
                && known.fencingMethods().dueUnfencing(node).stream()
                        .anyMatch(device -> isOnTarget(known.state, device) && hasSecret(known.state, node, device))
                && node.resources().values().stream().noneMatch(ResourceRecord::runs);
    }

    List<String> problems() {
        return describe(obstacles);
    }

    private void evaluate() {
        List<NodeRecord> workers = restricted(known.state);
        List<Object> inputs = workers.isEmpty()
                ? List.of()
                : List.of(
                        known.fencingDevices(),
                        known.state.fencing().reports(),
                        workers.stream().map(NodeRecord::capabilities).toList());
        if (!inputs.equals(evaluated)) {
            evaluated = inputs;
            obstacles = obstacles(known.state, known.fencingDevices());
        }
    }

    /** The workers with the workers' key. Empty without a driver that runs on its target, to save work. */
    private static List<NodeRecord> restricted(ClusterState state) {
        if (!hasOnTargetDriver(state)) {
            return List.of();
        }
        return state.nodes().values().stream()
                .filter(node -> node.capabilities().hasOnlyWorkersKey())
                .toList();
    }

    private static boolean hasOnTargetDriver(ClusterState state) {
        return state.nodes().values().stream()
                .anyMatch(node -> node.capabilities().hasOnTargetDriver());
    }

    /** For each device, the workers that would have to operate it without its secret. */
    private static SortedMap<String, List<NodeId>> obstacles(ClusterState state, FencingDevices devices) {
        SortedMap<String, List<NodeId>> obstacles = new TreeMap<>();
        for (NodeRecord worker : restricted(state)) {
            for (Device device : devices.covering(worker.node(), state.fencing().reports())) {
                if (isOnTarget(state, device) && lacksSecret(state, worker, device)) {
                    obstacles
                            .computeIfAbsent(device.id(), id -> new ArrayList<>())
                            .add(worker.node());
                }
            }
        }
        return obstacles;
    }

    private static List<String> describe(SortedMap<String, List<NodeId>> obstacles) {
        List<String> texts = new ArrayList<>();
        obstacles.forEach((device, workers) -> texts.add(workers.get(0)
                + (workers.size() > 1 ? " and " + (workers.size() - 1) + " more" : "")
                + " cannot be unfenced if " + device + " has a secret: a node must operate that device itself, and"
                + " the workers' key gives no secret of a fence device; let the device read its secret from a file on"
                + " each node, or give the worker the cluster key"));
        return texts;
    }
}
