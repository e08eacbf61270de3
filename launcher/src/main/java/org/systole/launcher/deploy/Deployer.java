package org.systole.launcher.deploy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.boot.NodePlugins;
import org.systole.boot.NodePlugins.Origin;

/**
 * Keeps the accepted bundles and settings in use, and has the changes in {@code deploy} and those of the cluster tried,
 * one at a time. One thread repeats a pass; a change of a file, a request or the end of a {@link Change} wakes it.
 */
public final class Deployer implements AutoCloseable {
    /** How long a bundle may take to start or to stop, unless the operator sets another limit. */
    public static final Duration DEFAULT_LIMIT = Duration.ofSeconds(20);

    private static final Logger log = LoggerFactory.getLogger(Deployer.class);

    /** Files in {@code deploy} are one set until none has changed for this long. */
    private static final Duration QUIET = Duration.ofMillis(500);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    private final Semaphore wakeUps = new Semaphore(0);
    private final PassInterval interval = new PassInterval(System::nanoTime);
    private final PlugInRuntime runtime;
    private final List<Directory> stores = new ArrayList<>();
    private final Optional<Directory> local;
    private final Quarantine quarantine;
    private final AcceptedFiles accepted;
    private final Deployment deployment;
    private final Inventory inventory = new Inventory();
    private final Optional<LocalChanges> localChanges;
    private final Optional<ClusterChanges> clusterChanges;
    private final Optional<PlugInService> service;
    private final List<Thread> threads = new ArrayList<>();
    private List<String> problems = List.of();
    private long lastCheck = System.nanoTime();
    private long lastRetry = System.nanoTime();

    /** While the node starts, a failure may only be due to the order, and is not reported. */
    private boolean starting = true;

    private volatile boolean closed;

    /**
     * @param context of the system bundle; the bundles installed already are the platform
     * @param limit how long a bundle may take to start or to stop
     */
    public Deployer(BundleContext context, PlugInDirectories where, Duration limit) {
        this(context, where, limit, QUIET);
    }

    /** The same with another time after which the files in {@code deploy} count as complete. */
    public Deployer(BundleContext context, PlugInDirectories where, Duration limit, Duration quiet) {
        runtime = PlugInRuntime.of(context, limit, wakeUps::release);
        local = where.local().map(path -> new Directory(path, Origin.LOCAL, System::nanoTime));
        where.cluster().ifPresent(path -> stores.add(new Directory(path, Origin.CLUSTER, System::nanoTime)));
        stores.add(new Directory(where.shipped(), Origin.SHIPPED, System::nanoTime));
        quarantine = new Quarantine(where.markers());
        RefusedBundles refused = new RefusedBundles(
                Stream.of(context.getBundles()).map(Bundle::getSymbolicName).collect(Collectors.toSet()));
        accepted = new AcceptedFiles(where.markers().map(path -> path.resolveSibling("accepted-plugins")));
        deployment = new Deployment(
                runtime, refused, quarantine, this::sourceOf, () -> retry(it -> it.retry() != Failure.Retry.NEVER));
        localChanges = local.map(directory -> new LocalChanges(directory, accepted, deployment, quiet));
        Optional<PlugInStore> store = where.cluster().map(PlugInStore::new);
        clusterChanges = store.map(it -> new ClusterChanges(deployment, it));
        service = store.map(
                it -> new PlugInService(runtime, inventory, refused, it, clusterChanges.orElseThrow(), quarantine));
        if (where.markers().isPresent()) { // any other process must not touch a running node's store
            service.ifPresent(PlugInService::recoverStore);
        } else {
            runtime.checkReady().set(() -> true); // there is no configuration to wait for
        }
    }

    private Source sourceOf(PlugInFile file) {
        return accepted.get(file.symbolicName())
                .filter(source -> source.file().equals(file))
                .orElse(Source.of(file));
    }

    private void retry(Predicate<Failure> which) {
        deployment.retry(which);
        localChanges.ifPresent(changes -> changes.retry(which));
    }

