package org.systole.core.node;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongBinaryOperator;
import java.util.function.Supplier;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.TakeoverStep;
import org.systole.core.fencing.FencingWorker;
import org.systole.core.fencing.config.FencingDelay;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Fencing;
import org.systole.core.state.NodeRecord;

/** Executes the controller's fencing effects with a {@link FencingWorker}. Called on the controller's thread. */
public final class FencingEffects {
    private final FencingWorker worker;
    private final TakeoverExecutor takeover;
    private final Supplier<NodeSnapshot> snapshot;
    private final Consumer<Event> tell;
    private final LongBinaryOperator random;

    /** What a two-node takeover needs of the membership and the Raft log. */
    public interface PairLink {
        /** Whether this node has left the cluster because of its own fault. */
        boolean hasLeft();

        /** Writes to this node's disk durably. Completes in bounded time, with the reason if that fails. */
        CompletableFuture<Optional<String>> proveWrite();

        /** May block. Returns the reason if it fails. */
        Optional<String> becomeSoleVoter(TakeoverStep.BecomeSoleVoter step);
    }

    /**
     * @param tell receives the events for the controller, on any thread
     * @param random a number from the first up to, but not including, the second
     */
    public FencingEffects(
            FencingWorker worker,
            PairLink link,
            Supplier<NodeSnapshot> snapshot,
            Consumer<Event> tell,
            LongBinaryOperator random) {
        this.worker = worker;
        this.takeover = new TakeoverExecutor(worker, link, snapshot);
        this.snapshot = snapshot;
        this.tell = tell;
        this.random = random;
    }

    public void fence(Effect.Fence effect) {
        Fencing attempt = effect.attempt();
        if (attempt.devices().equals(List.of(NodeRecord.WATCHDOG_DEVICE))) {
            worker.awaitWatchdog(attempt, orders(attempt), told(attempt));
            return;
        }
        FencingDevices all = devices(attempt.devices());
        List<FencingDevices.Device> devices =
                attempt.devices().stream().flatMap(d -> all.device(d).stream()).toList();
        BiConsumer<Fencing.Outcome, String> then = told(attempt);
        Runnable finished = () -> tell.accept(new Event.FencingFinished(attempt.id()));
        if (devices.size() < attempt.devices().size()) {
            then.accept(
                    Fencing.Outcome.FAILED,
                    "of " + attempt.devices() + " the configuration has only " + devices
                            + ", or the others are disabled");
            finished.run();
        } else {
            var watched = state().node(attempt.target()).armedMailboxes();
            Duration delay = delay(attempt, devices);
            FencingWorker.Job job = new FencingWorker.Job(attempt, devices, watched, delay, orders(attempt));
            worker.fence(job, effect.alreadyOff(), then, finished);
        }
    }

    public void takeOver(Effect.TakeOver effect) {
        takeover.execute(effect.step(), result -> tell.accept(new Event.Submitted(effect.ticket(), result)));
    }

    private BiConsumer<Fencing.Outcome, String> told(Fencing attempt) {
        return (outcome, said) -> tell.accept(new Event.FencingEnded(attempt, outcome, said));
    }

    private Duration delay(Fencing attempt, List<FencingDevices.Device> devices) {
        var demand = state().fencing().demand(attempt.target());
        // The devices' delays decide a fence race. The only voter of two has already won it.
        boolean won = state().layout().hasTakenOver(attempt.executor());
        return FencingDelay.of(attempt, demand, won ? List.of() : devices, random);
    }

    private static boolean isPending(ClusterState state, Fencing attempt) {
        Fencing pending = state.fencings().get(attempt.target());
        return pending != null && pending.id().equals(attempt.id());
    }

    /** Read off the newest state each time. */
    private FencingWorker.Orders orders(Fencing attempt) {
        return new FencingWorker.Orders() {
            @Override
            public boolean mayCut() {
                NodeSnapshot now = snapshot.get();
                return now.quorate()
                        && isPending(now.state(), attempt)
                        && attempt.targetsBootOf(now.state().node(attempt.target()));
            }

            // Until deadtime has passed, the view may show a majority that this fencing has ended.
            @Override
            public boolean maySwitchOn() {
                NodeSnapshot now = snapshot.get();
                return now.quorate() && !isPending(now.state(), attempt);
            }

            @Override
            public boolean targetIsNeededForQuorum() {
                NodeSnapshot now = snapshot.get();
                return now.state()
                        .layout()
                        .maySwitchOnWithoutQuorum(attempt, now.view().members().keySet());
            }

            @Override
            public boolean overtaken() {
                ClusterState state = state();
                Fencing pending = state.fencings().get(attempt.target());
                return (pending != null && !pending.id().equals(attempt.id()))
                        || state.fencingHistory().stream()
                                .anyMatch(
                                        f -> f.target().equals(attempt.target()) && f.id().compareTo(attempt.id()) > 0);
            }
        };
    }

    public void proveDevice(Effect.ProveDevice effect) {
        Event.DeviceProved nothing =
                new Event.DeviceProved(effect.device(), false, false, new TreeSet<>(), "not checked");
        devices(List.of(effect.device()))
                .device(effect.device())
                .ifPresentOrElse(
                        d -> worker.prove(
                                d,
                                effect.nodes(),
                                proof -> tell.accept(proof.map(p -> new Event.DeviceProved(
                                                d.id(), true, p.ok(), p.nodes(), p.said(), p.off()))
                                        .orElse(nothing))),
                        () -> tell.accept(nothing));
    }

    public void readPower(Effect.ReadPower effect) {
        worker.readPower(
                effect.device(),
                () -> devices(List.of(effect.device())).device(effect.device()),
                effect.nodes(),
                tell::accept);
    }

    private FencingDevices devices(List<String> ids) {
        NodeSnapshot now = snapshot.get();
        return FencingDevices.on(now.self(), now.state(), ids);
    }

    private ClusterState state() {
        return snapshot.get().state();
    }
}
