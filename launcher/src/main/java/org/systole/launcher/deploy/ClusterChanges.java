package org.systole.launcher.deploy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import org.systole.boot.NodePlugins.Origin;
import org.systole.boot.NodePlugins.Outcome;

/** Queues the requests to activate or remove a plug-in of the cluster, and executes them on the deployer's thread. */
final class ClusterChanges {
    private static final Outcome STOPPING = new Outcome(false, "the node is stopping");

    private final Deployment deployment;
    private final ClusterStore store;
    private final Quarantine quarantine;
    private final ConfigurationFiles settings;
    private final ConfigAdmin configAdmin;
    private final SettingsReaders readers;
    /** Each returns false if it has to wait. */
    private final Queue<BooleanSupplier> requests = new ConcurrentLinkedQueue<>();

    private final List<Runnable> replies = new ArrayList<>();
    private final CompletableFuture<Outcome> closed = new CompletableFuture<>();
    private volatile CompletableFuture<Outcome> latest = closed;

    /** That of the request in progress. */
    private Optional<SettingsTrial> trial = Optional.empty();

    ClusterChanges(
            Deployment deployment,
            ClusterStore store,
            Quarantine quarantine,
            ConfigurationFiles settings,
            ConfigAdmin configAdmin,
            SettingsReaders readers) {
        this.settings = settings;
        this.configAdmin = configAdmin;
        this.readers = readers;
        this.deployment = deployment;
        this.store = store;
        this.quarantine = quarantine;
    }

    /** The caller makes one request at a time. */
    CompletableFuture<Outcome> activate(PlugInFile staged) {
        CompletableFuture<Outcome> outcome = open();
        requests.add(() -> tryActivate(staged, outcome));
        return outcome;
    }

    CompletableFuture<Outcome> remove(String symbolicName) {
        CompletableFuture<Outcome> outcome = open();
        requests.add(() -> tryRemove(symbolicName, outcome));
        return outcome;
    }

    private synchronized CompletableFuture<Outcome> open() {
        latest = closed.isDone() ? closed : new CompletableFuture<>();
        return latest;
    }

    synchronized void close() {
        closed.complete(STOPPING);
        latest.complete(STOPPING);
    }

    void execute() {
        requests.removeIf(BooleanSupplier::getAsBoolean);
    }

    /** Whether a request waits for something that does not wake the deployer. */
    boolean isWaiting() {
        return trial.isPresent();
    }

    /** Answers the callers. Called after the inventory is published, so that they find their change in it. */
    void reply() {
        replies.forEach(Runnable::run);
        replies.clear();
    }

    private void reply(CompletableFuture<Outcome> outcome, boolean succeeded, String message) {
        replies.add(() -> outcome.complete(new Outcome(succeeded, message)));
    }

    private boolean tryActivate(PlugInFile staged, CompletableFuture<Outcome> outcome) {
        if (!deployment.mayBegin(staged.symbolicName())) {
            return false;
        }
        String subject = staged.nameAndVersion();
        Optional<PlugInFile> active = deployment.active(staged.symbolicName()).map(ActivePlugIn::file);
        Optional<Failure> objection = deployment.objection(staged);
        if (objection.isPresent()) {
            reply(outcome, false, objection.get().problem(subject, active.isPresent()));
        } else if (active.filter(file -> file.origin() == Origin.LOCAL).isPresent()) {
            storeOnly(staged, active.get(), outcome);
        } else if (active.filter(file -> file.sha256().equals(staged.sha256()) && store.contains(file))
                .isPresent()) {
            reply(outcome, true, subject + " is already active");
        } else if (SettingsJar.is(staged)
                && settings.local().stream().noneMatch(it -> it.symbolicName().equals(staged.symbolicName()))) {
            return trySettings(staged, outcome);
        } else {
            deployment.begin(staged, completion(subject, outcome, endTrial()));
        }
        return true;
    }

    private boolean trySettings(PlugInFile staged, CompletableFuture<Outcome> outcome) {
        Optional<String> failure;
        try {
            if (trial.isEmpty()) {
                String pid = SettingsJar.pid(store.pathOf(staged.symbolicName()));
                Optional<String> conflict = SettingsReaders.conflict(pid, settings.pids());
                if (conflict.isPresent() && settings.isPending()) {
                    return false; // the other file may have just been removed
                } else if (conflict.isPresent()) {
                    throw new IllegalArgumentException(conflict.get());
                }
                SettingsText text = SettingsText.parse(pid, SettingsJar.content(staged.path()));
                trial = Optional.of(new SettingsTrial(configAdmin, readers, pid, text.values()));
            }
            if (!trial.get().hasEnded()) {
                return false;
            }
            failure = trial.get().failure();
        } catch (IOException | IllegalArgumentException | IllegalStateException e) {
            failure = Optional.of(RootCause.of(e));
        }
        Optional<SettingsTrial> ended = endTrial();
        if (failure.isPresent()) {
            reply(outcome, false, "the settings are refused, so the previous ones stay: " + failure.get());
            ended.ifPresent(SettingsTrial::undo);
        } else {
            deployment.begin(staged, completion(staged.nameAndVersion(), outcome, ended));
        }
        return true;
    }

    private Optional<SettingsTrial> endTrial() {
        Optional<SettingsTrial> ended = trial;
        trial = Optional.empty();
        return ended;
    }

    private void storeOnly(PlugInFile staged, PlugInFile local, CompletableFuture<Outcome> outcome) {
        try {
            store.commit(staged);
            reply(outcome, true, staged.nameAndVersion() + " is stored, but " + local.label() + " takes precedence");
        } catch (IOException e) {
            reply(outcome, false, staged.nameAndVersion() + " cannot be stored: " + e);
        }
    }

    private Deployment.Completion completion(
            String subject, CompletableFuture<Outcome> outcome, Optional<SettingsTrial> tried) {
        return new Deployment.Completion() {
            @Override
            public PlugInFile accept(PlugInFile file) throws IOException {
                PlugInFile stored = store.commit(file);
                reply(outcome, true, subject + " is active");
                return stored;
            }

            @Override
            public void failed(Failure failure, boolean previousStaysActive) {
                reply(outcome, false, failure.problem(subject, previousStaysActive));
                tried.ifPresent(SettingsTrial::undo);
            }
        };
    }

    private boolean tryRemove(String symbolicName, CompletableFuture<Outcome> outcome) {
        if (deployment.isActivating(symbolicName)) {
            return false;
        }
        try {
            boolean existed = store.delete(symbolicName);
            quarantine.releaseCluster(symbolicName);
            reply(outcome, true, symbolicName + (existed ? " is removed" : " is not a cluster plug-in of this node"));
        } catch (IOException e) {
            reply(outcome, false, symbolicName + " cannot be removed: " + e);
        }
        return true;
    }
}