    /** Deploys what is there, and returns when each plug-in is active or has failed. */
    public void deployAll() {
        try {
            while (!closed && passOrLog()) {
                sleep(interval.next(true));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        starting = false;
    }

    /** Deploys what is there, then goes on watching on daemon threads. */
    public void start() {
        deployAll();
        startThread("systole-deploy", this::watch);
        local.ifPresent(it -> startThread("systole-deploy-watch", new DirectoryWatch(it.path(), wakeUps::release)));
    }

    private synchronized void startThread(String name, Runnable job) {
        if (!closed) {
            Thread thread = new Thread(job, name);
            thread.setDaemon(true);
            threads.add(thread);
            thread.start();
        }
    }

    /** Stops watching; what is deployed stays until the framework stops. */
    @Override
    public synchronized void close() {
        closed = true;
        quarantine.close(false);
        clusterChanges.ifPresent(ClusterChanges::close);
        deployment.interrupt();
        threads.forEach(Thread::interrupt);
    }

    /** A plug-in is ending the process: the bundles being activated now are quarantined at the next start. */
    public void blameActivations() {
        quarantine.close(true);
    }

    /** What is wrong with plug-ins and their settings, one sentence each. */
    public List<String> problems() {
        return inventory.problems();
    }

    /** The service for the core; it needs a directory for the plug-ins of the cluster. */
    public NodePlugins service() {
        return service.orElseThrow();
    }

    /** False for a service of a plug-in that has not passed its checks. The system bundle finds those too. */
    public boolean isUsable(ServiceReference<?> reference) {
        return runtime.gate().isVisible(reference);
    }

    private void watch() {
        boolean busy = false;
        try {
            while (!closed) {
                sleep(interval.next(
                        busy || localChanges.filter(LocalChanges::isSettling).isPresent()));
                if (System.nanoTime() - lastRetry > RETRY_INTERVAL.toNanos()) {
                    lastRetry = System.nanoTime();
                    retry(Failure::isExhaustion);
                }
                busy = passOrLog();
            }
        } catch (InterruptedException e) {
            log.debug("Stopped watching the plug-in directories.");
        }
    }

    private boolean passOrLog() {
        try {
            return pass();
        } catch (RuntimeException | LinkageError | OutOfMemoryError e) { // the last if no thread can be started
            if (!closed) {
                log.error("SY-1909 Deploying plug-ins failed unexpectedly; the node tries again.", e);
            }
            return false;
        }
    }

    private void sleep(Duration longest) throws InterruptedException {
        if (wakeUps.tryAcquire(longest.toMillis(), TimeUnit.MILLISECONDS)) {
            wakeUps.drainPermits();
            interval.onActivity();
        }
    }

    /** Returns whether a change is in progress. */
    private boolean pass() {
        deployment.collect();
        if (!deployment.isBusy()) {
            List<String> found = readDirectories();
            localChanges.ifPresent(LocalChanges::compare);
            if (found.isEmpty()) {
                quarantine.retainLocal(Stream.concat(
                                local.stream().flatMap(directory -> directory.plugIns().stream()), acceptedFiles())
                        .toList());
            }
            restore();
            if (!deployment.isBusy()) {
                check(found);
                beginChange();
            }
        }
        if (!starting || !deployment.isBusy()) {
            publish();
        }
        return deployment.isBusy();
    }

    private void restore() {
        deployment.restore(
                acceptedFiles().toList(),
                file -> stores.stream().anyMatch(directory -> directory.isUnreadable(file)),
                localChanges.map(LocalChanges::deleted).orElse(Set.of()),
                localChanges.filter(_ -> starting).map(LocalChanges::upcoming).orElse(Set.of()));
    }

    private void check(List<String> found) {
        if (System.nanoTime() - lastCheck > CHECK_INTERVAL.toNanos()) {
            lastCheck = System.nanoTime();
            deployment.checkActive();
        }
        found.addAll(deployment.settingsProblems());
        problems = found;
    }

    private void beginChange() {
        if (clusterChanges.filter(ClusterChanges::hasReply).isPresent()) {
            publish(); // first, so that the caller finds its change in the inventory
            clusterChanges.get().reply();
        }
        clusterChanges.ifPresent(ClusterChanges::begin);
        if (!deployment.isBusy()) {
            localChanges.ifPresent(
                    changes -> changes.begin(runtime.checkReady().get().getAsBoolean()));
        }
    }

    private Stream<PlugInFile> acceptedFiles() {
        return Stream.concat(
                accepted.all().stream().map(Source::file),
                stores.stream().flatMap(directory -> directory.plugIns().stream()));
    }

    private void publish() {
        inventory.publish(
                deployment,
                Wanted.bySymbolicName(
                        Stream.concat(acceptedFiles(), localChanges.stream().flatMap(LocalChanges::files))
                                .distinct()
                                .toList()),
                file -> localChanges.flatMap(changes -> changes.failure(file)).or(() -> deployment.failure(file)),
                directories()
                        .flatMap(directory -> directory.rejected().stream())
                        .toList(),
                Stream.concat(problems.stream(), deployment.removalProblems().stream())
                        .toList());
    }

    private Stream<Directory> directories() {
        return Stream.concat(local.stream(), stores.stream());
    }

    private List<String> readDirectories() {
        List<String> unreadable = new ArrayList<>();
        for (Directory directory : directories().toList()) {
            try {
                directory.look();
            } catch (IOException e) {
                unreadable.add("plug-in directory " + directory.path()
                        + " cannot be read; its plug-ins remain unchanged: " + e);
            }
        }
        return unreadable;
    }
}
