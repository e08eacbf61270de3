package org.systole.core.node;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.boot.NodePlugins;
import org.systole.core.command.AuditTrail;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ConfigurationVersions;
import org.systole.core.command.FencingTools;
import org.systole.core.command.Invitations;
import org.systole.core.command.LocalAgents;
import org.systole.core.command.LostMajority;
import org.systole.core.command.Measures;
import org.systole.core.command.NodeReports;
import org.systole.core.command.PlanRecords;
import org.systole.core.command.PluginJars;
import org.systole.core.command.TestMessages;
import org.systole.core.controller.ControllerSettings;
import org.systole.core.controller.Effect;
import org.systole.core.controller.Event;
import org.systole.core.controller.NodeController;
import org.systole.core.controller.PolicyBrain;
import org.systole.core.executor.SignsOfLife;
import org.systole.core.fencing.MachineReset;
import org.systole.core.fencing.SbdWatch;
import org.systole.core.membership.StallWatchdog;
import org.systole.core.model.Incarnation;
import org.systole.core.node.alert.AlertForwarding;
import org.systole.core.node.alert.AlertRounds;
import org.systole.core.node.alert.NetworkNews;
import org.systole.core.node.bootstrap.SeedSearch;
import org.systole.core.node.health.LogTrouble;
import org.systole.core.node.health.Stalls;
import org.systole.core.node.health.StatusExchange;
import org.systole.core.node.history.AuditFiles;
import org.systole.core.node.history.AuditRounds;
import org.systole.core.node.history.LocalCib;
import org.systole.core.node.history.MergedPlans;
import org.systole.core.node.history.PlanFiles;
import org.systole.core.node.history.PlanKeeper;
import org.systole.core.node.history.VersionFiles;
import org.systole.core.node.membership.Hosting;
import org.systole.core.node.membership.Outliving;
import org.systole.core.node.operation.AgentAttributes;
import org.systole.core.node.operation.NodeAgents;
import org.systole.core.node.plugin.PluginService;
import org.systole.core.node.report.LiveFacts;
import org.systole.core.node.report.ReportRounds;
import org.systole.core.node.rpc.ClusterLink;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.rpc.LeaderRequests;
import org.systole.core.node.rpc.OwnChanges;
import org.systole.core.node.rpc.RequestRouter;
import org.systole.core.node.rpc.RequestTextCheck;
import org.systole.core.node.rpc.Requester;
import org.systole.core.node.rpc.VerbCodec;
import org.systole.core.node.snapshot.ClusterTime;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.node.snapshot.SnapshotCache;
import org.systole.core.node.sync.ClockRounds;
import org.systole.core.node.sync.SettingsKeeper;
import org.systole.core.node.sync.Tempo;
import org.systole.core.node.validation.ChangeCheck;
import org.systole.core.node.validation.LocalCheck;
import org.systole.core.node.validation.ParameterCheck;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.settings.NodeSettings;
import org.systole.core.state.ClusterUsers;
import org.systole.core.thread.EssentialThread;
import org.systole.support.PeriodicExecutor;

