package org.systole.core.node.rpc;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.systole.api.model.NodeId;
import org.systole.core.membership.Membership;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Outsider;
import org.systole.core.model.Position;
import org.systole.core.node.service.NodeServices;
import org.systole.core.replication.ReplicatedLog;
import org.systole.core.settings.KeyRing;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.transport.LostNetwork;
import org.systole.core.transport.Messenger;
import org.systole.core.worker.RequestFilter;

/** What connects this node with the others: one messenger, one membership, one log. */
public interface ClusterLink extends NodeServices.Service, AutoCloseable {
    Messenger messenger();

    Membership membership();

    ReplicatedLog log();

    Incarnation incarnation();

    /** Networks that do not reach every member, while another one does. */
    default List<LostNetwork> lostNetworks() {
        return List.of();
    }

    /** The names of the cluster's networks, if the settings do not list them. */
    default List<String> learnedNetworks() {
        return List.of();
    }

    /** What this link adds to the words that the node publishes. */
    default List<String> capabilities() {
        return List.of();
    }

    /** Sets the listener that is called after {@link #capabilities} has changed while the node runs. */
    default void onCapabilitiesChanged(Runnable listener) {}

    /** Whether this node has had its address on the first network. */
    default boolean hasFirstNetwork() {
        return true;
    }

    /** Lets these nodes into the view from now on. */
    default void belonging(Collection<NodeId> nodes) {}

    /** Takes in each state as it is applied, to know who goes with it; never waits. */
    default void applied(ClusterState state) {}

    /** Takes each committed entry with the state after it; a restored snapshot has no entry. Does not block. */
    default void committed(Position position, Optional<byte[]> entry, ClusterState state) {}

    /** The addresses at which a worker reaches the voters. */
    default List<String> voterAddresses() {
        return List.of();
    }

    /** Sets what decides on the requests of workers with the workers' key. */
    default void filterWorkersWith(RequestFilter filter) {}

    /** Sets how the link writes to the log. */
    default void submitWith(Consumer<Entry> submitter) {}

    /** The keys in use, except those kept only for outdated workers; empty for a link that is not encrypted. */
    default Optional<KeyRing> keys() {
        return Optional.empty();
    }

    /** Goes by these times from now on. */
    default void use(Duration keepalive, Duration deadtime) {}

    /** Has only these vote until the log says who does: what is left after a majority was lost for ever. */
    default void outlive(Collection<NodeId> left) throws IOException {
        throw new IOException("this link has no voters");
    }

    /** See {@link org.systole.core.replication.ClusterNode#takeOver}. */
    default Optional<String> takeOver(byte[] entry, long view, boolean giveUpPeerLog) {
        return Optional.of("this link has no voters");
    }

    /** The listener must not block. */
    default void onOutsider(Consumer<Outsider> listener) {}

    @Override
    default void register(NodeServices services) {
        services.onState(this::applied);
        services.onClose(this::close);
    }

    /** Leaves the view until a new life begins; returns at once. */
    void stayAway();

    /** Begins a new life of this node and makes it known to the others. */
    Incarnation newLife() throws IOException;

    @Override
    void close();
}
