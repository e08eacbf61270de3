package org.systole.core.node;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Operation;
import org.systole.core.alert.AlertWorker;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.executor.ActivityFiles;
import org.systole.core.executor.MonitorSchedule;
import org.systole.core.executor.RecurringMonitors;
import org.systole.core.executor.Timers;
import org.systole.core.fencing.MachineReset;
import org.systole.core.fencing.Watchdog;
import org.systole.core.node.operation.LocalOperations;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.snapshot.ClusterTime;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.request.Answer;
import org.systole.core.state.ClusterState;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.state.secret.SecretReferences;
import org.systole.core.thread.EssentialThread;

/** Carries the controller's effects out. Called on the controller's thread; whatever takes time goes elsewhere. */
final class NodeEdge implements Effect.Visitor<Void> {
    private static final Logger log = LoggerFactory.getLogger("org.systole.cluster");

    /** What the edge works with. */
    record Parts(
            Dispatch dispatch,
            LocalOperations operations,
            ActivityFiles activity,
            FencingEffects fencing,
            MachineReset reset,
            LocalFencing localFencing,
            AlertWorker alerts,
            Supplier<NodeSnapshot> now,
            Planner planner,
            Consumer<Event> tell,
            Runnable newLife,
            Runnable findSeed,
            Consumer<String> leave) {}

    private final Parts parts;
    private final RecurringMonitors<Event.MonitorKey, Event.Execution> monitors;
    private final Map<Long, CompletableFuture<Answer>> questions = new ConcurrentHashMap<>();
    /** Beside the controller, which must get on however many operations begin, and whatever that takes. */
    private final ExecutorService beginner =
            Executors.newSingleThreadExecutor(EssentialThread.factory("systole-operations"));

    NodeEdge(Parts parts) {
        this.parts = parts;
        BiConsumer<Event.MonitorKey, Event.Execution> ended =
                (key, execution) -> parts.tell().accept(new Event.MonitorEnded(key, execution));
        this.monitors = new RecurringMonitors<>(
                key -> parts.operations().run(state(), startedWith(key.resource()), LocalOperations.Call.of(key)),
                ended,
                Timers.system("systole-monitors"));
    }

    private ClusterState state() {
        return parts.now().get().state();
    }

    /** What runs is watched as it was started. */
    private Optional<Definition> startedWith(ResourceId resource) {
        NodeSnapshot now = parts.now().get();
        return Optional.ofNullable(now.state().node(now.self()).resources().get(resource))
                .flatMap(ResourceRecord::definition);
    }

    /** The answer to a question put to the controller, when it comes. */
    CompletableFuture<Answer> expect(long ticket) {
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        questions.put(ticket, answer);
        return answer;
    }

    @Override
    public Void submit(Effect.Submit effect) {
        parts.dispatch()
                .submit(effect.entry())
                .thenAccept(s -> parts.tell().accept(new Event.Submitted(effect.ticket(), s)));
        return null;
    }

    @Override
    public Void operate(Effect.Operate effect) {
        ClusterState state = state();
        beginner.execute(() -> begin(effect, state));
        return null;
    }

    @Override
    public Void recordActivity(Effect.RecordActivity effect) {
        beginner.execute(() -> parts.activity().write(effect.resource(), effect.record()));
        return null;
    }

    private void begin(Effect.Operate effect, ClusterState state) {
        var intent = effect.intent();
        log.debug("{} {} started as {}", intent.operation(), intent.resource(), effect.id());
        parts.operations()
                .run(
                        state,
                        effect.definition(),
                        new LocalOperations.Call(
                                intent.resource(),
                                intent.operation(),
                                0,
                                Duration.ofMillis(Math.max(1, intent.timeoutMillis())),
                                intent.isProbe(),
                                intent.peer(),
                                intent.notice(),
                                Optional.empty(),
                                intent.meta()))
                .thenAccept(x -> {
                    log.debug(
                            "{} {} ended {} rc={} after {} ms{}",
                            intent.operation(),
                            intent.resource(),
                            x.ended(),
                            x.rc(),
                            x.tookMillis(),
                            x.reason().isEmpty() ? "" : ": " + x.reason());
                    parts.tell().accept(new Event.OperationEnded(effect.id(), x));
                });
    }

