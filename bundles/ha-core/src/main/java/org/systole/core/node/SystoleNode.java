package org.systole.core.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.linux.KernelFile;
import org.systole.api.linux.ProcessTable;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.boot.Drainable;
import org.systole.boot.NodePlugins;
import org.systole.boot.NodeProcess;
import org.systole.cib.Element;
import org.systole.cib.view.Configuration;
import org.systole.core.command.AuditTrail;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ConfigurationVersions;
import org.systole.core.command.FencingTools;
import org.systole.core.command.Invitations;
import org.systole.core.command.LocalAgents;
import org.systole.core.command.LogLevels;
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
import org.systole.core.executor.LeftoverPrograms;
import org.systole.core.executor.OperationLedger;
import org.systole.core.model.Incarnation;
import org.systole.core.node.bootstrap.RunningPacemaker;
import org.systole.core.node.bootstrap.SeedSearch;
import org.systole.core.node.bootstrap.Seeds;
import org.systole.core.node.bootstrap.TakenPort;
import org.systole.core.node.plugin.StartupDelay;
import org.systole.core.node.sync.ClockRounds;
import org.systole.core.node.sync.NodeNames;
import org.systole.core.node.validation.ReservedAddresses;
import org.systole.core.registry.FencingDrivers;
import org.systole.core.registry.LoginProblems;
import org.systole.core.registry.Notifiers;
import org.systole.core.registry.ResourceAgents;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.settings.BadSettings;
import org.systole.core.settings.LocalNetwork;
import org.systole.core.settings.NodeSettings;
import org.systole.core.settings.SettingsFiles;
import org.systole.core.state.ClusterUsers;
import org.systole.core.state.report.DiagnosticText;
import org.systole.support.CommandLines;
import org.systole.support.InputLimit;

/**
 * The node as a component: begins when the process is ready, reads the settings, takes part until it is told to leave.
 * Immediate, because nobody has to ask for it: it is what the process is for.
 */
@Component(
        service = {ClusterAccess.class, Drainable.class},
        immediate = true)
public final class SystoleNode implements ClusterAccess, Drainable {
    private static final Logger log = LoggerFactory.getLogger(SystoleNode.class);

    /** Exit codes of {@code sysexits.h}. */
    private static final int UNUSABLE_CONFIGURATION = 78;

    private static final int UNAVAILABLE = 69;
    private static final int SOFTWARE = 70;
    private static final int RETRY = 71;

    private static final Duration LEFTOVERS_LIMIT = Duration.ofSeconds(10);

    private final NodeProcess process;
    private final NodePlugins bundles;
    private final LoginProblems logins;
    private final Optional<RunningNode> node;
    private final StartupDelay startup = StartupDelay.untilFirstPause();
    private Optional<ProcessReporter> reporter = Optional.empty();
    /** Completes when the process has been given the node's exit code. */
    private CompletionStage<Void> exited = new CompletableFuture<>();

    @Activate
    public SystoleNode(
            @Reference NodeProcess process,
            @Reference ResourceAgents agents,
            @Reference FencingDrivers drivers,
            @Reference Notifiers notifiers,
            @Reference NodePlugins bundles,
            @Reference LoginProblems logins) {
        this.logins = logins;
        this.bundles = bundles;
        this.process = process;
        this.node = begin(ledger -> new PlugIns(agents.offers(), drivers.offers(), notifiers.offers(), ledger));
    }

    private Optional<RunningNode> begin(Function<OperationLedger, PlugIns> plugIns) {
        try {
            SettingsFiles.Loaded loaded = new SettingsFiles(process.base(), LocalNetwork.system())
                    .load(process.nodeName(), process.witness());
            loaded.notes().forEach(n -> log.warn("SY-1217 {}", n));
            NodeSettings settings = loaded.settings();
            lookAtSeed(settings);
            if (!process.witness()
                    && KernelFile.text(Path.of("/sys/fs/selinux/enforce"))
                            .orElse("")
                            .startsWith("1")) {
                log.warn("SY-2044 SELinux is enforcing, and may keep the node from controlling systemd; see"
                        + " docs/reference/security.md#selinux, and test a failover of each service.");
            }
            if (!process.witness()) {
                RunningPacemaker.refuse(ProcessTable.local());
            }
            TakenPort.refuse(settings.transport());
            NodeNames.writeAtStart(settings.base(), List.copyOf(settings.nodes()));
            OperationLedger ledger = OperationLedger.ofNode(settings.base());
            new LeftoverPrograms(ledger, ProcessTable.local(), LEFTOVERS_LIMIT).end();
            RunningNode running = new RunningNode(
                    settings,
                    settings.isWorker()
                            ? new WorkerLink(settings, reason -> process.exit(RETRY, reason))
                            : JGroupsLink.open(settings),
                    plugIns.apply(ledger),
                    process.witness(),
                    () -> Stream.concat(process.deploymentProblems().stream(), logins.problems().stream())
                            .toList());
            exited = running.left()
                    .thenAccept(left -> process.exit(left.code(), settings.self() + " left: " + left.why()));
            running.manage(bundles, !process.minimal());
            running.start();
            reporter = Optional.of(new ProcessReporter(running, process.home(), settings.deadtime()));
            reporter.get().start();
            return Optional.of(running);
        } catch (BadSettings e) {
            process.exit(e.isTemporary() ? RETRY : UNUSABLE_CONFIGURATION, String.join("\n", e.problems()));
        } catch (IOException e) {
            process.exit(UNAVAILABLE, e.getMessage());
        } catch (RuntimeException | Error e) {
            // Declarative Services would only log it, and try again for each component that needs the node.
            log.info("The start failed.", e);
            process.exit(SOFTWARE, "it cannot start: " + DiagnosticText.sanitize(e.toString()));
        }
        return Optional.empty();
    }

