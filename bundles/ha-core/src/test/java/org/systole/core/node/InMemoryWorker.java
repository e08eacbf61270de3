package org.systole.core.node;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.NodeController;
import org.systole.core.controller.event.ControllerSettings;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.membership.MachineToken;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.NodeRanges;
import org.systole.core.model.Position;
import org.systole.core.model.ProblemCode;
import org.systole.core.node.health.StatusExchange;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.node.sync.ClockRounds;
import org.systole.core.replication.ReplicatedLog;
import org.systole.core.replication.ReplicatedLog.StateMachine;
import org.systole.core.settings.BadSettings;
import org.systole.core.settings.LocalNetwork;
import org.systole.core.settings.NodeSettings;
import org.systole.core.settings.SettingsFiles;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.codec.EntryCodec;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.thread.EssentialThread;
import org.systole.core.worker.WorkerSession;
import org.systole.support.PeriodicExecutor;

/** A worker with a real session, controller and status exchange, whose resources exist only in memory. */
final class InMemoryWorker implements StateMachine, ReplicatedLog.Listener {
    private static final String AGENT = "ocf:memory:Service";
    private static final int NOT_RUNNING = 7;
    private static final long ACTIVE_MILLIS = 5000;

    /**
     * One thread runs all controllers, and an idle one gets few ticks, so that the voters keep most of the CPU time.
     */
    private static final ScheduledExecutorService LOOP = new PeriodicExecutor(EssentialThread.factory("controllers"));

    private final NodeId self;
    private final SharedStates states;
    private final WorkerSession session;
    private final Dispatch dispatch;
    private final NodeController controller;
    private final NodeSettings settings;
    private volatile Event.StateAdvanced newest;
    private long activeUntil;
    private int idleTicks;
    private final Set<ResourceId> running = new HashSet<>();
    private volatile NodeSnapshot now;
    private volatile long appliedIndex;
    private ClusterState state = ClusterState.empty();

    /** The latest states by log index. All workers of a JVM share them, so each entry is applied once. */
    static final class SharedStates {
        private static final int KEPT = 20_000;
        private final SortedMap<Long, ClusterState> byIndex = new TreeMap<>();

        synchronized ClusterState at(Position position, Supplier<ClusterState> compute) {
            byIndex.headMap(position.index() - KEPT).clear();
            return byIndex.computeIfAbsent(position.index(), index -> compute.get());
        }
    }

    InMemoryWorker(NodeSettings settings, SharedStates states) {
        this.self = settings.self();
        this.states = states;
        Incarnation incarnation =
                new Incarnation(UUID.randomUUID().toString(), UUID.randomUUID().toString(), 1);
        this.session = new WorkerSession(
                settings,
                incarnation,
                new MachineToken(incarnation.uuid(), incarnation.boot()),
                settings::keys,
                () -> failed("the log has diverged"));
        this.dispatch = new Dispatch(self, session, session);
        this.settings = settings;
        this.controller = new NodeController(
                ControllerSettings.of(self, List.of(), settings.initdead()), new PolicyBrain(), incarnation);
        this.now = NodeSnapshot.of(self, controller);
    }