    @Override
    public Void watch(Effect.Watch effect) {
        Event.MonitorKey key = effect.key();
        Clock clock = new ClusterTime(parts.now());
        Optional<Instant> origin = key.operation()
                .filter(Operation::isPostponed)
                .flatMap(monitor -> monitor.intervalOrigin(ZonedDateTime.now(clock)));
        Duration interval = Duration.ofMillis(key.intervalMillis());
        monitors.begin(key, new MonitorSchedule(interval, effect.startDelay(), origin, clock));
        return null;
    }

    @Override
    public Void unwatch(Effect.Unwatch effect) {
        monitors.end(effect.key());
        parts.operations().unwatched(effect.key().resource());
        return null;
    }

    /** Runs the recurring monitors of all instances of a primitive now. */
    void runMonitors(ResourceId primitive) {
        monitors.hurry(key -> LinkFailover.primitiveOf(key.resource()).equals(primitive));
    }

    /** Something of the resource seems to have gone: its monitors are to look now. */
    void look(ResourceId resource) {
        log.info(
                "SY-1409 The liveness check of {} found a process, address or mount missing; running its"
                        + " monitor now.",
                resource);
        monitors.hurry(key -> key.resource().equals(resource));
    }

    @Override
    public Void fence(Effect.Fence effect) {
        parts.fencing().fence(effect);
        return null;
    }

    @Override
    public Void takeOver(Effect.TakeOver effect) {
        parts.fencing().takeOver(effect);
        return null;
    }

    @Override
    public Void proveDevice(Effect.ProveDevice effect) {
        parts.fencing().proveDevice(effect);
        return null;
    }

    @Override
    public Void readPower(Effect.ReadPower effect) {
        parts.fencing().readPower(effect);
        return null;
    }

    @Override
    public Void feedWatchdog(Effect.FeedWatchdog effect) {
        parts.localFencing().feedWatchdog();
        return null;
    }

    @Override
    public Void findSeed(Effect.FindSeed effect) {
        parts.findSeed().run();
        return null;
    }

    @Override
    public Void reply(Effect.Reply effect) {
        CompletableFuture<Answer> question = questions.remove(effect.ticket());
        if (question != null) {
            question.complete(effect.answer());
        }
        return null;
    }

    @Override
    public Void newLife(Effect.NewLife effect) {
        parts.newLife().run();
        return null;
    }

    @Override
    public Void leave(Effect.Leave effect) {
        if (effect.stopsWatchdog()) {
            parts.localFencing().watchdog().ifPresent(Watchdog::stop);
        }
        parts.leave().accept(effect.why());
        return null;
    }

    @Override
    public Void announce(Effect.Announce effect) {
        if (!effect.logged()) { // AlertRounds reads the others off the log, on every node
            parts.alerts()
                    .announce(
                            effect.event(),
                            SecretReferences.withAlertSecrets(parts.now().get().state()));
        }
        return null;
    }

    @Override
    public Void makePlan(Effect.MakePlan effect) {
        parts.planner().make(effect.request());
        return null;
    }

    @Override
    public Void resetMachine(Effect.ResetMachine effect) {
        log.error(
                "SY-1505 {}; stopping all its resources instead.", parts.reset().now(effect.why()));
        return null;
    }

    @Override
    public Void say(Effect.Say effect) {
        switch (effect.level()) {
            case ERROR -> log.error("{}", effect.text());
            case WARN -> log.warn("{}", effect.text());
            case INFO -> log.info("{}", effect.text());
            case DEBUG -> log.debug("{}", effect.text());
        }
        return null;
    }

    void close() {
        beginner.shutdownNow();
        parts.planner().close();
        monitors.close();
    }
}
