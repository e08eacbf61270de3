package org.systole.core.node.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.change.RebootTurnChanges;
import org.systole.cib.view.RebootTurn;
import org.systole.cib.view.RebootTurn.Phase;
import org.systole.cib.view.Turns;
import org.systole.core.model.Incarnation;
import org.systole.core.node.service.BackgroundTask;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.support.ProcessId;
import org.systole.support.SimulatedMachine;

/** Ends this node's turn in {@code systole reboot} when the node has booted, or when the command's process is gone. */
public final class RebootTurnMonitor implements NodeServices.Service {
    private static final Logger log = LoggerFactory.getLogger(RebootTurnMonitor.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    private final Supplier<NodeSnapshot> now;
    private final Supplier<Incarnation> incarnation;
    private final BiFunction<Verb, Duration, CompletableFuture<Answer>> cluster;
    private final Predicate<String> isRunning;

    /** The latest one of the Raft log, which the controller's snapshot may not show yet. */
    private volatile Element configuration = ClusterState.empty().configuration();

    private CompletableFuture<?> request = CompletableFuture.completedFuture(null);

    public RebootTurnMonitor(
            Supplier<NodeSnapshot> now,
            Supplier<Incarnation> incarnation,
            BiFunction<Verb, Duration, CompletableFuture<Answer>> cluster,
            Predicate<String> isRunning) {
        this.now = now;
        this.incarnation = incarnation;
        this.cluster = cluster;
        this.isRunning = isRunning;
    }

    @Override
    public void register(NodeServices services) {
        BackgroundTask task = services.repeatWhile("systole-reboot-turn", INTERVAL, () -> {
            check();
            return Turns.of(configuration).ofNode(now.get().self().value()).isPresent();
        });
        services.onState(state -> follow(state.configuration(), task));
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged configuration is the same object
    private void follow(Element next, BackgroundTask task) {
        if (next != configuration) {
            configuration = next;
            task.request();
        }
    }

    /** Until this incarnation has joined, the state may be an old one from the Raft log. */
    private void check() {
        NodeSnapshot snapshot = now.get();
        Incarnation own = incarnation.get();
        if (!request.isDone()
                || !snapshot.quorate()
                || !snapshot.state().node(snapshot.self()).isLiving(own)) {
            return;
        }
        RebootTurnChanges changes = new RebootTurnChanges(snapshot.state().configuration(), "root");
        Turns.of(changes.configuration())
                .ofNode(snapshot.self().value())
                .flatMap(turn -> next(turn, changes, !turn.boot().equals(own.boot()), isRunning.test(turn.caller())))
                .ifPresent(this::submit);
    }

    static Optional<CibRequest> next(RebootTurn turn, RebootTurnChanges changes, boolean booted, boolean callerRuns) {
        if (turn.phase() == Phase.FAILED || (!booted && (callerRuns || turn.phase() == Phase.REBOOTING))) {
            return Optional.empty();
        }
        if (turn.phase() == Phase.COMMAND) {
            String event = booted ? "the node restarted" : "systole reboot ended";
            return Optional.of(changes.store(turn.failed(event + " before the result of the command was known")));
        }
        return Optional.of(changes.release(turn.node(), turn.phase() == Phase.REBOOTING ? "completed" : "abandoned"));
    }

    /** Whether a process of this machine runs. In doubt it does. */
    public static boolean isRunning(String caller) {
        try {
            return ProcessId.isRunning(SimulatedMachine.proc(), caller);
        } catch (IOException e) {
            log.debug("Cannot read the process {}; retrying.", caller, e);
            return true;
        }
    }

    private void submit(CibRequest change) {
        request = cluster.apply(new Verb.ChangeConfiguration(change, "systole reboot"), REQUEST_TIMEOUT)
                .thenAccept(answer -> {
                    if (answer instanceof Answer.Done) {
                        log.info("Recorded the {}.", change.reason());
                    } else {
                        log.debug("Cannot change the turn of this node; retrying: {}", answer);
                    }
                });
    }
}