    /** Before this node's log holds anything, a hand-placed configuration that cannot be used stops it. */
    private static void lookAtSeed(NodeSettings settings) throws BadSettings, IOException {
        Path file = settings.base().resolve("cib.xml");
        SeedSearch.restrictToOwner(file);
        SeedSearch.checkRestoredState(settings.base());
        if (settings.isWorker() || Files.exists(settings.base().resolve("var/raft")) || !Files.exists(file)) {
            return;
        }
        Seeds.Seed seed = Seeds.read(file.toString(), InputLimit.CONFIGURATION.read(file));
        seed.notes().forEach(n -> log.info("{}", n));
        List<String> all = new ArrayList<>(seed.errors());
        ReservedAddresses reserved = ReservedAddresses.of(settings);
        seed.cib().stream()
                .flatMap(cib -> Configuration.of(cib).resources().stream())
                .flatMap(resource -> resource.primitives())
                .forEach(
                        p -> reserved.refusal(p.id(), p.agent(), p.parameters()).ifPresent(all::add));
        if (!all.isEmpty()) {
            all.add("The node cannot start with this configuration; see: systole verify -f "
                    + CommandLines.quote(file));
            throw new BadSettings(all);
        }
    }

    private RunningNode running() {
        return node.orElseThrow(() -> new IllegalStateException("the node did not start; see its log file"));
    }

    @Override
    public Snapshot snapshot() {
        return running().snapshot();
    }

    @Override
    public Snapshot polledSnapshot() {
        return running().polledSnapshot();
    }

    @Override
    public SortedMap<NodeId, SortedMap<String, String>> attributes() {
        return running().attributes();
    }

    @Override
    public CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
        return running().submit(verb, timeout);
    }

    @Override
    public CompletableFuture<Optional<PendingActions>> pendingActions(Duration timeout) {
        return running().pendingActions(timeout);
    }

    @Override
    public Optional<Incarnation> incarnation() {
        return running().incarnation();
    }

    @Override
    public CompletableFuture<Boolean> catchUp(Duration timeout) {
        return running().catchUp(timeout);
    }

    @Override
    public boolean isFile() {
        return false;
    }

    @Override
    public boolean hasOnlyWorkersKey() {
        return running().hasOnlyWorkersKey();
    }

    @Override
    public boolean storesSecretsWithChanges() {
        return running().storesSecretsWithChanges();
    }

    @Override
    public Optional<String> secret(ResourceId resource, String name) {
        return running().secret(resource, name);
    }

    @Override
    public CompletableFuture<Answer> dryRun(Verb verb) {
        return running().dryRun(verb);
    }

    @Override
    public Optional<Element> backup() {
        return running().backup();
    }

    @Override
    public ClusterUsers users() {
        return running().users();
    }

    @Override
    public Optional<String> describe(String agent) {
        return running().describe(agent);
    }

    @Override
    public FencingTools fencing() {
        return running().fencing();
    }

    @Override
    public PlanRecords plans() {
        return running().plans();
    }

    @Override
    public Invitations invitations() {
        return running().invitations();
    }

    @Override
    public LostMajority lostMajority() {
        return running().lostMajority();
    }

    @Override
    public SetAsideLogs setAsideLogs() {
        return running().setAsideLogs();
    }

    @Override
    public Optional<LogLevels> logLevels() {
        return Optional.of(new ProcessLogLevels(process));
    }

    @Override
    public LocalAgents agents() {
        return running().agents();
    }

    /** Also there when the node did not start: whoever serves it asks for it at once, before the process has ended. */
    @Override
    public Clock clock() {
        return node.<Clock>map(RunningNode::clock).orElseGet(Clock::systemDefaultZone);
    }

    @Override
    public ConfigurationVersions versions() {
        return running().versions();
    }

    @Override
    public AuditTrail audit() {
        return running().audit();
    }

    @Override
    public NodeReports reports() {
        return running().reports();
    }

    @Override
    public List<NotifierType> notifiers() {
        return running().notifiers();
    }

    @Override
    public TestMessages testMessages() {
        return running().testMessages();
    }

    @Override
    public Optional<PluginJars> pluginJars() {
        return node.flatMap(RunningNode::pluginJars);
    }

    @Override
    public Element describePlugin(NodeId of, String name) throws IOException, InterruptedException {
        return node.orElseThrow(() -> new IOException("no node is running")).describePlugin(of, name);
    }

    @Override
    public Optional<SharedFiles> sharedFiles() {
        return node.flatMap(RunningNode::sharedFiles);
    }

    @Override
    public boolean isStarting() {
        return node.map(RunningNode::now)
                .filter(now -> startup.isOver(
                        now.state().nodes(),
                        !now.quorate() || now.hasPendingOperations(),
                        ClockRounds.monotonicMillis()))
                .isEmpty();
    }

    @Override
    public Measures measures() {
        return running().measures();
    }

    @Override
    public CompletionStage<String> drain() {
        return node.map(running -> running.drain().thenCombine(exited, (why, ignored) -> why))
                .orElse(CompletableFuture.completedFuture("it never started"));
    }

    @Deactivate
    void end() {
        reporter.ifPresent(ProcessReporter::close);
        node.ifPresent(RunningNode::close);
    }
}
