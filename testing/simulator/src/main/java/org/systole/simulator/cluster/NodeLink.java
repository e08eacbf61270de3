package org.systole.simulator.cluster;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.systole.api.model.NodeId;
import org.systole.cib.change.NodesChange.Pace;
import org.systole.core.controller.event.Event;
import org.systole.core.model.Incarnation;
import org.systole.core.settings.AuthKeys;
import org.systole.core.settings.BadSettings;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.settings.WorkerKey;
import org.systole.core.state.Entry;
import org.systole.core.transport.Messenger;

/** How one process gets its view and the Raft log. */
abstract sealed class NodeLink permits VoterLink, WorkerLink {
    static final KeyRing CLUSTER_KEY =
            new KeyRing(1, new TreeMap<>(Map.of(1, "the simulated cluster key".getBytes(StandardCharsets.UTF_8))));
    private static final KeyRing WORKERS_KEY = workersKey();

    final SimulatedCluster cluster;
    final NodeProcess process;
    final SimulatedPlatform platform;
    final NodeSettings settings;

    NodeLink(SimulatedCluster cluster, NodeProcess process) {
        this.cluster = cluster;
        this.process = process;
        this.platform = new SimulatedPlatform(cluster, process.machine(), process::run);
        this.settings = settings(cluster, process.machine());
    }

    private static KeyRing workersKey() {
        try {
            return AuthKeys.parse("authkeys", WorkerKey.file(CLUSTER_KEY));
        } catch (BadSettings e) {
            throw new IllegalStateException(e);
        }
    }

    /** What {@code ha.cf} and {@code authkeys} contain. The operator keeps a worker's list of voters current. */
    static NodeSettings settings(SimulatedCluster cluster, Machine machine) {
        List<NodeId> voters = cluster.voters();
        Pace pace = machine.pace.orElseGet(cluster::pace);
        return new NodeSettings(
                machine.node,
                machine.worker ? List.of() : voters,
                Path.of("unused"),
                Duration.ofMillis(pace.keepaliveMillis()),
                Duration.ofMillis(pace.deadtimeMillis()),
                cluster.setup.initdead(),
                new NodeSettings.Transport.Unicast(
                        "", voters.stream().map(NodeId::value).toList(), 3335),
                cluster.hasWorkersKey(machine.node) ? WORKERS_KEY : CLUSTER_KEY);
    }

    /** Reaches voters and workers alike. The answerer gets all requests but entries. */
    abstract Messenger messenger(BiFunction<NodeId, byte[], CompletableFuture<byte[]>> answerer);

    abstract void start();

    abstract void end();

    abstract void submit(Entry entry, Consumer<Event.Submission> then);

    abstract void setTimings(Duration keepalive, Duration deadtime);

    abstract void rejoin(Incarnation next);

    /** What the link adds to the node's capabilities. */
    abstract List<String> capabilities();
}