/** One node, put together: the controller with its loop, and every edge it needs. */
public final class RunningNode implements ClusterAccess, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RunningNode.class);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);

    private final NodeSettings settings;
    private final ClusterLink link;
    private final PlugIns plugIns;
    private final LocalCib localCib;
    private final VersionFiles versions;
    private final PlanFiles planFiles;
    private final PlanKeeper plans;
    private final AuditRounds audit;
    private final AlertRounds alerts;
    private final boolean witness;
    private final Dispatch dispatch;
    private final SignsOfLife signs;
    private final NodeEdge edge;
    private final NodeLoop loop;
    private final LocalCheck localCheck;
    private final ControllerRequests asked;
    private final OwnChanges own = new OwnChanges(OwnChanges.PATIENCE);
    private final LeaderRequests requests;
    private final AgentAttributes agentAttributes;
    private final SeedSearch seedSearch;
    private final Hosting hosting;
    private final Outliving outliving;
    private final ReportRounds reports;
    private final SettingsKeeper settingsKeeper;
    private final Tempo tempo;
    private final LocalFencing localFencing;
    private final StallWatchdog watchdog;
    private final DriverTraits traits;
    private final ClockRounds clocks;
    private final StatusExchange status;
    private final Rehearsal rehearsal = new Rehearsal(this::now);
    private final ScheduledExecutorService looks = new PeriodicExecutor(EssentialThread.factory("systole-watchdog"));
    private final LogTrouble logTrouble;
    private final NodeExit exit = new NodeExit(() -> RunningNode.this.logTrouble.failure());
    private final SnapshotCache snapshots;
    private volatile NodeSnapshot now;
    private List<String> updated = List.of();
    private volatile Optional<PluginService> bundles = Optional.empty();

    /**
     * @param witness whether this node only votes, whatever plug-ins it has
     * @param localProblems what is wrong on this node besides, for the snapshot
     */
    RunningNode(
            NodeSettings settings,
            ClusterLink link,
            PlugIns plugIns,
            boolean witness,
            Supplier<List<String>> localProblems) {
        this(settings, link, plugIns, witness, localProblems, NodeLoop.STEP_LIMIT);
    }

    /** @param stepLimit how long the controller may take for one step before the node leaves the view */
    public RunningNode(
            NodeSettings settings,
            ClusterLink link,
            PlugIns plugIns,
            boolean witness,
            Supplier<List<String>> localProblems,
            Duration stepLimit) {
        this.witness = witness;
        this.settings = settings;
        this.link = link;
        this.plugIns = plugIns;
        this.logTrouble = new LogTrouble(settings, this::tell, looks, exit::fail);
        this.localCib = new LocalCib(settings.base());
        this.versions = new VersionFiles(settings.base());
        this.planFiles = new PlanFiles(settings.base(), settings.self());
        this.plans = new PlanKeeper(planFiles);
        this.dispatch = new Dispatch(settings.self(), link.log(), link.messenger());
        this.audit = new AuditRounds(new AuditFiles(settings.base(), settings.self()), dispatch);
        this.alerts = new AlertRounds(plugIns.alerts(), settings.base(), this::now, link.log()::leadership, dispatch);
        this.seedSearch = new SeedSearch(settings, this::now, dispatch, this::tell);
        NodeController controller = new NodeController(
                ControllerSettings.of(settings.self(), settings.nodes(), settings.initdead()),
                new PolicyBrain(),
                link.incarnation());
        this.now = NodeSnapshot.of(settings.self(), controller);
        this.localFencing = new LocalFencing(settings, plugIns, this::now, dispatch, this::offer);
        this.signs = new SignsOfLife(plugIns.ledger(), resource -> RunningNode.this.edge.look(resource));
        this.edge = new NodeEdge(edgeParts());
        this.localCheck = new LocalCheck(
                        settings.self(), plugIns.runner(), plugIns::isProgram, plugIns.fencing()::metadata)
                .revealing(() -> now.state().secrets());
        ChangeCheck check = new ChangeCheck(settings.self(), localCheck, dispatch);
        this.asked = new ControllerRequests(this::now, check, edge::expect, this::tell);
        this.requests = new LeaderRequests(settings.self(), this::now, dispatch, own, asked::ask);
        this.agentAttributes = new AgentAttributes(this::now, requests::submit);
        this.hosting = new Hosting(settings, this::now, requests::submit);
        this.tempo = new Tempo(settings, this::use);
        this.settingsKeeper = new SettingsKeeper(settings.self(), settings.base(), link::belonging, (pace, agreed) -> {
            if (tempo.take(pace, agreed)) {
                offer();
            }
        });
        this.outliving = new Outliving(settings.self(), settings.nodes(), this::now, dispatch, link);
        this.reports =
                new ReportRounds(settings.self(), dispatch, LiveFacts.folder(settings, this::now, this::snapshot));
        this.traits = driverTraits();
        this.clocks = new ClockRounds(settings.self(), dispatch, System::currentTimeMillis, this::tell);
        this.status = statusExchange(localProblems);
        this.snapshots = new SnapshotCache(status::problems, System::nanoTime);
        Stalls stalls = new Stalls(link, looks, this::tell, exit::fail);
        Consumer<String> stalled = what -> stalls.begins(what, RunningNode.this.loop.stackTrace());
        this.watchdog = new StallWatchdog(stepLimit, System::nanoTime, stalled, stalls::ends);
        this.loop = new NodeLoop(
                controller,
                this::carryOut,
                this::show,
                ClockRounds::monotonicMillis,
                () -> TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis()),
                new NodeLoop.Timing(settings.deadtime(), settings.watchdog().isPresent()),
                watchdog);
    }

    private NodeEdge.Parts edgeParts() {
        return new NodeEdge.Parts(
                dispatch,
                plugIns.operations(settings.self(), signs, () -> now.state(), dispatch),
                plugIns.fencing(),
                new TakeoverExecutor(plugIns.fencing(), link, this::now),
                MachineReset.local(),
                localFencing,
                plugIns.alerts(),
                () -> now,
                new Planner(new PolicyBrain(), this::tell, plans::made),
                this::tell,
                this::newLife,
                () -> CompletableFuture.runAsync(seedSearch::begin),
                exit::leave);
    }

    private void carryOut(Effect effect) {
        if (!(effect instanceof Effect.FeedWatchdog && logTrouble.isBlocked())) {
            effect.accept(edge);
        }
    }

    private void show(NodeController controller) {
        now = NodeSnapshot.of(settings.self(), controller);
        own.shows(controller.position().index(), controller.state().version());
        bundles.ifPresent(PluginService::onStep);
        traits.onStep();
    }

    private StatusExchange statusExchange(Supplier<List<String>> localProblems) {
        var problems = new NodeProblems(
                settings.base(), logTrouble, localFencing, localCib, settingsKeeper, link, localProblems);
        return new StatusExchange(
                this::now,
                () -> own.shown().index(),
                problems::list,
                (leader, report) -> dispatch.ask(leader, Dispatch.STATUS, report, ASK_TIMEOUT),
                this::tell);
    }

    private DriverTraits driverTraits() {
        Supplier<SortedSet<String>> disks =
                () -> SbdWatch.local().disksInBoot(link.incarnation().boot());
        return new DriverTraits(plugIns.fencing(), () -> now.state().configuration(), disks, this::offer);
    }

    private void use(Duration keepalive, Duration deadtime) {
        link.use(keepalive, deadtime);
        loop.pauseLimit(deadtime);
    }

    NodeSnapshot now() {
        return now;
    }

    private void tell(Event event) {
        loop.tell(event);
    }

    /** Publishes the launcher's plug-ins, and follows those of the cluster. */
    void manage(NodePlugins launcher) {
        bundles = Optional.of(new PluginService(settings.base(), launcher, this::now, dispatch));
        bundles.get().start();
    }

    /** Begins to take part. */
    public void start() {
        link.messenger().answerWith(this::answer);
        plugIns.start(settings.base(), this::offer);
        loop.start();
        looks.scheduleWithFixedDelay(watchdog::check, 500, 500, TimeUnit.MILLISECONDS);
        NetworkNews news = new NetworkNews(link::lostNetworks, this::now, plugIns.alerts()::announce);
        looks.scheduleWithFixedDelay(news::look, 1, 1, TimeUnit.SECONDS);
        if (settings.primaryNetwork() > 0) {
            looks.scheduleWithFixedDelay(
                    new LateNetworkCleanup(link::hasFirstNetwork, this::now, dispatch::submit), 1, 1, TimeUnit.SECONDS);
        }
        rehearsal.start();
        traits.start();
        localFencing.start();
        localCib.start();
        offer();
        link.membership().listen(view -> {
            tell(new Event.ServiceNetwork(ServiceNetworkCheck.isUp(now.state())));
            tell(new Event.ViewChanged(view));
        });
        link.membership().onDoubt(members -> tell(new Event.OutOfTouch(members)));
        clocks.start(link.membership());
        audit.start(link.membership());
        alerts.start();
        status.start();
        link.log()
                .start(
                        new LogMachine((position, state) -> {
                                    link.applied(state);
                                    plugIns.secrets().applied(state);
                                    settingsKeeper.applied(state);
                                    localCib.applied(state);
                                    versions.applied(state);
                                    plans.applied(state);
                                    loop.tellState(new Event.StateAdvanced(position, state));
                                })
                                .telling(alerts::applied),
                        logTrouble);
    }

    synchronized void restartDue(List<String> products) {
        updated = products;
        offer();
    }

    private synchronized void offer() {
        NodeCapabilities capabilities = new NodeCapabilities(settings, plugIns, traits, tempo, localFencing);
        tell(new Event.AgentsChanged(capabilities.words(witness, link.incarnation(), updated)));
    }

    // ---- what other nodes ask

    private CompletableFuture<byte[]> answer(NodeId from, byte[] message) {
        if (message.length == 0) {
            return CompletableFuture.failedFuture(new IOException("empty request from " + from));
        }
        byte[] body = java.util.Arrays.copyOfRange(message, 1, message.length);
        return switch (message[0]) {
            case Dispatch.ENTRY -> dispatch.propose(body).thenApply(Dispatch::encode);
            case Dispatch.VERB -> asked.ask(VerbCodec.verb(body))
                    .thenApply(a -> VerbCodec.encode(a, own.shown().index()));
            case Dispatch.CHECK -> localCheck.check(ParameterCheck.sheet(body)).thenApply(ParameterCheck::encode);
            case Dispatch.SEED -> CompletableFuture.completedFuture(seedSearch.own());
            case Dispatch.PLANS -> MergedPlans.answer(planFiles, body);
            case Dispatch.AUDIT -> audit.answer(from, body);
            case Dispatch.ALERTS -> CompletableFuture.completedFuture(alerts.answer(body));
            case AlertForwarding.KIND -> alerts.forwarding().answer(body);
            case Dispatch.REPORTS -> reports.answer(body);
            case Dispatch.STATUS -> status.answer(from, body);
            case Dispatch.JARS -> bundles.orElseThrow().answer(from, body);
            case Dispatch.KEYS -> link.answerKeys(body);
            case Dispatch.OUTLIVE -> CompletableFuture.completedFuture(outliving.answer(body));
            case Dispatch.CLOCK -> CompletableFuture.completedFuture(clocks.answer(body));
            default -> CompletableFuture.failedFuture(
                    new IOException("request of unknown kind " + message[0] + " from " + from));
        };
    }

    private void newLife() {
        CompletableFuture.runAsync(() -> {
            try {
                Incarnation life = link.newLife();
                tell(new Event.LifeBegan(life));
            } catch (IOException e) {
                exit.fail("cannot record a new incarnation of this node: " + e.getMessage());
            }
        });
    }

    // ---- operators

    @Override
    public Snapshot snapshot() {
        return snapshots.current(now);
    }

    @Override
    public Snapshot polledSnapshot() {
        return snapshots.polled(now);
    }

    @Override
    public CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
        Optional<Answer> refusal = RequestTextCheck.refusal(verb, now.state().level());
        if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(refusal.get());
        }
        return verb.accept(new RequestRouter<>(agentAttributes::take, request -> requests.submit(request, timeout)));
    }

    @Override
    public SortedMap<NodeId, SortedMap<String, String>> attributes() {
        return agentAttributes.seen();
    }

    @Override
    public ClusterTime clock() {
        return new ClusterTime(this::now);
    }

    @Override
    public ConfigurationVersions versions() {
        return versions;
    }

    @Override
    public Optional<String> secret(ResourceId resource, String name) {
        return now.state().secrets().value(resource, name);
    }

    @Override
    public ClusterUsers users() {
        return now.state().users();
    }

    @Override
    public Optional<String> describe(String agent) {
        return plugIns.describe(agent);
    }

    @Override
    public PlanRecords plans() {
        return new MergedPlans(planFiles, dispatch, this::now);
    }

    @Override
    public Invitations invitations() {
        return hosting;
    }

    @Override
    public LostMajority lostMajority() {
        return outliving;
    }

    @Override
    public LocalAgents agents() {
        return new NodeAgents(plugIns.runner(), this::now, new Requester(this::submit));
    }

    @Override
    public FencingTools fencing() {
        return new NodeFencingTools(settings.self(), plugIns, () -> now.state());
    }

    @Override
    public AuditTrail audit() {
        return audit;
    }

    @Override
    public NodeReports reports() {
        return reports;
    }

    @Override
    public TestMessages testMessages() {
        return alerts.forwarding();
    }

    @Override
    public Optional<PluginJars> pluginJars() {
        return bundles.map(PluginJars.class::cast);
    }

    @Override
    public Measures measures() {
        return now.measures(settings.networkNames(), link.lostNetworks());
    }

    /** Begins to hand over what runs here and to leave. */
    CompletionStage<String> drain() {
        tell(new Event.DrainSelf());
        return left().thenApply(NodeExit.Left::why);
    }

    CompletionStage<NodeExit.Left> left() {
        return exit.left();
    }

    @Override
    public void close() {
        looks.shutdownNow();
        bundles.ifPresent(PluginService::close);
        agentAttributes.close();
        hosting.close();
        settingsKeeper.close();
        localCib.close();
        versions.close();
        plans.close();
        audit.close();
        rehearsal.close();
        traits.close();
        localFencing.close();
        localCheck.close();
        clocks.close();
        status.close();
        loop.close();
        signs.close();
        edge.close();
        link.close();
        plugIns.close();
        alerts.close();
    }
}
