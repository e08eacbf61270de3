package org.systole.core.node;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.systole.core.controller.Event.Submission;
import org.systole.core.controller.Event.Submission.How;
import org.systole.core.controller.TakeoverStep;
import org.systole.core.fencing.FencingWorker;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.node.rpc.ClusterLink;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DiagnosticText;
import org.systole.core.state.EntryCodec;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.IntentId;
import org.systole.support.DaemonThreads;

/** Executes the steps of a two-node takeover beside the controller. Called on the controller's thread. */
final class TakeoverExecutor {
    private static final Executor THREADS =
            task -> DaemonThreads.factory("systole-takeover").newThread(task).start();

    private final FencingWorker fencing;
    private final ClusterLink link;
    private final Supplier<NodeSnapshot> now;
    private AtomicBoolean wanted = new AtomicBoolean();

    TakeoverExecutor(FencingWorker fencing, ClusterLink link, Supplier<NodeSnapshot> now) {
        this.fencing = fencing;
        this.link = link;
        this.now = now;
    }

    CompletableFuture<Submission> execute(TakeoverStep step) {
        return start(step)
                .exceptionally(failure -> Optional.of(failure.toString()))
                .thenApply(failure -> new Submission(
                        failure.isEmpty() ? How.ACCEPTED : How.REFUSED, DiagnosticText.sanitize(failure.orElse(""))));
    }

    /** Completes with the reason if the step fails. */
    private CompletableFuture<Optional<String>> start(TakeoverStep step) {
        if (step instanceof TakeoverStep.PowerOff off) {
            return powerOff(off.order());
        }
        if (step instanceof TakeoverStep.CheckDevices check) {
            return CompletableFuture.supplyAsync(() -> check(check.order()), THREADS);
        }
        if (step instanceof TakeoverStep.BecomeSoleVoter sole) {
            byte[] entry = EntryCodec.encode(sole.entry());
            return CompletableFuture.supplyAsync(
                    () -> link.takeOver(entry, sole.view(), sole.giveUpPeerLog()), THREADS);
        }
        wanted.set(false);
        return CompletableFuture.completedFuture(Optional.empty());
    }

    private Optional<String> check(FencingOrder order) {
        Duration timeout = Duration.ofMillis(order.timeoutMillis());
        return devices(order, now.get().state()).stream()
                .flatMap(device -> fencing.reach(device, timeout).stream())
                .findFirst();
    }

    private CompletableFuture<Optional<String>> powerOff(FencingOrder order) {
        // The controller sees the new view before it learns why this node has left.
        if (link.membership().hasLeft()) {
            return CompletableFuture.completedFuture(
                    Optional.of("this node has left the cluster because of its own fault"));
        }
        ClusterState state = now.get().state();
        List<Device> devices = devices(order, state);
        if (devices.size() < order.devices().size()) {
            return CompletableFuture.completedFuture(
                    Optional.of("of " + order.devices() + ", only " + devices + " are enabled on this node"));
        }
        wanted = new AtomicBoolean(true);
        FencingWorker.Job job = new FencingWorker.Job(
                new Fencing(IntentId.NONE, order, Fencing.Outcome.PENDING, "", 0),
                devices,
                state.node(order.target()).armedMailboxes(),
                Duration.ZERO,
                new OffOnly(wanted));
        CompletableFuture<Optional<String>> failure = new CompletableFuture<>();
        fencing.powerOff(
                job,
                (outcome, text) ->
                        failure.complete(outcome == Fencing.Outcome.CONFIRMED ? Optional.empty() : Optional.of(text)));
        return failure;
    }

    private static List<Device> devices(FencingOrder order, ClusterState state) {
        FencingDevices all = FencingDevices.on(order.executor(), state, order.devices());
        return order.devices().stream().flatMap(id -> all.device(id).stream()).toList();
    }

    private record OffOnly(AtomicBoolean wanted) implements FencingWorker.Orders {
        @Override
        public boolean mayCut() {
            return wanted.get();
        }

        @Override
        public boolean maySwitchOn() {
            return false;
        }

        @Override
        public boolean overtaken() {
            return !wanted.get();
        }
    }
}
