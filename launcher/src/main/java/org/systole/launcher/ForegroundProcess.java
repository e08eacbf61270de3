package org.systole.launcher;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.boot.NodePlugins;
import org.systole.boot.NodeProcess;
import org.systole.launcher.deploy.CoreComponents;
import org.systole.launcher.deploy.Deployer;
import org.systole.launcher.deploy.PlugInDirectories;
import org.systole.launcher.log.LineLogging;
import org.systole.support.OverflowDirectory;

/**
 * One node from start to end. It ends in one of two ways: the process is told to (SIGTERM, Ctrl-C), and the node is
 * drained first; or the node itself says that it is over ({@link NodeProcess#exit}). Both go through the JVM's
 * shutdown, so that nothing is left out.
 */
final class ForegroundProcess implements NodeProcess {
    private static final Logger log = LoggerFactory.getLogger(ForegroundProcess.class);

    /** The exit code of a shutdown that may have left resources running. */
    private static final int UNCLEAN = 1;

    private final Options options;
    private final BaseDirectory base;
    private final Platform platform;
    private final AtomicReference<Ending> ending = new AtomicReference<>();
    private final CountDownLatch ended = new CountDownLatch(1);
    /** Set by the start when it begins the node, or by a shutdown that comes before that. */
    private final AtomicBoolean decided = new AtomicBoolean();

    private final CompletableFuture<Void> startEnded = new CompletableFuture<>();
    private volatile Optional<Deployer> deployer = Optional.empty();
    private volatile boolean stopping;

    /** How the node itself wants the process to end. */
    private record Ending(int code, String why) {}

    private ForegroundProcess(Options options, BaseDirectory base, Platform platform) {
        this.options = options;
        this.base = base;
        this.platform = platform;
    }