    /** Takes a worker's directory, and starts the workers that each line of the standard input lists. */
    public static void main(String[] arguments) throws IOException, BadSettings {
        SharedStates states = new SharedStates();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            for (String name : NodeRanges.expand(line)) {
                new InMemoryWorker(
                                new SettingsFiles(Path.of(arguments[0]), LocalNetwork.system())
                                        .load(Optional.of(name))
                                        .settings(),
                                states)
                        .start();
            }
        }
        System.exit(0);
    }

    private void start() {
        NodeServices services = new NodeServices(self);
        services.add(new StatusExchange(
                () -> now,
                () -> appliedIndex,
                () -> ProblemCode.NETWORK.each(self, session.problems()),
                (leader, report) -> dispatch.ask(leader, Dispatch.STATUS, report, Duration.ofSeconds(5)),
                outOfTouch -> {}));
        session.answerWith(services::answer);
        setDeadtime(settings.deadtime());
        offerAgents();
        var _ = LOOP.scheduleWithFixedDelay(this::tick, 1, 1, TimeUnit.SECONDS);
        services.start(session);
        session.start(this, this);
    }

    /** It also lists the voters' agents, so that the state has a realistic size. */
    private void offerAgents() {
        SortedSet<String> agents = new TreeSet<>(List.of(AGENT, ClockRounds.zone()));
        state.fullMembers().stream()
                .flatMap(voter -> state.node(voter).agents().stream())
                .filter(name -> !name.startsWith("systole:"))
                .forEach(name -> agents.add(name));
        state.roll().pace().map(Capabilities::word).ifPresent(name -> agents.add(name));
        tell(new Event.AgentsChanged(agents));
    }

    private void execute(Effect effect) {
        if (effect instanceof Effect.Submit submit) {
            var _ = dispatch.submit(submit.entry())
                    .thenAccept(result -> tell(new Event.Submitted(submit.ticket(), result)));
        } else if (effect instanceof Effect.Operate operate) {
            ResourceId resource = operate.intent().resource();
            if (operate.intent().operation().equals("start")) {
                running.add(resource);
            } else if (operate.intent().operation().equals("stop")) {
                running.remove(resource);
            }
            tell(new Event.OperationEnded(
                    operate.id(), result(!operate.intent().isProbe() || running.contains(resource))));
        } else if (effect instanceof Effect.Watch watch) {
            tell(new Event.MonitorEnded(
                    watch.key(), result(running.contains(watch.key().resource()))));
        }
    }

    private static Event.Execution result(boolean ok) {
        return new Event.Execution(false, OperationRecord.Ended.DONE, ok ? 0 : NOT_RUNNING, "", 1);
    }

    private void advance(Position position, Supplier<ClusterState> compute) {
        ClusterState before = state;
        state = states.at(position, compute);
        appliedIndex = position.index();
        session.applied(state);
        newest = new Event.StateAdvanced(position, state);
        if (!before.node(self).equals(state.node(self)) || before.coordinatorTerm() != state.coordinatorTerm()) {
            tell(new Event.Tick());
        }
        if (!before.roll().pace().equals(state.roll().pace())) {
            state.roll().pace().ifPresent(pace -> setDeadtime(Duration.ofMillis(pace.deadtimeMillis())));
            offerAgents();
        }
    }

    /** Three heartbeats for each deadtime, which is half the default rate. */
    private void setDeadtime(Duration deadtime) {
        session.setTimings(deadtime.dividedBy(3), deadtime);
    }

    private void tell(Event event) {
        LOOP.execute(() -> {
            activeUntil = ClockRounds.monotonicMillis() + ACTIVE_MILLIS;
            step(event);
        });
    }

    private void tick() {
        if (ClockRounds.monotonicMillis() < activeUntil || ++idleTicks % 5 == 0) {
            step(new Event.Tick());
        }
    }

    private void step(Event event) {
        if (!session.view().equals(controller.view())) {
            handle(new Event.ViewChanged(session.view()));
        }
        if (newest != null && !newest.position().equals(controller.position())) {
            handle(newest);
        }
        handle(event);
        now = NodeSnapshot.of(self, controller);
    }

    private void handle(Event event) {
        controller
                .handle(event, ClockRounds.monotonicMillis(), Instant.now().getEpochSecond())
                .forEach(this::execute);
    }

    @Override
    public byte[] apply(Position position, byte[] entry) {
        advance(
                position,
                () -> Applier.apply(state, position, EntryCodec.decode(entry)).state());
        return new byte[0];
    }

    @Override
    public void restore(Position position, byte[] snapshot) {
        advance(position, () -> StateCodec.decode(snapshot));
    }

    @Override
    public byte[] snapshot() {
        return StateCodec.encode(state);
    }

    @Override
    public void leadershipChanged(Leadership leadership) {
        tell(new Event.LeadershipChanged(leadership));
    }

    @Override
    public void failed(String reason) {
        throw new IllegalStateException(self + ": " + reason);
    }

    @Override
    public void outOfSpace(boolean full) {
        failed("a worker has no disk");
    }
}
