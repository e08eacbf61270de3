package org.systole.launcher.deploy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleException;
import org.osgi.framework.wiring.FrameworkWiring;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.boot.NodePlugins.Origin;
import org.systole.boot.NodePlugins.Service;
import org.systole.boot.NodePlugins.State;

/**
 * One attempt to change a set of bundles and settings, made by one thread. Every bundle that the set affects starts
 * as a new copy beside the running one, hidden from the core, and all are tried together. Then either the files are
 * stored and the copies take over, or the copies are removed. See decision 0036.
 */
final class Change {
    private static final Logger log = LoggerFactory.getLogger(Change.class);

    private static final Duration TRIAL_LIMIT = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(20);

    /** Except in a set of the cluster, files that replace and remove nothing succeed or fail one by one. */
    enum Mode {
        /** Files that were accepted earlier; they are tried only if they replace a running bundle. */
        ACCEPTED,
        LOCAL,
        /** Like {@link #LOCAL}, but postponed if a running bundle would get a successor. */
        ONLY_ADDITIONS,
        CLUSTER,
        /** Only resolves the bundles, which runs none of their code. */
        DRY_RUN
    }

    enum End {
        COMMITTED,
        REFUSED,
        POSTPONED,
        RESOLVED
    }

    /** Stores the files of a change that has passed. */
    interface Commit {
        void without(Set<String> failed) throws IOException;
    }

    /**
     * @param files by symbolic name; an empty value is a removal
     * @param objections why some of them must not be tried
     * @param dispensable bundles that start only if another one needs them
     */
    record Request(
            Mode mode,
            SortedMap<String, Optional<Source>> files,
            Map<String, Failure> objections,
            Set<String> dispensable,
            Commit commit) {}

    /**
     * @param failures of single files of the request
     * @param refusal why nothing was changed; the failure of a single file, if that is the cause
     * @param refusedByTrial those of the failures that the trial against the configuration has found
     * @param affected the bundles outside the request that get a new copy
     */
    record Result(
            End end,
            Map<String, Failure> failures,
            Optional<Failure> refusal,
            Set<Failure> refusedByTrial,
            List<String> affected) {}

    private final PlugInRuntime runtime;
    private final Quarantine quarantine;
    private final ChangeScope scope;
    private final Request request;
    private final SortedMap<String, Activation> candidates = new TreeMap<>();
    private final List<Activation> discarded = new ArrayList<>();
    private final Map<String, Failure> failures = new TreeMap<>();
    private final Set<String> leftOut = new HashSet<>();
    private final Set<Failure> refusedByTrial = new HashSet<>();
    private final List<Removal> removals = new ArrayList<>();
    private List<ActivePlugIn> stopped = List.of();
    private Optional<Failure> refusal = Optional.empty();
    private boolean atomic;

    Change(PlugInRuntime runtime, Quarantine quarantine, ChangeScope scope, Request request) {
        this.runtime = runtime;
        this.quarantine = quarantine;
        this.scope = scope;
        this.request = request;
    }

    /** An interrupt means that the node is stopping; nothing is cleaned up then. */
    Result run() throws InterruptedException {
        End end = End.REFUSED;
        try {
            end = attempt();
        } catch (IOException e) {
            refusal = Optional.of(Failure.refused("it cannot be stored: " + e));
        } catch (RuntimeException | LinkageError | OutOfMemoryError e) { // the latter if no thread can be started
            log.debug("A change of plug-ins failed.", e);
            refusal = Optional.of(Failure.of(RootCause.of(e)));
        }
        files().forEach(quarantine::end);
        if (end == End.COMMITTED) {
            takeOver();
        } else {
            discarded.addAll(candidates.values());
            candidates.clear();
        }
        discarded.forEach(activation -> runtime.isolation().remove(activation.bundle()));
        runtime.separation().endTrial();
        List<Removal> failed = Removal.start(runtime, plugIns(discarded), false);
        removals.addAll(failed);
        if (!stopped.isEmpty()) {
            await(failed); // the previous versions start next
        }
        List<String> affected = scope.replaced().stream()
                .map(plugIn -> plugIn.file().symbolicName())
                .filter(name -> !request.files().containsKey(name))
                .toList();
        return new Result(end, failures, refusal, refusedByTrial, affected);
    }