    static ForegroundProcess start(Options options, BaseDirectory base) throws Refusal {
        long begin = System.nanoTime();
        log.info(
                "Starting Systole. home={} base={} pid={}",
                options.home(),
                options.base(),
                ProcessHandle.current().pid());
        Path cache = CacheDirectory.choose(options.base());
        Platform platform = Platform.start(
                cache.resolve("osgi"),
                "",
                Map.of(
                        Platform.HOME, options.home().toString(),
                        Platform.BASE, options.base().toString()),
                ClassPathBundles.ofThisProcess());
        ForegroundProcess node = new ForegroundProcess(options, base, platform);
        Runtime.getRuntime().addShutdownHook(new Thread(node::end, "systole-end"));
        try {
            node.startNode(cache);
        } catch (RuntimeException e) {
            // A shutdown that was requested meanwhile stops the framework, and decides the exit code.
            if (!node.stopping) {
                throw e;
            }
            log.debug("The start was interrupted by the shutdown.", e);
        } finally {
            node.startEnded.complete(null);
        }
        log.info("The platform is up after {} ms.", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
        return node;
    }

    private void startNode(Path cache) throws Refusal {
        SortedMap<Integer, List<Path>> levels = Levels.of(options.home().resolve("bundle"));
        platform.startBundles(options.minimal() ? levels.headMap(Levels.MANAGEMENT) : levels);
        platform.onBundleStopped(this::exitBecauseOfPlugIn);
        Deployer started = new Deployer(
                platform.context(),
                PlugInDirectories.ofNode(
                        options.base(),
                        options.minimal() ? ShippedPlugIns.none(cache) : ShippedPlugIns.copy(options.home(), cache)),
                options.plugInLimit());
        deployer = Optional.of(started);
        started.start();
        if (!decided.compareAndSet(false, true)) {
            return;
        }
        platform.context().registerService(NodePlugins.class, started.service(), null);
        platform.context().registerService(NodeProcess.class, this, null);
        CoreComponents.failure(platform.context())
                .filter(cause -> !stopping)
                .ifPresent(
                        cause -> exit(Refusal.SOFTWARE, "it cannot start: " + cause + "; reinstall the distribution"));
    }

    /** Waits for the end of the process, which comes while this waits. */
    void await() throws InterruptedException {
        ended.await();
    }

    /** The shutdown hook: drains unless the node ended by itself, stops the bundles, ends with the right code. */
    private void end() {
        stopping = true;
        int code = UNCLEAN;
        try {
            Ending own = ending.get();
            code = own == null ? drainOnRequest() : own.code();
            deployer.ifPresent(Deployer::close);
            platform.close();
            CacheDirectory.release(options.base());
            base.close();
            log.info("Systole has stopped. exit={}", code);
            Main.end(code);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            log.warn("SY-1901 Failed to release the base directory cleanly.", e);
        } finally {
            Runtime.getRuntime().halt(code);
        }
    }

    private void exitBecauseOfPlugIn(String why) {
        deployer.ifPresent(Deployer::blameActivations);
        exit(FatalErrorHandler.EXIT_CODE, why);
    }

    /** Java cannot refuse a plug-in's {@code System.exit}. The exit code makes systemd start the node again. */
    private int drainOnRequest() throws InterruptedException {
        Optional<StackTraceElement> caller =
                PlugInExit.caller(Thread.getAllStackTraces().values());
        if (caller.isEmpty()) {
            return drain(hasRecordedResources());
        }
        deployer.ifPresent(Deployer::blameActivations);
        log.error("SY-1022 A plug-in called System.exit in {}; the node leaves the cluster.", caller.get());
        drain(false);
        return FatalErrorHandler.EXIT_CODE;
    }

    /** Whether an earlier process may have left resources running. Only a node can stop them. */
    private boolean hasRecordedResources() {
        return Stream.of(options.base(), OverflowDirectory.of(options.base()))
                .map(directory -> directory.resolve("run/active").toFile().list())
                .anyMatch(files -> files != null && Stream.of(files).anyMatch(name -> name.endsWith(".xml")));
    }

    /** @param needsNode whether a start that is in progress must be completed first */
    private int drain(boolean needsNode) throws InterruptedException {
        if (!needsNode && decided.compareAndSet(false, true)) {
            log.info("Shutdown requested; no node is running in this process yet.");
            return 0;
        }
        Duration limit = options.drainLimit();
        log.info("Shutdown requested: leaving the cluster cleanly (timeout {} s).", limit.toSeconds());
        try {
            CompletableFuture<String> left = startEnded.thenCompose(ignored -> CoreComponents.node(platform.context())
                    .orElseThrow(() -> new IllegalStateException("the node's component is not active"))
                    .drain());
            log.info("{}", left.get(limit.toMillis(), TimeUnit.MILLISECONDS));
            return Optional.ofNullable(ending.get()).map(Ending::code).orElse(0);
        } catch (TimeoutException e) {
            log.error(
                    "SY-1902 Shutdown timed out after {} s; exiting anyway. The other nodes will fence this node."
                            + " See the preceding messages for the cause; to allow more time, set SYSTOLE_STOP_LIMIT.",
                    limit.toSeconds());
            return UNCLEAN;
        } catch (ExecutionException e) {
            log.error(
                    "SY-1903 Failed to leave the cluster cleanly; the other nodes will fence this node.", e.getCause());
            return UNCLEAN;
        }
    }

    @Override
    public void exit(int requested, String why) {
        int code = ExitCodes.of(requested, why, options.base());
        if (ending.compareAndSet(null, new Ending(code, why))) {
            if (code == 0) {
                log.info("The node is exiting: {}", why);
            } else {
                log.error("SY-1904 The node is exiting: {}", why);
            }
            try {
                new Thread(() -> System.exit(code), "systole-exit").start();
            } catch (OutOfMemoryError noThread) {
                Main.halt(code);
            }
        }
    }

    @Override
    public Path home() {
        return options.home();
    }

    @Override
    public Path base() {
        return options.base();
    }

    @Override
    public Optional<String> nodeName() {
        return options.nodeName();
    }

    @Override
    public boolean witness() {
        return options.witness();
    }

    @Override
    public boolean minimal() {
        return options.minimal();
    }

    @Override
    public SortedMap<String, String> logLevels() {
        return LineLogging.loggers().levels();
    }

    @Override
    public void setLogLevel(String prefix, Optional<String> level) {
        LineLogging.loggers().setLevel(prefix, level);
    }

    @Override
    public List<String> deploymentProblems() {
        return deployer.map(Deployer::problems).orElse(List.of());
    }
}
