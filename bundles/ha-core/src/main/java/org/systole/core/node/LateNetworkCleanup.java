package org.systole.core.node;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.event.Event.Submission;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.LastingFailures;
import org.systole.core.state.operation.ResourceRecord;

/**
 * A node can start before its first network has an address, and resources that need that network then fail to start.
 * When it comes up, those failures are cleaned up once, so that they do not ban the resources from the node.
 */
final class LateNetworkCleanup implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(LateNetworkCleanup.class);

    private final BooleanSupplier networkUp;
    private final Supplier<NodeSnapshot> now;
    private final Function<Entry, CompletableFuture<Submission>> submit;

    /** The resources whose start began before the network was up. */
    private final Set<ResourceId> affected = ConcurrentHashMap.newKeySet();

    private CompletableFuture<?> submitted = CompletableFuture.completedFuture(null);
    private boolean wasUp;

    LateNetworkCleanup(
            BooleanSupplier networkUp,
            Supplier<NodeSnapshot> now,
            Function<Entry, CompletableFuture<Submission>> submit) {
        this.networkUp = networkUp;
        this.now = now;
        this.submit = submit;
    }

    @Override
    public void run() {
        NodeSnapshot snapshot = now.get();
        NodeRecord self = snapshot.state().node(snapshot.self());
        if (!wasUp && networkUp.getAsBoolean()) {
            wasUp = true;
            affected.addAll(self.resources().keySet());
        }
        affected.removeIf(id ->
                !isBusy(self, id) && (!failedToStart(self, id) || LastingFailures.exist(snapshot.state(), self, id)));
        if (submitted.isDone() && snapshot.quorate()) {
            submitted = CompletableFuture.allOf(affected.stream()
                    .filter(id -> !isBusy(self, id))
                    .map(id -> cleanUp(id, snapshot))
                    .toArray(CompletableFuture<?>[]::new));
        }
    }

    boolean isDone() {
        return wasUp && affected.isEmpty();
    }

    private static boolean isBusy(NodeRecord self, ResourceId id) {
        return Optional.ofNullable(self.resources().get(id))
                .flatMap(ResourceRecord::pending)
                .isPresent();
    }

    private static boolean failedToStart(NodeRecord self, ResourceId id) {
        return self.attributes().containsKey("fail-count-" + id + "#start_0");
    }

    private CompletableFuture<Void> cleanUp(ResourceId id, NodeSnapshot snapshot) {
        return submit.apply(new Entry.CleanUp(id, Optional.of(snapshot.self()), snapshot.time()))
                .thenAccept(result -> {
                    if (result.how() != Submission.How.UNKNOWN && affected.remove(id)) {
                        LOG.info("The first network is up, so the failed start of {} on this node is cleaned up.", id);
                    }
                });
    }
}
