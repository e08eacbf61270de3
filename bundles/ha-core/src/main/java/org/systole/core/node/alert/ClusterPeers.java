package org.systole.core.node.alert;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.secret.SecretReferences;

/** The cluster of a running node, for {@link AlertForwarding}. */
record ClusterPeers(Supplier<NodeSnapshot> now, Dispatch dispatch) implements AlertForwarding.Peers {

    @Override
    public NodeId self() {
        return now.get().self();
    }

    @Override
    public Optional<NodeId> coordinator() {
        return now.get().leadership().leader();
    }

    @Override
    public List<NodeId> others() {
        NodeSnapshot present = now.get();
        return present.fullMembers().keySet().stream()
                .filter(node -> !node.equals(present.self()))
                .toList();
    }

    @Override
    public List<NodeId> agentHosts() {
        List<NodeId> witnesses = now.get().state().layout().witnesses();
        return witnesses.contains(self())
                ? others().stream().filter(node -> !witnesses.contains(node)).toList()
                : List.of();
    }

    @Override
    public Element configuration() {
        return SecretReferences.withAlertSecrets(now.get().state());
    }

    @Override
    public CompletableFuture<byte[]> ask(NodeId node, byte[] message, Duration timeout) {
        return dispatch.ask(node, AlertForwarding.KIND, message, timeout);
    }
}
