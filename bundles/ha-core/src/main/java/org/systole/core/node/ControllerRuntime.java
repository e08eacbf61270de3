package org.systole.core.node;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.systole.core.controller.NodeController;
import org.systole.core.controller.event.ControllerSettings;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.TakeoverStep;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.executor.ActivityFiles;
import org.systole.core.executor.SignsOfLife;
import org.systole.core.fencing.MachineReset;
import org.systole.core.fencing.SbdWatch;
import org.systole.core.membership.Membership;
import org.systole.core.membership.StallWatchdog;
import org.systole.core.node.alert.AlertRounds;
import org.systole.core.node.bootstrap.SeedSearch;
import org.systole.core.node.health.LogTrouble;
import org.systole.core.node.health.Stalls;
import org.systole.core.node.history.PlanFiles;
import org.systole.core.node.history.PlanKeeper;
import org.systole.core.node.rpc.ClusterLink;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.rpc.OwnChanges;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.service.NodeTimer;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.node.sync.ClockRounds;
import org.systole.core.node.sync.SettingsKeeper;
import org.systole.core.node.sync.Tempo;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.settings.NodeSettings;
import org.systole.core.state.codec.EntryCodec;
import org.systole.core.thread.EssentialThread;
import org.systole.support.DaemonThreads;
import org.systole.support.PeriodicExecutor;

/** Runs the controller on its thread, feeds it with events, and executes its effects. */
final class ControllerRuntime {
    private final NodeSettings settings;
    private final ClusterLink link;
    private final PlugIns plugIns;
    private final boolean witness;
    private final NodeServices services;
    private final ScheduledExecutorService timer = new PeriodicExecutor(EssentialThread.factory("systole-watchdog"));
    private final OwnChanges ownChanges = new OwnChanges(OwnChanges.PATIENCE, NodeTimer.SYSTEM);
    private final AtomicLong tickets = new AtomicLong();
    private final NodeExit exit = new NodeExit(() -> ControllerRuntime.this.logTrouble.failure());
    private final LogTrouble logTrouble;
    private final DiskWriteCheck writes;
    private final PlanFiles planFiles;
    private final SignsOfLife signs;
    private final LinkMonitor links;
    private final EntryStamper stamper;
    private final NodeEdge edge;
    private final NodeLoop loop;
    private final StallWatchdog watchdog;
    private final NodeCapabilities capabilities;
    private volatile NodeSnapshot now;
    private List<String> updated = List.of();

