package org.systole.core.node.plugin;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.boot.NodePlugins;
import org.systole.cib.Element;
import org.systole.core.command.PluginJars;
import org.systole.core.controller.event.Event;
import org.systole.core.host.Processors;
import org.systole.core.model.Incarnation;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.BackgroundTask;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.service.NodeTimer;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.plugin.PluginChange;
import org.systole.core.plugin.PluginJar;
import org.systole.core.registry.PluginCallStatistics;
import org.systole.core.state.ClusterLayout;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;

/** Connects the jar store, the transfer and the reconciler to a running node. */
public final class PluginService implements NodeServices.Service, PluginJars, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(PluginService.class);

    /** Changes are handled at once; this is the interval of retries. */
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Duration PRUNE_INTERVAL = Duration.ofMinutes(1);
    private static final Duration SUBMIT_TIMEOUT = Duration.ofSeconds(15);

    private final NodePlugins launcher;
    private final boolean runsPlugins;
    private final Supplier<NodeSnapshot> now;
    private final Dispatch dispatch;
    private final JarStore store;
    private final JarTransfer transfer;
    private final PluginReconciler reconciler;
    private final PluginInspector inspector;
    private final StartupDelay startupDelay = new StartupDelay(Processors.local()::isBusy);
    private final BackgroundTask task = new BackgroundTask(NodeTimer.SYSTEM, "systole-plugins", INTERVAL, this::run);

    @SuppressWarnings("UnnecessaryLambda") // the launcher removes its listeners by identity
    private final Runnable wake = () -> task.requestWithin(Duration.ZERO);

    private volatile boolean closed;

    /** Used only by the task. */
    private Instant prunedAt = Instant.EPOCH;

    /**
     * @param base the node's directory
     * @param runsPlugins whether it activates the cluster's plug-ins
     */
    public PluginService(
            Path base,
            NodePlugins launcher,
            Supplier<NodeSnapshot> now,
            Dispatch dispatch,
            PluginCallStatistics statistics,
            boolean runsPlugins) {
        NodeId self = now.get().self();
        this.launcher = launcher;
        this.runsPlugins = runsPlugins;
        this.now = now;
        this.dispatch = dispatch;
        this.store = new JarStore(base.resolve("var/cluster-jars"));
        this.transfer = new JarTransfer(
                self,
                store,
                () -> now.get().fullMembers().keySet(),
                (node, request, timeout) -> dispatch.ask(node, Dispatch.JARS, request, timeout));
        this.inspector = new PluginInspector(
                self,
                launcher::details,
                statistics,
                (node, request, timeout) -> dispatch.ask(node, Dispatch.INSPECT, request, timeout));
        this.reconciler = new PluginReconciler(
                self,
                launcher,
                base.resolve("var/cluster-activations"),
                transfer::fetch,
                this::submit,
                System::nanoTime,
                runsPlugins);
    }

    public void start() {
        launcher.addListener(wake);
        task.start();
    }

    /** Answers another node's request for a jar. */
    public CompletableFuture<byte[]> answer(NodeId from, byte[] request) {
        return transfer.answer(from, request);
    }

    /** Whether the request only reads a stored jar. Nodes fetch a jar before the Raft log names it. */
    public static boolean isDownload(byte[] request) {
        return JarTransfer.isDownload(request);
    }

    private Optional<Duration> run() {
        try {
            return Optional.of(step());
        } catch (InterruptedException e) {
            log.debug("Stopped following the cluster's plug-ins.");
        } catch (IOException | RuntimeException e) {
            if (!closed) {
                log.error("SY-2004 Cannot maintain this node's cluster-wide plug-ins; retrying.", e);
            }
        }
        return Optional.of(INTERVAL);
    }

    /** Returns the time until the next step. Until this incarnation has joined, the state may be an old one. */
    private Duration step() throws IOException, InterruptedException {
        NodeSnapshot snapshot = now.get();
        ClusterState state = snapshot.state();
        Incarnation incarnation = snapshot.view().members().get(snapshot.self());
        if (!snapshot.quorate() || incarnation == null || !state.followsRollouts(snapshot.self(), incarnation)) {
            return INTERVAL;
        }
        // The first inventory hashes every jar. No resource waits for it unless there are cluster-wide plug-ins.
        boolean urgent = !state.plugins().installed().isEmpty()
                || state.plugins().rollout().isPresent();
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        if (!startupDelay.isOver(state.nodes(), snapshot.hasPendingOperations(), millis) && !urgent) {
            return INTERVAL;
        }
        Instant time = Instant.now();
        if (Duration.between(prunedAt, time).abs().compareTo(PRUNE_INTERVAL) >= 0) {
            prunedAt = time;
            store.prune(state.plugins().checksums(), time);
        }

        reconciler.setLocalSettings(launcher.localSettings());
        if (reconciler.reconcile(state.plugins(), incarnation)) {
            return Duration.ZERO;
        }
        return reconciler.isSettled() ? PRUNE_INTERVAL : INTERVAL;
    }

    private boolean submit(PluginChange change) throws InterruptedException {
        try {
            Event.Submission submission = dispatch.submit(
                            new Entry.Plugins(change, now.get().time()))
                    .get(SUBMIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return submission.how() == Event.Submission.How.ACCEPTED;
        } catch (ExecutionException | TimeoutException e) {
            log.debug("A plug-in entry was not confirmed; it is repeated if it is still needed.", e);
            return false;
        }
    }

    @Override
    public Upload upload() {
        boolean upgrading = now.get().state().level() < LogLevel.PLUGIN_SETS;
        return new SetUpload(store, transfer::fetch, launcher, runsPlugins, upgrading);
    }

    @Override
    public Stored distribute(List<PluginJar> jars) throws InterruptedException {
        ClusterLayout layout = now.get().state().layout();
        return transfer.distribute(
                jars.stream().map(PluginJar::sha256).toList(), holders -> layout.isMajority(holders::contains));
    }

    @Override
    public Element describe(NodeId node, String name) throws IOException, InterruptedException {
        return inspector.describe(node, name);
    }

    @Override
    public void reportRejected(SortedMap<Path, String> files) {
        reconciler.setRejected(files.entrySet().stream()
                .map(file -> LocalInventory.rejected(file.getKey(), file.getValue()))
                .toList());
        wake.run();
    }

    @Override
    public void close() {
        closed = true;
        launcher.removeListener(wake);
        task.close();
        transfer.close();
        inspector.close();
    }

    @Override
    public void register(NodeServices services) {
        services.onStart(this::start);
        services.onChange(() -> now.get().state().plugins(), wake);
        services.onReplaced(() -> now.get().view(), task::request);
        services.onRequest(Dispatch.JARS, this::answer);
        services.onRequest(Dispatch.INSPECT, (from, request) -> inspector.answer(request));
        services.onClose(this::close);
    }
}
