package org.systole.launcher.deploy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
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
 * Keeps the active plug-ins and their settings equal to the files in the plug-in directories. One thread repeats a pass
 * over the directories and the {@link Deployment}; a change of a file, a request or a finished activation wakes it.
 */
public final class Deployer implements AutoCloseable {
    /** How long a bundle may take to start or to stop, unless the operator sets another limit. */
    public static final Duration DEFAULT_LIMIT = Duration.ofSeconds(20);

    private static final Logger log = LoggerFactory.getLogger(Deployer.class);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    private final Semaphore wakeUps = new Semaphore(0);
    private final PassInterval interval = new PassInterval(System::nanoTime);
    private final PlugInRuntime runtime;
    private final List<Directory> directories = new ArrayList<>();
    private final Optional<Directory> local;
    private final Quarantine quarantine;
    private final ConfigurationFiles settings;
    private final SettingsReaders readers;
    private final Deployment deployment;
    private final Inventory inventory = new Inventory();
    private final Optional<ClusterChanges> changes;
    private final Optional<NodePlugins> service;
    private final List<Thread> threads = new ArrayList<>();
    private final AcceptedJars acceptedJars;
    private final Map<PlugInFile, Optional<PlugInFile>> substitutes = new HashMap<>();

    /** Jars that were replaced before the start, with the versions that run until they can be tried. */
    private Map<PlugInFile, PlugInFile> deferred;

    private List<String> unreadSettings = List.of();
    private long lastCheck = System.nanoTime();
    private long lastRetry = System.nanoTime();
    private volatile boolean closed;

    /**
     * @param context of the system bundle; the bundles installed already are the platform
     * @param limit how long a bundle may take to start or to stop
     */
    public Deployer(BundleContext context, PlugInDirectories where, Duration limit) {
        runtime = PlugInRuntime.of(context, limit, wakeUps::release);
        local = where.local().map(path -> new Directory(path, Origin.LOCAL, System::nanoTime));
        local.ifPresent(directories::add);
        where.cluster().ifPresent(path -> directories.add(new Directory(path, Origin.CLUSTER, System::nanoTime)));
        directories.add(new Directory(where.shipped(), Origin.SHIPPED, System::nanoTime));
        quarantine = new Quarantine(where.markers());
        ConfigAdmin configAdmin = new ConfigAdmin(context);
        settings = new ConfigurationFiles(configAdmin, System::nanoTime);
        readers = new SettingsReaders(context);
        RefusedBundles refused = new RefusedBundles(
                Stream.of(context.getBundles()).map(Bundle::getSymbolicName).collect(Collectors.toSet()));
        acceptedJars = new AcceptedJars(where.markers().map(path -> path.resolveSibling("accepted-plugins")));
        deployment = new Deployment(runtime, refused, quarantine, configAdmin, acceptedJars);
        Optional<ClusterStore> store = where.cluster().map(ClusterStore::new);
        changes = store.map(it -> new ClusterChanges(deployment, it, quarantine, settings, configAdmin, readers));
        service = store.map(it -> new PlugInService(runtime, inventory, refused, it, changes.orElseThrow(), settings));
    }

    /** Deploys what is there, and returns when each plug-in is active or has failed. */
    public void deployAll() {
        try {
            while (!closed && pass()) {
                sleep(interval.next(true));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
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
        changes.ifPresent(ClusterChanges::close);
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
                sleep(interval.next(busy
                        || settings.isPending()
                        || changes.filter(ClusterChanges::isWaiting).isPresent()));
                if (System.nanoTime() - lastRetry > RETRY_INTERVAL.toNanos()) {
                    lastRetry = System.nanoTime();
                    deployment.retryAfterExhaustion();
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
        } catch (RuntimeException | OutOfMemoryError e) { // the latter if no thread can be started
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

    /** Returns whether activations are in progress. */
    private boolean pass() {
        deployment.collect();
        changes.ifPresent(ClusterChanges::execute);
        List<String> problems = readDirectories();
        List<PlugInFile> untrusted = local.map(Directory::untrustedPlugIns).orElse(List.of());
        List<PlugInFile> all = withSubstitutes(
                directories.stream().flatMap(d -> d.plugIns().stream()).toList(), untrusted);
        deferUpdates(all);
        Map<Path, Stamp> settingsFiles = new HashMap<>();
        local.ifPresent(directory -> settingsFiles.putAll(directory.settings()));
        all.stream().filter(SettingsJar::is).forEach(jar -> settingsFiles.put(jar.path(), jar.stamp()));
        if (settings.update(settingsFiles)) {
            deployment.onNewSettings();
        }
        if (problems.isEmpty()) {
            quarantine.retainLocal(
                    Stream.concat(all.stream(), deferred.values().stream()).toList());
            acceptedJars.retain(Stream.concat(
                    Stream.concat(all.stream(), untrusted.stream()),
                    deployment.allActive().stream().map(ActivePlugIn::file)));
        }
        SortedMap<String, List<PlugInFile>> files = Wanted.bySymbolicName(all.stream()
                .map(file -> deferred.getOrDefault(file, file))
                .distinct()
                .toList());
        boolean busy = deployment.reconcile(files, this::isUnreadable);
        if (System.nanoTime() - lastCheck > CHECK_INTERVAL.toNanos()) {
            lastCheck = System.nanoTime();
            deployment.checkActive();
        }
        if (!busy) {
            unreadSettings = readers.unread(settings.pids());
        }
        problems.addAll(settings.problems());
        problems.addAll(unreadSettings);
        problems.addAll(deployment.removalProblems());
        inventory.publish(
                deployment,
                files,
                directories.stream().flatMap(d -> d.rejected().stream()).toList(),
                problems);
        changes.ifPresent(ClusterChanges::reply);
        return busy;
    }

    /** Adds the last working version of each untrusted jar, so that its resources keep their agent after a restart. */
    private List<PlugInFile> withSubstitutes(List<PlugInFile> trusted, List<PlugInFile> untrusted) {
        List<PlugInFile> all = new ArrayList<>(trusted);
        for (PlugInFile file : untrusted) {
            boolean provided = all.stream()
                            .anyMatch(other -> other.origin() == file.origin()
                                    && other.symbolicName().equals(file.symbolicName()))
                    || deployment
                            .active(file.symbolicName())
                            .filter(active -> isUnreadable(active.file().path()))
                            .isPresent();
            if (!provided) {
                substitutes.computeIfAbsent(file, acceptedJars::lastWorking).ifPresent(all::add);
            }
        }
        substitutes.keySet().retainAll(untrusted);
        return all;
    }

    private void deferUpdates(List<PlugInFile> files) {
        if (deferred == null) {
            deferred = acceptedJars.predecessors(files);
        }
        deferred.values()
                .removeIf(previous -> deployment
                                .failure(previous)
                                .or(() -> deployment.objection(previous))
                                .isPresent()
                        || runtime.checkReady().get().getAsBoolean());
    }

    private boolean isUnreadable(Path file) {
        return directories.stream().anyMatch(directory -> directory.isUnreadable(file));
    }

    private List<String> readDirectories() {
        List<String> problems = new ArrayList<>();
        for (Directory directory : directories) {
            try {
                directory.look();
            } catch (IOException e) {
                problems.add("plug-in directory " + directory.path()
                        + " cannot be read; its plug-ins remain unchanged: " + e);
            }
        }
        return problems;
    }
}
