package org.systole.policy.state;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.ClusterOptions;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.RemoteNode;

/** Tells how remote nodes stand, from the states of their connections on the cluster's own nodes. */
final class RemoteNodeStates {
    private final Configuration configuration;
    private final ClusterOptions options;
    private final Map<String, List<ResourceState>> states;
    private final Map<NodeId, Membership> members;

    /**
     * @param states what the cluster's own nodes know, by the resource's name
     * @param members the cluster's own nodes
     */
    RemoteNodeStates(
            Configuration configuration, Map<String, List<ResourceState>> states, Map<NodeId, Membership> members) {
        this.configuration = configuration;
        this.options = configuration.options();
        this.states = states;
        this.members = members;
    }

    /**
     * @param report what the status has of the node
     * @param own what the node's own history says
     */
    RemoteNodeState of(RemoteNode remote, NodeReport report, List<ResourceState> own) {
        String running = own.stream()
                .filter(ResourceState::active)
                .map(ResourceState::id)
                .findFirst()
                .orElse("");
        boolean active = !running.isEmpty();
        Optional<ResourceState> broken = report.fenced() && !active ? Optional.empty() : broken(remote.connection());
        Optional<ResourceState> connection = broken.or(() -> active(remote.connection()));
        boolean startup = options.fencingEnabled() && options.startupFencing();
        boolean unseen = !remote.guest() && !report.known() && startup;
        RemoteNodeState.State state = remote.guest()
                ? guest(remote, connection, active, report.known())
                : machine(connection, unseen, active);
        Optional<ResourceState> cause = report.fenced() ? Optional.empty() : connection;
        return new RemoteNodeState(
                remote,
                connection.map(ResourceState::node).orElse(null),
                state,
                state == RemoteNodeState.State.FAILED ? reason(remote, cause, running) : "",
                running,
                true,
                unseen);
    }

    /** What is made anew only after a while is not made anew by its stop: until the node is fenced it stays broken. */
    private Optional<ResourceState> broken(ResourceId connection) {
        return states.getOrDefault(connection.value(), List.of()).stream()
                .filter(t -> options.fencingEnabled() && t.failed() && !t.active())
                .filter(t -> t.failure().recurring())
                .findFirst();
    }

    private Optional<ResourceState> active(ResourceId id) {
        return states.getOrDefault(id.value(), List.of()).stream()
                .filter(ResourceState::active)
                .filter(t -> t.movingTo() == null)
                .min(Comparator.comparing(t -> !t.failed()));
    }

    /** A guest that is gone with what ran in it has to be seen off, though there may be nothing left of it. */
    private RemoteNodeState.State guest(
            RemoteNode remote, Optional<ResourceState> connection, boolean active, boolean known) {
        Optional<ResourceState> container = active(remote.container().orElseThrow());
        boolean lost = container
                .map(t -> t.failed() || known && members.get(t.node()).unclean())
                .orElse(false);
        boolean cut = connection.map(ResourceState::failed).orElse(false);
        if (lost || cut) {
            return lost || managed(remote.connection()) ? RemoteNodeState.State.FAILED : RemoteNodeState.State.CUT;
        }
        if (container.isPresent() && connection.isPresent()) {
            return RemoteNodeState.State.ONLINE;
        }
        return active && options.fencingEnabled() ? RemoteNodeState.State.FAILED : RemoteNodeState.State.OFFLINE;
    }

    private boolean managed(ResourceId connection) {
        return configuration.primitive(connection).map(Primitive::managed).orElse(true);
    }

    private RemoteNodeState.State machine(Optional<ResourceState> connection, boolean unseen, boolean active) {
        if (connection.isPresent()) {
            ResourceState state = connection.get();
            boolean fenced = options.fencingEnabled() && !options.maintenance() && (active || !overridesFencing(state));
            RemoteNodeState.State broken = fenced ? RemoteNodeState.State.FAILED : RemoteNodeState.State.CUT;
            boolean unreached = state.failed() && state.failure().operation().equals("start") && !active;
            return unreached ? RemoteNodeState.State.UNREACHED : state.failed() ? broken : RemoteNodeState.State.ONLINE;
        }
        return unseen || options.fencingEnabled() && active
                ? RemoteNodeState.State.LOST
                : RemoteNodeState.State.OFFLINE;
    }

    /** A connection that failed to start says nothing of the node; one that broke does. */
    private static String reason(RemoteNode remote, Optional<ResourceState> connection, String running) {
        if (remote.guest()) {
            return "guest is unclean";
        }
        boolean broke =
                connection.map(t -> !t.failure().operation().equals("start")).orElse(false);
        if (broke) {
            return "remote connection is unrecoverable";
        }
        return running.isEmpty() ? "" : running + " is thought to be active there";
    }

    /** A broken connection fences an idle node only by default; the failed operation's on-fail can say otherwise. */
    private boolean overridesFencing(ResourceState connection) {
        return connection.failed()
                && configuration
                        .primitive(new ResourceId(connection.id()))
                        .map(p -> p.operation(
                                connection.failure().operation(),
                                connection.failure().interval()))
                        .filter(o ->
                                Set.of("restart", "block").contains(o.meta().getOrDefault("on-fail", "")))
                        .isPresent();
    }
}
