package org.systole.core.node;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.systole.core.controller.event.Event.Submission;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.controller.event.TakeoverStep;
import org.systole.core.fencing.FencingWorker;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.report.DiagnosticText;

/** Executes the steps of a two-node takeover beside the controller. Called on the controller's thread. */
final class TakeoverExecutor {
    private final FencingWorker fencing;
    private final FencingEffects.PairLink link;
    private final Supplier<NodeSnapshot> now;
    private AtomicBoolean wanted = new AtomicBoolean();

    TakeoverExecutor(FencingWorker fencing, FencingEffects.PairLink link, Supplier<NodeSnapshot> now) {
        this.fencing = fencing;
        this.link = link;
        this.now = now;
    }

    void execute(TakeoverStep step, Consumer<Submission> then) {
        Consumer<Optional<String>> ended = failure -> then.accept(new Submission(
                failure.isEmpty() ? How.ACCEPTED : How.REFUSED, DiagnosticText.sanitize(failure.orElse(""))));
        switch (step) {
            case TakeoverStep.PowerOff off -> {
                OffOnly orders = new OffOnly(new AtomicBoolean(true));
                wanted = orders.wanted();
                afterWrite(ended, () -> powerOff(off.order(), orders, ended));
            }
            case TakeoverStep.CheckDevices check ->
                afterWrite(ended, () -> fencing.execute(() -> ended.accept(failureOf(() -> check(check.order())))));
            case TakeoverStep.BecomeSoleVoter sole ->
                fencing.execute(() -> ended.accept(failureOf(() -> link.becomeSoleVoter(sole))));
            default -> {
                wanted.set(false);
                ended.accept(Optional.empty());
            }
        }
    }

    /** A node that cannot record its takeover would leave the peer off, and serve nothing itself. */
    private void afterWrite(Consumer<Optional<String>> ended, Runnable step) {
        var _ = link.proveWrite()
                .thenAccept(failure -> failure.ifPresentOrElse(_ -> ended.accept(failure), step))
                .exceptionally(e -> {
                    ended.accept(Optional.of(e.toString()));
                    return null;
                });
    }

    private static Optional<String> failureOf(Supplier<Optional<String>> step) {
        try {
            return step.get();
        } catch (RuntimeException e) {
            return Optional.of(e.toString());
        }
    }

    private Optional<String> check(FencingOrder order) {
        Duration timeout = Duration.ofMillis(order.timeoutMillis());
        return devices(order, now.get().state()).stream()
                .flatMap(device -> fencing.reach(device, timeout).stream())
                .findFirst();
    }

    private void powerOff(FencingOrder order, OffOnly orders, Consumer<Optional<String>> ended) {
        // The controller sees the new view before it learns why this node has left.
        if (link.hasLeft()) {
            ended.accept(Optional.of("this node has left the cluster because of its own fault"));
            return;
        }
        ClusterState state = now.get().state();
        List<Device> devices = devices(order, state);
        if (devices.size() < order.devices().size()) {
            ended.accept(Optional.of("of " + order.devices() + ", only " + devices + " are enabled on this node"));
            return;
        }
        FencingWorker.Job job = new FencingWorker.Job(
                new Fencing(IntentId.NONE, order, Fencing.Outcome.PENDING, "", 0),
                devices,
                state.node(order.target()).armedMailboxes(),
                Duration.ZERO,
                orders);
        fencing.powerOff(
                job,
                (outcome, text) ->
                        ended.accept(outcome == Fencing.Outcome.CONFIRMED ? Optional.empty() : Optional.of(text)));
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
