package org.systole.core.controller.fencing;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.InstanceIds;
import org.systole.cib.view.resource.Resource;
import org.systole.core.fencing.config.DeviceOptions;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeAttributes;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.ResourceRecord;

/**
 * Chooses the survivor of two nodes that cannot reach each other. Each waits for a multiple of the head start. From the
 * same state the two multiples always differ, whatever each node finds about its own network.
 */
public final class TakeoverDelay {
    /** Longer than the preferred node needs to detect the loss and to switch a common power device. */
    private static final Duration DEFAULT_HEAD_START = Duration.ofSeconds(10);

    private static final Duration TIME_TO_SWITCH = Duration.ofSeconds(7);

    private static final Duration PEER_SWITCHES_WITHIN = Duration.ofSeconds(5);

    /** Even, so that the preferred node's multiple stays even, and the other's odd. */
    private static final int UNABLE_TO_SERVE = 2;

    private final ClusterState state;
    private final Function<NodeRecord, List<Device>> devices;

    /** Takes the devices with which a node first tries to fence its peer. */
    TakeoverDelay(ClusterState state, Function<NodeRecord, List<Device>> devices) {
        this.state = state;
        this.devices = devices;
    }

    public Duration of(NodeRecord node, boolean serviceNetworkUp) {
        NodeRecord peer = state.layout().peerOf(node.node());
        int rank = ranking().compare(node, peer) > 0 ? 0 : 1;
        boolean unable = !serviceNetworkUp || (isInStandby(node) && rank > 0);
        return commonDelay().plus(headStart().multipliedBy(rank + (unable ? UNABLE_TO_SERVE : 0L)));
    }

    /** A paused node may have used up its head start, so it lets its peer's turn pass before it begins to wait. */
    public Duration afterPause() {
        return Collections.max(List.of(DEFAULT_HEAD_START, headStart())).plus(PEER_SWITCHES_WITHIN);
    }

    Duration headStart() {
        Duration configured = state.options().priorityFencingDelay();
        Duration least = configured.isZero() ? sufficientHeadStart() : configured;
        Duration longest = Collections.max(delays(DeviceOptions::longestDelay));
        return Collections.max(List.of(least, longest.minus(commonDelay())));
    }

    private Duration sufficientHeadStart() {
        return Collections.max(List.of(DEFAULT_HEAD_START, deadtime().plus(TIME_TO_SWITCH)));
    }

    /** If the link breaks in one direction, the preferred node can notice it this much later than its peer. */
    Duration deadtime() {
        return Collections.max(members().map(NodeRecord::deadtime).toList());
    }

    /** Present if the head start leaves no time for any device. */
    public Optional<String> problem() {
        Duration headStart = headStart();
        return headStart.compareTo(deadtime().plusSeconds(1)) > 0
                ? Optional.empty()
                : Optional.of("the head start of " + headStart.toSeconds() + " s leaves no time for a fencing after"
                        + " deadtime, so both nodes could lose power if their link breaks. Run:"
                        + " systole property set priority-fencing-delay="
                        + sufficientHeadStart().toSeconds() + "s");
    }

    private Duration commonDelay() {
        return Collections.min(delays(DeviceOptions::delay));
    }

    private List<Duration> delays(BiFunction<DeviceOptions, NodeId, Duration> setting) {
        return members().map(node -> delay(node, setting)).toList();
    }

    private Stream<NodeRecord> members() {
        return state.layout().establishedMembers().stream().map(state::node);
    }

    /** The greater node is preferred. Nodes of different versions must agree on it. */
    private Comparator<NodeRecord> ranking() {
        Comparator<NodeRecord> stays = Comparator.comparing(node -> node.online() && !node.draining());
        Comparator<NodeRecord> priority = Comparator.comparingLong(
                node -> state.options().priorityFencingDelay().isZero() ? 0 : priority(node));
        Comparator<NodeRecord> name = Comparator.comparing(NodeRecord::node, Comparator.reverseOrder());
        return stays.thenComparing(node -> !isInStandby(node))
                .thenComparing(node -> !hasLostAServiceToItsPeer(node))
                .thenComparing(priority)
                .thenComparing(node -> delay(node, DeviceOptions::delay), Comparator.reverseOrder())
                .thenComparingLong(this::services)
                .thenComparing(name);
    }

    private Duration delay(NodeRecord survivor, BiFunction<DeviceOptions, NodeId, Duration> setting) {
        NodeId target = state.layout().peerOf(survivor.node()).node();
        return devices.apply(survivor).stream()
                .map(device -> setting.apply(device.options(), target))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private boolean isInStandby(NodeRecord node) {
        return NodeAttributes.isStandby(state, node.node());
    }

    /** A service that has failed on the node, and now runs only on its peer, may be banned from the node. */
    private boolean hasLostAServiceToItsPeer(NodeRecord node) {
        return active(state.layout().peerOf(node.node()))
                .map(Map.Entry::getKey)
                .filter(node::certainlyInactive)
                .anyMatch(id -> !node.attributes()
                        .subMap("fail-count-" + id + "#", "fail-count-" + id + "$")
                        .isEmpty());
    }

    /** A promoted instance counts twice. */
    private long services(NodeRecord node) {
        return active(node)
                .mapToLong(entry -> entry.getValue().known() == Known.PROMOTED ? 2 : 1)
                .sum();
    }

    private static Stream<Map.Entry<ResourceId, ResourceRecord>> active(NodeRecord node) {
        return node.resources().entrySet().stream()
                .filter(entry -> !entry.getValue().certainlyInactive()
                        && !entry.getValue().isFenceDevice());
    }

    private long priority(NodeRecord node) {
        return node.resources().entrySet().stream()
                .mapToLong(entry -> priority(entry.getKey(), entry.getValue().known()))
                .sum();
    }

    /** As in Pacemaker, a promoted instance counts one more than its priority, unless that is 0. */
    private long priority(ResourceId instance, Known role) {
        if (role != Known.STARTED && role != Known.PROMOTED) {
            return 0;
        }
        ResourceId id = new ResourceId(InstanceIds.withoutNumber(instance.value()));
        int priority = state.view().resource(id).map(Resource::priority).orElse(0);
        return priority != 0 && role == Known.PROMOTED ? priority + 1L : priority;
    }
}
