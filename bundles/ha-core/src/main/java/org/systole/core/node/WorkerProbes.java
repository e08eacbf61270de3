package org.systole.core.node;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Operation;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.operation.Intent;
import org.systole.support.Booleans;

/**
 * The only operations that a worker with the workers' key may schedule: probes of what it runs although the Raft log
 * has no record of it, as after a restore. The coordinator leaves those to the worker, which knows their parameters.
 */
final class WorkerProbes {
    private static final int NOT_RUNNING = 7;

    private WorkerProbes() {}

    /** The entry with only the permitted probes; empty if there is none. */
    static Optional<Entry> permitted(NodeId worker, ClusterState state, Entry.Intents entry, long at) {
        List<Intent> probes = entry.intents().stream()
                .filter(intent -> isOwnProbe(worker, state, intent))
                .flatMap(intent -> state.view().primitive(intent.resource()).stream()
                        .filter(primitive -> !primitive.fencing())
                        .map(primitive -> rebuild(intent, primitive, at)))
                .toList();
        return probes.isEmpty()
                ? Optional.empty()
                : Optional.of(new Entry.Intents(entry.term(), probes, at, entry.seen()));
    }

    private static boolean isOwnProbe(NodeId worker, ClusterState state, Intent intent) {
        return intent.isProbe()
                && intent.node().equals(worker)
                && intent.definition().filter(own -> !own.fencing()).isPresent()
                && state.node(worker)
                        .capabilities()
                        .unrecorded()
                        .contains(intent.resource().value());
    }

    /**
     * The voter computes the digest, so that parameters other than the configured ones cause a restart. A live
     * migration would run the worker's agent and parameters on another node, so such a resource gets the
     * configured ones.
     */
    private static Intent rebuild(Intent intent, Primitive primitive, long at) {
        Definition definition = Booleans.isTrue(primitive.meta("allow-migrate", ""))
                ? primitive.definition()
                : intent.definition().orElseThrow();
        Operation probe = primitive.operation("monitor", Duration.ZERO);
        return new Intent(
                "monitor",
                intent.resource(),
                intent.node(),
                intent.incarnation(),
                probe.timeout().toMillis(),
                NOT_RUNNING,
                definition.equals(primitive.definition()) ? primitive.digest(probe) : definition.digest(probe),
                at,
                "",
                Optional.empty(),
                Optional.of(definition));
    }
}