    private End attempt() throws InterruptedException, IOException {
        Map<String, Failure> objections = new TreeMap<>(request.objections());
        request.files().values().stream()
                .flatMap(Optional::stream)
                .filter(source -> !objections.containsKey(source.name()))
                .forEach(source -> (SettingsFile.is(source.file()) ? scope.read(source) : install(source))
                        .ifPresent(failure -> objections.put(source.name(), failure)));
        if (request.mode() != Mode.ACCEPTED) {
            objections.putAll(scope.dropConflicts());
        }
        List<Source> affected = scope.extend(bundles(candidates.values()));
        atomic = request.mode() == Mode.CLUSTER || request.mode() == Mode.DRY_RUN || scope.changesWhatIsInUse();
        if (request.mode() == Mode.ONLY_ADDITIONS && scope.hasSuccessors()) {
            return End.POSTPONED;
        }
        affected.forEach(source -> install(source).ifPresent(failure -> objections.put(source.name(), failure)));
        objections.forEach(this::fail);
        runtime.separation()
                .begin(scope.replaced().stream().map(ActivePlugIn::bundle).toList(), bundles(candidates.values()));
        resolve();
        if (refusal.isEmpty() && request.mode() == Mode.DRY_RUN) {
            return End.RESOLVED;
        }
        if (refusal.isEmpty()) {
            activateAndTry();
        }
        if (refusal.isPresent()) {
            return End.REFUSED;
        }
        files().forEach(quarantine::end); // first, or a crash would quarantine files that have passed
        request.commit().without(leftOut);
        return End.COMMITTED;
    }

    private Optional<Failure> install(Source source) {
        try {
            candidates.put(source.name(), new Activation(runtime, source));
            return Optional.empty();
        } catch (BundleException | IOException e) {
            return Optional.of(Failure.of(RootCause.of(e)));
        }
    }

    private void resolve() throws InterruptedException {
        candidates.values().forEach(activation -> runtime.isolation().addActive(activation.bundle()));
        FrameworkWiring wiring = runtime.context().getBundle().adapt(FrameworkWiring.class);
        while (refusal.isEmpty() && !candidates.isEmpty() && !wiring.resolveBundles(bundles(candidates.values()))) {
            failOneUnresolved();
        }
        List<Activation> needed = Dependencies.closure(
                candidates.values().stream()
                        .filter(it -> !request.dispensable().contains(it.file().symbolicName()))
                        .toList(),
                candidates.values(),
                (provider, user) -> Dependencies.isWired(user.bundle(), provider.bundle()));
        List.copyOf(candidates.values()).stream()
                .filter(activation -> !needed.contains(activation))
                .forEach(activation -> discard(activation.file().symbolicName()));
    }

    /** Prefers a bundle that lacks something itself to one whose library does. */
    private void failOneUnresolved() throws InterruptedException {
        List<Activation> unresolved = candidates.values().stream()
                .filter(activation -> activation.bundle().getState() == Bundle.INSTALLED)
                .toList();
        for (Activation activation : unresolved) {
            Optional<Failure> failure = activation.unmetRequirements(
                    provider -> !runtime.separation().areSeparated(activation.bundle(), provider));
            if (failure.isPresent()) {
                fail(activation.file().symbolicName(), failure.get());
                return;
            }
        }
        Activation first = unresolved.getFirst();
        fail(first.file().symbolicName(), first.start().orElse(Failure.unresolved("it cannot be resolved")));
    }

    private void activateAndTry() throws InterruptedException {
        stopped = scope.stoppedFirst(candidates.values());
        List<Removal> first = Removal.start(runtime, stopped, true);
        removals.addAll(first);
        await(first);
        if (atomic) {
            files().forEach(quarantine::begin);
        }
        runtime.configAdmin().set(scope.settings().values());
        forEach(Activation::start);
        forEach(activation -> activation.check(scope.servicesToKeep(activation.file())));
        if (atomic && refusal.isEmpty()) {
            refusal = trial(List.copyOf(candidates.values()));
        } else if (request.mode() != Mode.ACCEPTED) {
            forEach(activation -> trial(List.of(activation)));
        }
    }

