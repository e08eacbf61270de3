package org.systole.launcher.deploy;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.boot.NodePlugins;
import org.systole.boot.PluginDetails;

/** The service through which the core reads and changes this node's plug-ins. Does the file I/O on callers' threads. */
final class PlugInService implements NodePlugins {
    private static final Logger log = LoggerFactory.getLogger(PlugInService.class);

    private final PlugInRuntime runtime;
    private final Inventory inventory;
    private final RefusedBundles refused;
    private final PlugInStore store;
    private final ClusterChanges changes;
    private final Quarantine quarantine;
    /** Held until a change has ended, even if its caller was interrupted. */
    private final Semaphore oneAtATime = new Semaphore(1, true);

    PlugInService(
            PlugInRuntime runtime,
            Inventory inventory,
            RefusedBundles refused,
            PlugInStore store,
            ClusterChanges changes,
            Quarantine quarantine) {
        this.quarantine = quarantine;
        this.runtime = runtime;
        this.inventory = inventory;
        this.refused = refused;
        this.store = store;
        this.changes = changes;
    }

    @Override
    public List<Plugin> list() {
        return inventory.list();
    }

    @Override
    public Optional<PluginDetails> details(String symbolicName) {
        return inventory.active(symbolicName).map(plugIn -> BundleDetails.of(runtime.context(), plugIn));
    }

    @Override
    public void addListener(Runnable listener) {
        inventory.addListener(listener);
    }

    @Override
    public void removeListener(Runnable listener) {
        inventory.removeListener(listener);
    }

    @Override
    public void checkUpdatesWith(UpdateCheck check, BooleanSupplier isReady) {
        runtime.updateCheck().set(check);
        runtime.checkReady().set(isReady);
    }

    @Override
    public byte[] packageSettings(String fileName, byte[] content) throws IOException {
        return SettingsJar.create(fileName, content, store);
    }

    @Override
    public List<Plugin> localSettings() {
        return inventory.localSettings();
    }

    @Override
    public Duration activationLimit() {
        return runtime.limit();
    }

    @Override
    public Inspection inspect(Path jar) {
        try {
            PlugInFile file = read(jar);
            return new Inspection(file.symbolicName(), file.version().toString(), file.sha256(), refusal(file));
        } catch (PlugInFile.NotABundle e) {
            return new Inspection("", "", Checksums.orEmpty(jar), Optional.of(e.getMessage()));
        }
    }

    private static PlugInFile read(Path jar) throws PlugInFile.NotABundle {
        try {
            return PlugInFile.read(jar, Stamp.of(jar), Origin.CLUSTER);
        } catch (IOException e) {
            throw new PlugInFile.NotABundle("cannot be read: " + e);
        }
    }

    private Optional<String> refusal(PlugInFile file) {
        return PlugInStore.isValidName(file.symbolicName())
                ? refused.reason(file.symbolicName())
                : Optional.of("has an invalid Bundle-SymbolicName; use at most 200 letters, digits, '_', '-' and '.'");
    }

    @Override
    public Outcome change(Collection<Path> jars, Collection<String> removed) throws InterruptedException {
        return await(jars, removed, false);
    }

    @Override
    public Outcome dryRun(Collection<Path> jars, Collection<String> removed) throws InterruptedException {
        return await(jars, removed, true);
    }

    @Override
    public void liftQuarantine(String symbolicName) {
        quarantine.releaseCluster(symbolicName);
    }

    private Outcome await(Collection<Path> jars, Collection<String> removed, boolean dryRun)
            throws InterruptedException {
        oneAtATime.acquire();
        CompletableFuture<Outcome> cleaned = request(jars, removed, dryRun).whenComplete((_, _) -> {
            recoverStore();
            oneAtATime.release();
        });
        runtime.onProgress().run();
        try {
            return cleaned.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a change of plug-ins ended without an outcome", e);
        }
    }

    private CompletableFuture<Outcome> request(Collection<Path> jars, Collection<String> removed, boolean dryRun) {
        SortedMap<String, Optional<Source>> files = new TreeMap<>();
        try {
            store.recover();
            for (String name : removed) {
                files.put(name, Optional.empty());
                if (!dryRun && PlugInStore.isValidName(name)) {
                    store.stageRemoval(store.pathOf(name));
                    liftQuarantine(name);
                }
            }
            for (Path jar : jars) {
                Source source = source(jar, dryRun);
                files.put(source.name(), Optional.of(source));
            }
            return changes.submit(files, dryRun);
        } catch (PlugInFile.NotABundle e) {
            return refuse(e.getMessage());
        } catch (IOException | RuntimeException e) {
            return refuse("cannot be stored: " + e);
        }
    }

    /** Describes the jar as the store will after the commit. */
    private Source source(Path jar, boolean dryRun) throws PlugInFile.NotABundle, IOException {
        PlugInFile file = read(jar);
        Optional<String> refusal = refusal(file);
        if (refusal.isPresent()) {
            throw new PlugInFile.NotABundle(refusal.get());
        }
        Path stored = store.pathOf(file.symbolicName());
        if (dryRun) {
            return new Source(file.at(stored), jar);
        }
        String mode = SettingsJar.is(file) ? "rw-------" : "rw-r--r--";
        Path staged = store.stage(jar, stored, PosixFilePermissions.fromString(mode));
        return new Source(read(staged).at(stored), staged);
    }

    private static CompletableFuture<Outcome> refuse(String reason) {
        return CompletableFuture.completedFuture(new Outcome(false, "the file " + reason));
    }

    /** Completes or discards the last change of the store. */
    void recoverStore() {
        try {
            store.recover();
        } catch (IOException e) {
            log.debug("The last change of {} is not cleaned up; the next one does that.", store.directory(), e);
        }
    }
}
