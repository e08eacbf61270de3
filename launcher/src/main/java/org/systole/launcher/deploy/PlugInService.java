package org.systole.launcher.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
    private final ClusterStore store;
    private final ClusterChanges changes;
    private final ConfigurationFiles settings;
    /** Held until a change has ended, even if its caller was interrupted. */
    private final Semaphore oneAtATime = new Semaphore(1, true);

    PlugInService(
            PlugInRuntime runtime,
            Inventory inventory,
            RefusedBundles refused,
            ClusterStore store,
            ClusterChanges changes,
            ConfigurationFiles settings) {
        this.settings = settings;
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
        return settings.local();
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
        return ClusterStore.isValidName(file.symbolicName())
                ? refused.reason(file.symbolicName())
                : Optional.of("has an invalid Bundle-SymbolicName; use at most 200 letters, digits, '_', '-' and '.'");
    }

    @Override
    public Outcome activate(Path jar) throws InterruptedException {
        oneAtATime.acquire();
        return await(request(jar));
    }

    private CompletableFuture<Outcome> request(Path jar) {
        try {
            PlugInFile staged = read(Files.isRegularFile(jar) ? store.stage(jar) : jar);
            return refusal(staged).map(PlugInService::refuse).orElseGet(() -> changes.activate(staged));
        } catch (PlugInFile.NotABundle e) {
            return refuse(e.getMessage());
        } catch (IOException | RuntimeException e) {
            return refuse("cannot be stored: " + e);
        }
    }

    private static CompletableFuture<Outcome> refuse(String reason) {
        return CompletableFuture.completedFuture(new Outcome(false, "the file " + reason));
    }

    @Override
    public Outcome remove(String symbolicName) throws InterruptedException {
        oneAtATime.acquire();
        return await(changes.remove(symbolicName));
    }

    private Outcome await(CompletableFuture<Outcome> outcome) throws InterruptedException {
        CompletableFuture<Outcome> cleaned = outcome.whenComplete((result, failure) -> endChange());
        runtime.onProgress().run();
        try {
            return cleaned.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a change of a plug-in ended without an outcome", e);
        }
    }

    private void endChange() {
        try {
            store.discardStaged();
        } catch (IOException e) {
            log.debug("The staged jar was not deleted; the next change replaces it.", e);
        } finally {
            oneAtATime.release();
        }
    }
}