    private interface Step {
        Optional<Failure> run(Activation activation) throws InterruptedException;
    }

    private void forEach(Step step) throws InterruptedException {
        for (Activation activation : Dependencies.providersFirst(candidates.values(), Activation::bundle)) {
            if (refusal.isEmpty() && candidates.containsValue(activation)) {
                if (!atomic) {
                    quarantine.begin(activation.file());
                }
                Optional<Failure> failure = step.run(activation);
                if (!atomic) {
                    quarantine.end(activation.file());
                }
                failure.ifPresent(it -> fail(activation.file().symbolicName(), it));
            }
        }
    }

    /** A shipped plug-in that only returns to its place is not tried. */
    private Optional<Failure> trial(List<Activation> activations) throws InterruptedException {
        List<Activation> tried = activations.stream()
                .filter(it -> it.file().origin() != Origin.SHIPPED
                        || !request.files().containsKey(it.file().symbolicName()))
                .toList();
        if (tried.isEmpty()) {
            return Optional.empty();
        }
        List<Service> previous = tried.stream()
                .flatMap(it -> scope.previousServices(it.file().symbolicName()).stream())
                .toList();
        TimedCall call = new TimedCall("systole-trial", Change.class.getClassLoader(), () -> {
            Map<Service, Object> services = new LinkedHashMap<>();
            tried.forEach(activation -> services.putAll(activation.services()));
            try {
                return runtime.updateCheck().get().refusal(previous, services).map(Failure::refused);
            } catch (RuntimeException | LinkageError e) {
                return Optional.of(Failure.refused("it failed when it was tried: " + RootCause.of(e)));
            }
        });
        Optional<Failure> failure = call.await(TRIAL_LIMIT, "its trial")
                .map(it -> new Failure(State.REFUSED, scope.withoutSettings(it.cause()), it.retry()));
        failure.ifPresent(refusedByTrial::add);
        return failure;
    }

    /** Unless the change fails as a whole, the bundles that are wired to this one are left for the next attempt. */
    private void fail(String name, Failure failure) {
        if (refusal.isPresent()) {
            return;
        }
        if (request.files().containsKey(name)) {
            failures.put(name, failure);
        }
        if (atomic) {
            refusal = Optional.of(failures.containsKey(name) ? failure : failure.becauseOf(scope.fileInUse(name)));
            return;
        }
        leftOut.add(name);
        Dependencies.closure(
                        Stream.ofNullable(candidates.get(name)).toList(),
                        candidates.values(),
                        (user, provider) -> Dependencies.isWired(user.bundle(), provider.bundle()))
                .forEach(activation -> discard(activation.file().symbolicName()));
    }

    private void discard(String name) {
        Activation activation = candidates.remove(name);
        runtime.isolation().remove(activation.bundle());
        discarded.add(activation);
        leftOut.add(name);
    }

    private void takeOver() throws InterruptedException {
        for (Activation activation : candidates.values()) {
            activation.open();
        }
        removals.addAll(Removal.start(
                runtime,
                scope.replaced().stream()
                        .filter(plugIn -> !stopped.contains(plugIn))
                        .toList(),
                true));
    }

    private static void await(List<Removal> removals) throws InterruptedException {
        while (!removals.stream().allMatch(Removal::isOver)) {
            Thread.sleep(POLL);
            removals.forEach(Removal::poll);
        }
    }

    private Stream<PlugInFile> files() {
        return request.files().values().stream().flatMap(Optional::stream).map(Source::file);
    }

    private static List<Bundle> bundles(Collection<Activation> activations) {
        return activations.stream().map(Activation::bundle).toList();
    }

    private List<ActivePlugIn> plugIns(Collection<Activation> activations) {
        return activations.stream()
                .map(it -> new ActivePlugIn(runtime, it.installed(), Optional.of(it)))
                .toList();
    }

    /** After the end: the bundles that have taken over. */
    List<ActivePlugIn> started() {
        return plugIns(Dependencies.providersFirst(candidates.values(), Activation::bundle));
    }

    /** After the end: the bundles that were stopped before the trial, whatever its result. */
    List<ActivePlugIn> stopped() {
        return stopped;
    }

    /** After the end: the removals that it has begun. */
    List<Removal> removals() {
        return removals;
    }
}