    ControllerRuntime(
            NodeSettings settings,
            ClusterLink link,
            PlugIns plugIns,
            Dispatch dispatch,
            NodeServices services,
            boolean witness,
            Duration stepLimit) {
        this.settings = settings;
        this.link = link;
        this.plugIns = plugIns;
        this.witness = witness;
        this.services = services;
        services.onJoin(this::start);
        services.onClose(this::close);
        NodeController controller = new NodeController(
                ControllerSettings.of(settings.self(), settings.nodes(), settings.initdead()),
                new PolicyBrain(),
                link.incarnation());
        this.now = NodeSnapshot.of(settings.self(), controller);
        this.logTrouble = services.add(new LogTrouble(settings, this::tell, timer, exit::fail));
        this.writes = services.add(
                new DiskWriteCheck(settings.self(), settings.base(), services.timer(), DiskWriteCheck::writeDurably));
        this.planFiles = services.add(new PlanFiles(settings.base(), settings.self()));
        LocalFencing fencing = services.add(
                new LocalFencing(settings, plugIns, this::now, dispatch, this::publishCapabilities, this::tell));
        this.capabilities = new NodeCapabilities(settings, plugIns, driverTraits(), timings(), fencing);
        this.signs = new SignsOfLife(plugIns.ledger(), resource -> ControllerRuntime.this.edge.look(resource));
        this.stamper = stamper(dispatch);
        this.links = new LinkMonitor(
                settings.self(), this::now, resource -> ControllerRuntime.this.edge.runMonitors(resource));
        ActivityFiles activity =
                new ActivityFiles(settings.base(), link.incarnation().boot());
        this.edge = new NodeEdge(edgeParts(dispatch, fencing, activity));
        Stalls stalls = new Stalls(link, timer, this::tell, exit::fail);
        Consumer<String> stalled = what -> stalls.begins(what, ControllerRuntime.this.loop.stackTrace());
        this.watchdog = new StallWatchdog(stepLimit, System::nanoTime, stalled, stalls::ends);
        this.loop = new NodeLoop(
                controller,
                this::execute,
                this::afterStep,
                ClockRounds::monotonicMillis,
                () -> TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis()),
                new NodeLoop.Timing(settings.deadtime(), settings.watchdog().isPresent()),
                watchdog);
        tell(new Event.ActivityRestored(activity.read()));
    }

    private NodeEdge.Parts edgeParts(Dispatch dispatch, LocalFencing fencing, ActivityFiles activity) {
        PlanKeeper plans = services.add(new PlanKeeper(planFiles));
        SeedSearch seedSearch = services.add(new SeedSearch(settings, this::now, dispatch, this::tell));
        return new NodeEdge.Parts(
                dispatch,
                plugIns.operations(settings.self(), signs, () -> now.state(), dispatch, links),
                activity,
                new FencingEffects(
                        plugIns.fencing(),
                        new Pair(link, writes),
                        this::now,
                        this::tell,
                        (least, bound) -> ThreadLocalRandom.current().nextLong(least, bound)),
                MachineReset.local(),
                fencing,
                plugIns.alerts(),
                this::now,
                new Planner(new PolicyBrain(), this::tell, plans::made),
                this::tell,
                () -> inBackground(this::newIncarnation),
                () -> inBackground(seedSearch::begin),
                exit::leave);
    }

    private record Pair(ClusterLink link, DiskWriteCheck writes) implements FencingEffects.PairLink {
        @Override
        public boolean hasLeft() {
            return link.membership().hasLeft();
        }

        @Override
        public CompletableFuture<Optional<String>> proveWrite() {
            return writes.prove();
        }

        @Override
        public Optional<String> becomeSoleVoter(TakeoverStep.BecomeSoleVoter step) {
            return link.takeOver(EntryCodec.encode(step.entry()), step.view(), step.giveUpPeerLog());
        }
    }

    private EntryStamper stamper(Dispatch dispatch) {
        EntryStamper made = services.add(new EntryStamper(
                settings.self(),
                settings.base(),
                link.membership(),
                signs::lastAliveOfFailed,
                System::nanoTime,
                System::currentTimeMillis));
        dispatch.stampWith(made);
        if (!settings.isWorker()) {
            services.repeat("systole-last-active", EntryStamper.SAVE_INTERVAL, () -> {
                readOwnClock();
                if (!made.save()) {
                    writes.checkSoon();
                }
            });
        }
        return made;
    }

    private DriverTraits driverTraits() {
        Supplier<SortedSet<String>> disks =
                () -> SbdWatch.local().disksInBoot(link.incarnation().boot());
        return services.add(new DriverTraits(
                plugIns.fencing(), () -> now.state().configuration(), disks, this::publishCapabilities));
    }

    private Tempo timings() {
        Tempo timings = new Tempo(settings, (keepalive, deadtime) -> {
            link.use(keepalive, deadtime);
            loop.pauseLimit(deadtime);
        });
        services.add(new SettingsKeeper(settings.self(), settings.base(), link::belonging, (pace, agreed) -> {
            if (timings.take(pace, agreed)) {
                publishCapabilities();
            }
        }));
        return timings;
    }

    private void start(Membership membership) {
        plugIns.start(settings.base(), this::publishCapabilities);
        loop.start();
        timer.execute(this::checkForStall);
        readOwnClock();
        link.onCapabilitiesChanged(this::publishCapabilities);
        publishCapabilities();
        membership.listen(view -> {
            tell(new Event.ServiceNetwork(links.canServe()));
            tell(new Event.ViewChanged(view));
        });
        link.onOutsider(outsider -> tell(new Event.OutsiderHeard(outsider)));
        membership.onDoubt(members -> tell(new Event.OutOfTouch(members)));
    }

    /** The controller's steps have the wall time only in seconds. */
    private void readOwnClock() {
        tell(new Event.ClockRead(settings.self(), System.currentTimeMillis(), ClockRounds.monotonicMillis()));
    }

    /** Replays the Raft log and joins the cluster. All services must have started. */
    void startLog(AlertRounds alerts) {
        LogMachine machine = new LogMachine((position, state) -> {
            services.applied(state);
            loop.tellState(new Event.StateAdvanced(position, state));
        });
        link.log().start(machine.telling(alerts::applied).feeding(link::committed), logTrouble);
    }

    private void checkForStall() {
        Duration next = Duration.ofSeconds(1);
        try {
            next = watchdog.check();
        } catch (RuntimeException | Error failure) { // the executor would hide it
            Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), failure);
        }
        var _ = timer.schedule(this::checkForStall, next.toNanos(), TimeUnit.NANOSECONDS);
    }

    private static void inBackground(Runnable task) {
        var _ = CompletableFuture.runAsync(task, DaemonThreads.perTask("systole-background"));
    }

    private void execute(Effect effect) {
        if (!(effect instanceof Effect.FeedWatchdog && logTrouble.isBlocked())) {
            effect.accept(edge);
        }
    }

    private void afterStep(NodeController controller) {
        now = NodeSnapshot.of(settings.self(), controller);
        stamper.stepped(controller.clockOffset(), now.keepsResources());
        ownChanges.shows(controller.position().index());
        services.stepped();
    }

    private void newIncarnation() {
        try {
            tell(new Event.LifeBegan(link.newLife()));
        } catch (IOException e) {
            exit.fail("cannot record a new incarnation of this node: " + e.getMessage());
        }
    }

    synchronized void restartDue(List<String> products) {
        updated = products;
        publishCapabilities();
    }

    private synchronized void publishCapabilities() {
        tell(new Event.AgentsChanged(capabilities.words(witness, link, updated)));
    }

    NodeSnapshot now() {
        return now;
    }

    void tell(Event event) {
        loop.tell(event);
    }

    /** Puts a request to this node's controller. */
    CompletableFuture<Answer> ask(Verb verb) {
        long ticket = tickets.incrementAndGet();
        CompletableFuture<Answer> answer = edge.expect(ticket);
        tell(new Event.Asked(ticket, verb));
        return answer;
    }

    OwnChanges ownChanges() {
        return ownChanges;
    }

    LinkMonitor links() {
        return links;
    }

    DiskWriteCheck writes() {
        return writes;
    }

    PlanFiles planFiles() {
        return planFiles;
    }

    CompletionStage<NodeExit.Left> left() {
        return exit.left();
    }

    private void close() {
        timer.shutdownNow();
        loop.close();
        signs.close();
        edge.close();
    }
}
