package org.systole.core.node;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.boot.NodePlugins;
import org.systole.cib.Element;
import org.systole.cib.change.RebootTurnChanges;
import org.systole.cib.verify.Secrets;
import org.systole.core.command.AuditTrail;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ConfigurationVersions;
import org.systole.core.command.FencingTools;
import org.systole.core.command.Invitations;
import org.systole.core.command.LocalAgents;
import org.systole.core.command.LostMajority;
import org.systole.core.command.Measures;
import org.systole.core.command.NodeReports;
import org.systole.core.command.NotifierType;
import org.systole.core.command.PendingActions;
import org.systole.core.command.PlanRecords;
import org.systole.core.command.PluginJars;
import org.systole.core.command.SetAsideLogs;
import org.systole.core.command.SharedFiles;
import org.systole.core.command.TestMessages;
import org.systole.core.controller.event.Event;
import org.systole.core.model.ProblemCode;
import org.systole.core.node.alert.AlertRounds;
import org.systole.core.node.alert.NetworkNews;
import org.systole.core.node.alert.ProblemAlerts;
import org.systole.core.node.crash.PluginFaults;
import org.systole.core.node.crash.PluginSupervisor;
import org.systole.core.node.file.LocalSharedFiles;
import org.systole.core.node.file.SharedFileAdoption;
import org.systole.core.node.file.SharedFileTransfer;
import org.systole.core.node.health.ForecastMonitor;
import org.systole.core.node.health.StatusExchange;
import org.systole.core.node.history.AuditFiles;
import org.systole.core.node.history.AuditRounds;
import org.systole.core.node.history.LocalCib;
import org.systole.core.node.history.MergedPlans;
import org.systole.core.node.history.QuorumLoss;
import org.systole.core.node.history.VersionFiles;
import org.systole.core.node.membership.Hosting;
import org.systole.core.node.membership.Outliving;
import org.systole.core.node.membership.RebootTurnMonitor;
import org.systole.core.node.operation.NodeAgents;
import org.systole.core.node.plugin.PluginService;
import org.systole.core.node.plugin.RolloutActivity;
import org.systole.core.node.report.LiveFacts;
import org.systole.core.node.report.ReportRounds;
import org.systole.core.node.rpc.ClusterLink;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.rpc.LeaderRequests;
import org.systole.core.node.rpc.Requester;
import org.systole.core.node.service.BackgroundTask;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.snapshot.ChangeSignal;
import org.systole.core.node.snapshot.ClusterTime;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.node.snapshot.SnapshotCache;
import org.systole.core.node.sync.ClockRounds;
import org.systole.core.node.validation.ChangeCheck;
import org.systole.core.node.validation.LocalCheck;
import org.systole.core.node.validation.ReservedAddresses;
import org.systole.core.node.validation.TargetChecker;
import org.systole.core.request.Answer;
import org.systole.core.request.NotAllowed;
import org.systole.core.request.Verb;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.state.ClusterState;
import org.systole.core.state.ClusterUsers;
import org.systole.core.state.machine.BackupState;
import org.systole.core.state.report.SharedFileProblems;

