package org.systole.core.node.alert;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.systole.api.model.NodeId;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.ClusterEvent.Kind;
import org.systole.cib.Element;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.secret.SecretReferences;
import org.systole.core.transport.LostNetwork;

/** Tells people when a network is lost to a node, and when it is back. The coordinator alone does, as it sees it. */
public final class NetworkNews {
    private final Supplier<List<LostNetwork>> lost;
    private final Supplier<NodeSnapshot> now;
    private final BiConsumer<ClusterEvent, Element> announce;
    private SortedMap<String, Set<NodeId>> told = new TreeMap<>();

    /** @param announce takes an event with the configuration that says whom to tell */
    public NetworkNews(
            Supplier<List<LostNetwork>> lost, Supplier<NodeSnapshot> now, BiConsumer<ClusterEvent, Element> announce) {
        this.lost = lost;
        this.now = now;
        this.announce = announce;
    }

    /** Looks once; call it regularly, always on one thread. */
    public void look() {
        NodeSnapshot present = now.get();
        SortedMap<String, Set<NodeId>> next = new TreeMap<>();
        for (LostNetwork network : lost.get()) {
            next.put(network.name(), new TreeSet<>(network.nodes()));
        }
        if (present.leadership().self() && present.quorate()) {
            next.forEach((network, nodes) -> nodes.stream()
                    .filter(node -> !told.getOrDefault(network, Set.of()).contains(node))
                    .forEach(node -> tell(present, Kind.NETWORK_LOST, network, node)));
            told.forEach((network, nodes) -> nodes.stream()
                    .filter(node -> !next.getOrDefault(network, Set.of()).contains(node))
                    .filter(node -> present.view().members().containsKey(node))
                    .forEach(node -> tell(present, Kind.NETWORK_BACK, network, node)));
        }
        told = next;
    }

    private void tell(NodeSnapshot present, Kind kind, String network, NodeId node) {
        Instant time = Instant.now();
        String what = network + (kind == Kind.NETWORK_LOST ? " no longer connects " : " connects ") + node + " with "
                + present.self() + (kind == Kind.NETWORK_LOST ? "" : " again");
        announce.accept(
                new ClusterEvent(
                        "network." + time.toEpochMilli() + "." + node + "." + network,
                        time,
                        kind,
                        node.value(),
                        "",
                        what,
                        kind == Kind.NETWORK_LOST
                                ? "Another network still connects them. Check cables and switches: the nodes lose contact if"
                                        + " that network fails as well."
                                : "",
                        Map.of("network", network)),
                SecretReferences.withAlertSecrets(present.state()));
    }
}
