package org.systole.core.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;

/**
 * Everything a node knows before it has spoken to anyone; read from {@code ha.cf} and {@code authkeys}.
 *
 * @param self the local node; one of {@code nodes}
 * @param nodes the voters that bootstrap the cluster, in the order of {@code ha.cf}
 * @param base the node's directory, which holds {@code ha.cf authkeys cib.xml deploy var run}
 * @param keepalive how often a node says that it lives
 * @param deadtime silence after which a node is held dead
 * @param initdead how long a cold start waits for nodes that were never seen
 * @param transport how nodes reach each other
 * @param keys the cluster's keys
 * @param watchdog the machine's watchdog, if it is to be used
 * @param networks what is known of further networks and of the machines
 */
public record NodeSettings(
        NodeId self,
        List<NodeId> nodes,
        Path base,
        Duration keepalive,
        Duration deadtime,
        Duration initdead,
        Transport transport,
        KeyRing keys,
        Optional<WatchdogSettings> watchdog,
        Networks networks) {
    public NodeSettings {
        Objects.requireNonNull(self);
        nodes = List.copyOf(nodes);
        Objects.requireNonNull(base);
        Objects.requireNonNull(keepalive);
        Objects.requireNonNull(deadtime);
        Objects.requireNonNull(initdead);
        Objects.requireNonNull(transport);
        Objects.requireNonNull(keys);
        Objects.requireNonNull(watchdog);
        Objects.requireNonNull(networks);
    }

    /** Without a watchdog, with one network. */
    public NodeSettings(
            NodeId self,
            List<NodeId> nodes,
            Path base,
            Duration keepalive,
            Duration deadtime,
            Duration initdead,
            Transport transport,
            KeyRing keys) {
        this(
                self,
                nodes,
                base,
                keepalive,
                deadtime,
                initdead,
                transport,
                keys,
                Optional.empty(),
                new Networks(List.of(), Set.of()));
    }

    /** With other times. */
    public NodeSettings with(Duration beat, Duration dead) {
        return new NodeSettings(self, nodes, base, beat, dead, initdead, transport, keys, watchdog, networks);
    }

    public NodeSettings with(WatchdogSettings dog) {
        return new NodeSettings(
                self, nodes, base, keepalive, deadtime, initdead, transport, keys, Optional.of(dog), networks);
    }

    public NodeSettings with(Networks further) {
        return new NodeSettings(self, nodes, base, keepalive, deadtime, initdead, transport, keys, watchdog, further);
    }

    /**
     * Networks beside the first, and whom to trust to be silent only when it is gone.
     *
     * @param further by which way heartbeats go there; their addresses may be blank, to be found when they are used
     * @param physical nodes that are machines of their own
     */
    public record Networks(List<Transport> further, Set<NodeId> physical) {
        public Networks {
            further = List.copyOf(further);
            physical = Set.copyOf(physical);
        }
    }

    /** A worker's {@code ha.cf} lists no nodes. The peers of its transport are the addresses of the voters. */
    public boolean isWorker() {
        return nodes.isEmpty();
    }

    /** All networks, in the order of {@code ha.cf}. */
    public List<Transport> allNetworks() {
        return Stream.concat(Stream.of(transport), networks.further().stream()).toList();
    }

    /** The index of the first network on which this node had an address when it started. */
    public int primaryNetwork() {
        List<Transport> all = allNetworks();
        return IntStream.range(0, all.size())
                .filter(network -> !all.get(network).bindAddress().isBlank())
                .findFirst()
                .orElse(0);
    }

    /** What messages call each network, in the order of {@code ha.cf}. */
    public List<String> networkNames() {
        return allNetworks().stream()
                .map(network -> network instanceof Transport.Multicast multicast
                        ? multicast.device()
                        : "the network of "
                                + ((Transport.Unicast) network).peers().get(0))
                .toList();
    }

    /** How nodes reach each other. */
    public sealed interface Transport {
        /** The local address to bind to: an IP address, or empty to take the first of {@code device}. */
        String bindAddress();

        /** The port of the medium, the same on every node. */
        int port();

        /** Multicast discovery and traffic: {@code mcast DEVICE GROUP PORT TTL LOOP}. */
        record Multicast(String device, String bindAddress, String group, int port, int ttl) implements Transport {}

        /** A fixed list of addresses, one per node, in the order of the node list: {@code ucast}. */
        record Unicast(String bindAddress, List<String> peers, int port) implements Transport {
            public Unicast {
                peers = List.copyOf(peers);
            }
        }
    }
}