/** One node, put together: the controller with its loop, and every edge it needs. */
public final class RunningNode implements ClusterAccess, AutoCloseable {

    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);

    private final NodeSettings settings;
    private final ClusterLink link;
    private final PlugIns plugIns;
    private final NodeServices services;
    private final Dispatch dispatch;
    private final AlertRounds alerts;
    private final ControllerRuntime runtime;
    private final VersionFiles versions;
    private final AuditRounds audit;
    private final QuorumLoss quorumLoss;
    private final RequestPath requestPath;
    private final Hosting hosting;
    private final Outliving outliving;
    private final SetAsideReview setAside;
    private final ReportRounds reports;
    private final SharedFileTransfer sharedFiles;
    private final VoterSettings voterSettings;
    private final ChangeSignal changes;
    private final SnapshotCache snapshots;
    private final PluginSupervisor supervisor;
    private volatile Supplier<List<NodePlugins.Plugin>> pluginFiles = List::of;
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
        NodeId self = settings.self();
        this.settings = settings;
        this.services = new NodeServices(self);
        this.dispatch = services.add(new Dispatch(self, link.log(), link.messenger()));
        // These close last: the plug-ins after everything that calls them, and then the record of sent alerts.
        this.alerts = services.add(
                new AlertRounds(plugIns.alerts(), settings.base(), this::now, link.log()::leadership, dispatch));
        this.plugIns = services.add(plugIns);
        this.link = services.add(link);
        this.runtime = new ControllerRuntime(settings, link, plugIns, dispatch, services, witness, stepLimit);
        this.setAside = services.add(new SetAsideReview(self, settings.base(), this::now));
        this.versions = services.add(new VersionFiles(settings.base()));
        this.audit = services.add(new AuditRounds(new AuditFiles(settings.base(), self), dispatch));
        this.quorumLoss = services.add(new QuorumLoss(() -> now().quorate(), new ClusterTime(this::now)::millis));
        LocalCheck localCheck = localCheck();
        ChangeCheck changeCheck = services.add(new ChangeCheck(self, localCheck, dispatch)
                .withNotifiers(plugIns.alerts().notifiers()));
        this.requestPath =
                new RequestPath(self, this::now, services, dispatch, runtime.ownChanges(), changeCheck, runtime::ask);
        LeaderRequests requests = requestPath.leader();
        services.add(new TargetChecker(
                self, this::now, localCheck, requests::submit, services.timer(), TargetChecker.LIMIT));
        this.supervisor = services.add(new PluginSupervisor(
                settings.base(), link, this::now, plugIns.registries(), () -> pluginFiles.get(), requests::submit));
        services.add(new PluginFaults(
                self,
                plugIns.registries(),
                () -> pluginFiles.get(),
                () -> now().state().configuration()));

        services.add(runtime.links().polling(requests::submit));
        this.hosting =
                services.add(new Hosting(settings, this::now, requests::submit, link::voterAddresses, link::keys));
        services.add(
                new RebootTurnMonitor(this::now, link::incarnation, requests::submit, RebootTurnMonitor::isRunning));
        this.outliving = services.add(new Outliving(self, settings.nodes(), this::now, dispatch, link));
        this.reports =
                services.add(new ReportRounds(self, dispatch, LiveFacts.folder(settings, this::now, this::snapshot)));
        LocalSharedFiles localFiles = services.add(
                new LocalSharedFiles(this::now, plugIns.agents(), plugIns.sharedFiles(), requests::submit));
        this.sharedFiles = services.add(new SharedFileTransfer(self, localFiles, dispatch::ask));
        if (!settings.isWorker()) {
            services.add(new SharedFileAdoption(this::now, localFiles, sharedFiles, requests::submit));
        }
        this.voterSettings = services.add(new VoterSettings(settings, dispatch::ask));
        services.add(new LocalCib(settings.base()));
        if (!settings.isWorker()) {
            services.add(new Rehearsal(this::now));
        }
        services.add(new ClockRounds(self, dispatch, System::currentTimeMillis, runtime::tell));
        services.reportProblems(ProblemCode.PLUGIN, localProblems);
        this.changes = statusServices();
        this.snapshots = new SnapshotCache(changes::problems, changes::waits);
    }

    private LocalCheck localCheck() {
        return services.add(new LocalCheck(
                        settings.self(), plugIns.runner()::submit, plugIns::isProgram, plugIns.fencing()::metadata)
                .revealing(() -> now().state().secrets())
                .reserving(() -> ReservedAddresses.of(settings)));
    }

    private ChangeSignal statusServices() {
        services.add(new DiskSpaceCheck(settings.base()));
        ForecastMonitor forecasts =
                services.add(new ForecastMonitor(this::now, () -> snapshot().status(), System::nanoTime));
        ProblemAlerts problemAlerts = services.add(
                new ProblemAlerts(this::now, () -> snapshot().status().health(), plugIns.alerts()::announce));
        StatusExchange exchange = services.add(new StatusExchange(
                this::now,
                () -> runtime.ownChanges().shown(),
                services::problems,
                (leader, report) -> dispatch.ask(leader, Dispatch.STATUS, report, ASK_TIMEOUT),
                runtime::tell));
        ChangeSignal signal = services.add(new ChangeSignal(this::now, exchange::problems, exchange::waits));
        exchange.afterEachRound(signal::check);
        signal.listen(forecasts::changed);
        signal.listen(problemAlerts::changed);
        signal.listen(alerts::changed);
        return signal;
    }

    NodeSnapshot now() {
        return runtime.now();
    }

    /** Publishes the launcher's plug-ins, and follows those of the cluster. Call it before {@link #start}. */
    void manage(NodePlugins launcher, boolean runsPlugins) {
        pluginFiles = launcher::list;
        RolloutActivity history = new RolloutActivity();
        services.onState(history::applied);
        launcher.checkUpdatesWith(
                plugIns.updateTrial(settings.self(), () -> now().state(), history), () -> now().quorate());
        bundles = Optional.of(services.add(new PluginService(
                settings.base(), launcher, this::now, dispatch, plugIns.callStatistics(), runsPlugins)));
    }

    /** Call it before {@link #start}. */
    void add(NodeServices.Service service) {
        services.add(service);
    }

    /** Begins to take part. */
    public void start() {
        link.filterWorkersWith(new WorkerRights(() -> now().time(), System::nanoTime));
        link.submitWith(entry -> {
            var unused = dispatch.submit(entry);
        });
        link.messenger().answerWith(services::answer);
        followNetworks();
        services.start(link.membership());
        runtime.startLog(alerts);
    }

    private void followNetworks() {
        NetworkNews news = new NetworkNews(link::lostNetworks, this::now, plugIns.alerts()::announce);
        BackgroundTask task = services.task("systole-network-news", Duration.ofMillis(500), () -> {
            news.look();
            return Optional.empty();
        });
        services.onChange(link::lostNetworks, task::request);
        if (settings.primaryNetwork() > 0) {
            LateNetworkCleanup cleanup = new LateNetworkCleanup(link::hasFirstNetwork, this::now, dispatch::submit);
            services.repeatWhile("systole-late-network", Duration.ofSeconds(1), () -> {
                cleanup.run();
                return !cleanup.isDone();
            });
        }
    }

    void restartDue(List<String> products) {
        runtime.restartDue(products);
    }

    // ---- operators

    @Override
    public Snapshot snapshot() {
        return snapshots.current(now());
    }

    @Override
    public AutoCloseable onChange(Runnable listener) {
        return changes.listen(listener);
    }

    @Override
    public CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
        return requestPath.submit(verb, timeout);
    }

    @Override
    public SortedMap<NodeId, SortedMap<String, String>> attributes() {
        return requestPath.attributes();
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
    public CompletableFuture<Optional<PendingActions>> pendingActions(Duration timeout) {
        return requestPath.pendingActions(timeout);
    }

    @Override
    public CompletableFuture<Boolean> catchUp(Duration timeout) {
        return requestPath.leader().catchUp(timeout);
    }

    @Override
    public boolean hasOnlyWorkersKey() {
        return link.keys().filter(KeyRing::isForWorkers).isPresent();
    }

    @Override
    public boolean storesSecretsWithChanges() {
        return true;
    }

    @Override
    public Optional<String> secret(ResourceId resource, String name) {
        Optional<String> value = now().state().secrets().value(resource, name);
        if (value.equals(Optional.of(Secrets.STARS)) && hasOnlyWorkersKey()) {
            throw new NotAllowed("permission denied: this node has only the workers' key, and is not in the scope of "
                    + resource + ". Run the command on a voter.");
        }
        return value;
    }

    @Override
    public CompletableFuture<Answer> dryRun(Verb verb) {
        Optional<Answer> refusal =
                hasOnlyWorkersKey() ? WorkerRights.refusal(settings.self(), now().state(), verb) : Optional.empty();
        return refusal.map(CompletableFuture::completedFuture).orElseGet(() -> requestPath.dryRun(verb));
    }

    @Override
    public Optional<Element> backup() {
        if (hasOnlyWorkersKey()) {
            throw new NotAllowed(
                    "permission denied: this node has only the workers' key, and lacks the secrets and users"
                            + " that a backup needs. Run the command on a voter.");
        }
        return Optional.of(now().state())
                .filter(ClusterState::seeded)
                .map(state -> voterSettings.addTo(
                        state.configurationDocument()
                                .replacing(RebootTurnChanges.withoutTurns(state.configuration()))
                                .and(BackupState.of(state))
                                .with(BackupState.UNSTORED_FILES, SharedFileProblems.unstored(state)),
                        state.fullMembers()));
    }

    @Override
    public ClusterUsers users() {
        return now().state().users();
    }

    @Override
    public Optional<String> describe(String agent) {
        return plugIns.describe(agent);
    }

    @Override
    public PlanRecords plans() {
        return new MergedPlans(runtime.planFiles(), dispatch, this::now);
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
    public SetAsideLogs setAsideLogs() {
        return setAside;
    }

    @Override
    public LocalAgents agents() {
        return new NodeAgents(plugIns.runner(), this::now, new Requester(this::submit), hasOnlyWorkersKey());
    }

    @Override
    public FencingTools fencing() {
        return new NodeFencingTools(settings.self(), plugIns, () -> now().state());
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
    public long quorumLostAt() {
        return quorumLoss.at();
    }

    @Override
    public List<NotifierType> notifiers() {
        return plugIns.alerts().notifiers().declarations();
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
    public Optional<SharedFiles> sharedFiles() {
        return Optional.of(sharedFiles);
    }

    /** The time since this node last wrote to its disk durably; empty if it has not yet. */
    public Optional<Duration> lastWriteAge() {
        return runtime.writes().lastWriteAge();
    }

    @Override
    public Measures measures() {
        List<String> learned = link.learnedNetworks();
        return now().measures(learned.isEmpty() ? settings.networkNames() : learned, link.lostNetworks());
    }

    /** Begins to hand over what runs here and to leave. */
    CompletionStage<String> drain() {
        supervisor.checkForExit();
        runtime.tell(new Event.DrainSelf());
        return left().thenApply(NodeExit.Left::why);
    }

    CompletionStage<NodeExit.Left> left() {
        return runtime.left();
    }

    @Override
    public void close() {
        services.close();
    }
}
