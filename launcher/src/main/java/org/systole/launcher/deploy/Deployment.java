package org.systole.launcher.deploy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.osgi.framework.BundleException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.boot.NodePlugins.Origin;
import org.systole.boot.NodePlugins.Service;
import org.systole.boot.NodePlugins.State;
import org.systole.launcher.deploy.Failure.Retry;

/**
 * The bundles and settings in use, and the one {@link Change} of them that is in progress. Used by one thread, which
 * runs only the code of shipped plug-ins and never waits for any other.
 */
final class Deployment {
    private static final Logger log = LoggerFactory.getLogger(Deployment.class);

    private static final int SHOWN_SERVICES = 12;

    private final PlugInRuntime runtime;
    private final RefusedBundles refused;
    private final Quarantine quarantine;
    private final SettingsReaders readers;
    private final Function<PlugInFile, Source> sources;
    private final Runnable onChanged;
    private final SortedMap<String, ActivePlugIn> active = new TreeMap<>();
    private final SortedMap<String, SettingsFile> settings = new TreeMap<>();
    private final Map<PlugInFile, Failure> failures = new HashMap<>();
    private final Set<PlugInFile> retries = new HashSet<>();
    private final List<Removal> removals = new ArrayList<>();

    /** The accepted files of each name, the preferred one first. */
    private SortedMap<String, List<PlugInFile>> accepted = new TreeMap<>();

    private volatile Optional<Attempt> attempt = Optional.empty();
    private boolean guarded;

    private record Attempt(
            Change change,
            Change.Request request,
            ChangeScope scope,
            Thread thread,
            long begin,
            CompletableFuture<Change.Result> result,
            Consumer<Change.Result> completion) {}

    /**
     * @param sources finds the content of an accepted file
     * @param onChanged called when other files are in use than before
     */
    Deployment(
            PlugInRuntime runtime,
            RefusedBundles refused,
            Quarantine quarantine,
            Function<PlugInFile, Source> sources,
            Runnable onChanged) {
        this.runtime = runtime;
        this.refused = refused;
        this.quarantine = quarantine;
        this.readers = new SettingsReaders(runtime.context());
        this.sources = sources;
        this.onChanged = onChanged;
    }

    boolean isBusy() {
        return attempt.isPresent();
    }

    /** Abandons the change in progress. Thread-safe. */
    void interrupt() {
        attempt.ifPresent(it -> it.thread().interrupt());
    }

    /** Takes the results of the change and the removals that have ended or exceeded the limit. */
    void collect() {
        attempt.filter(it -> it.result().isDone()).ifPresent(this::finish);
        removals.forEach(Removal::poll);
        removals.removeIf(Removal::isFinished);
    }

    private void finish(Attempt ended) {
        attempt = Optional.empty();
        Change.Result result = ended.result().join();
        removals.addAll(ended.change().removals());
        List<PlugInFile> before = filesInUse().toList();
        if (result.end() == Change.End.COMMITTED) {
            Duration took = Duration.ofNanos(System.nanoTime() - ended.begin());
            useSettings(ended.scope().settings());
            ended.change().started().forEach(plugIn -> takeOver(plugIn, took));
            active.values().removeAll(ended.scope().replaced());
            if (!filesInUse().toList().equals(before)) {
                onChanged.run();
            }
        }
        active.values().removeAll(ended.change().stopped());
        ended.completion().accept(result);
        runtime.configAdmin().set(settings.values());
    }

    private void useSettings(SortedMap<String, SettingsFile> next) {
        settings.values().stream()
                .filter(file -> !next.containsKey(file.file().symbolicName()))
                .forEach(file ->
                        log.info("Removed the settings of {}.", file.file().shortName()));
        next.values().stream()
                .filter(file -> !settings.containsValue(file))
                .forEach(file ->
                        log.info("Applied the settings of {}.", file.file().shortName()));
        settings.clear();
        settings.putAll(next);
        next.values().forEach(file -> failures.remove(file.file()));
    }

    private void takeOver(ActivePlugIn plugIn, Duration took) {
        PlugInFile file = plugIn.file();
        ActivePlugIn previous = active.put(file.symbolicName(), plugIn);
        failures.remove(file);
        log.info(
                "{} {} from {} in {} ms; it provides {}.",
                previous == null ? "Deployed" : "Updated",
                file.nameAndVersion(),
                file.shortName(),
                took.toMillis(),
                summary(plugIn.services()));
    }

    private static String summary(List<Service> services) {
        if (services.size() > SHOWN_SERVICES) {
            return services.size() + " types, such as " + services.get(0).name();
        }
        return services.isEmpty()
                ? "no service known to Systole"
                : String.join(", ", services.stream().map(Service::name).toList());
    }

    void retry(Predicate<Failure> which) {
        failures.forEach((file, failure) -> {
            if (which.test(failure)) {
                retries.add(file);
            }
        });
    }

    /**
     * Begins to use the accepted files that are not in use: at the start, after a failure, or after a change has
     * stopped them.
     *
     * @param unreadable whether a path is a file that is not a bundle
     * @param deleted the names of bundles that start only if another one needs them
     * @param upcoming the names for which a shipped plug-in would be replaced at once
     */
    void restore(List<PlugInFile> files, Predicate<Path> unreadable, Set<String> deleted, Set<String> upcoming) {
        accepted = Wanted.bySymbolicName(files);
        Set<PlugInFile> known = new HashSet<>(files);
        filesInUse().forEach(known::add);
        failures.keySet().retainAll(known);
        retries.retainAll(known);
        files.stream()
                .filter(file -> !failures.containsKey(file))
                .forEach(file -> objection(file).ifPresent(failure -> failures.put(file, failure)));
        SortedMap<String, Optional<Source>> due = new TreeMap<>();
        known.stream().map(PlugInFile::symbolicName).distinct().forEach(name -> {
            Optional<PlugInFile> wanted = wanted(name, unreadable);
            if (!wanted.equals(inUse(name))) {
                due.put(name, wanted.map(sources));
            }
        });
        due.values().forEach(source -> source.ifPresent(it -> retries.remove(it.file())));
        if (active.isEmpty() && !due.isEmpty()) {
            applySettings(due);
        }
        for (Source source : due.values().stream().flatMap(Optional::stream).toList()) {
            if (source.file().origin() == Origin.SHIPPED && !active.containsKey(source.name())) {
                due.remove(source.name());
                if (!upcoming.contains(source.name())) {
                    startShipped(source.file());
                }
            }
        }
        if (!deleted.containsAll(due.keySet())) {
            begin(
                    new Change.Request(Change.Mode.ACCEPTED, due, Map.of(), deleted, _ -> {}),
                    result -> recordFailures(due, result));
        }
    }

    /** Nothing reads them yet, and the shipped plug-ins start with them. */
    private void applySettings(SortedMap<String, Optional<Source>> due) {
        ChangeScope scope = new ChangeScope(due, active, settings, sources, readers);
        for (Source source : due.values().stream().flatMap(Optional::stream).toList()) {
            if (SettingsFile.is(source.file())) {
                scope.read(source).ifPresent(failure -> failures.put(source.file(), failure));
                due.remove(source.name());
            }
        }
        useSettings(scope.settings());
        runtime.configAdmin().set(settings.values());
    }

    private void recordFailures(SortedMap<String, Optional<Source>> files, Change.Result result) {
        files.forEach((name, source) -> {
            Optional<Failure> failure = result.failures().isEmpty()
                    ? result.refusal()
                    : Optional.ofNullable(result.failures().get(name));
            failure.ifPresent(
                    it -> source.map(Source::file).or(() -> inUse(name)).ifPresent(file -> {
                        failures.put(file, it);
                        retries.remove(file);
                    }));
        });
    }

    /** The failure of a file that is in use is that of its removal. */
    private Optional<PlugInFile> wanted(String name, Predicate<Path> unreadable) {
        List<PlugInFile> files = accepted.getOrDefault(name, List.of());
        return inUse(name)
                .map(current -> Wanted.next(files, this::hasFailed, current, unreadable.test(current.path()))
                        .or(() -> Optional.of(current).filter(this::hasFailed)))
                .orElseGet(() -> Wanted.first(files, this::hasFailed));
    }

    private boolean hasFailed(PlugInFile file) {
        return failures.containsKey(file) && !retries.contains(file);
    }

    /** What changes on this node if these files of one origin change. Files of a preferred origin stay in use. */
    SortedMap<String, Optional<Source>> effectOf(Origin origin, SortedMap<String, Optional<Source>> files) {
        SortedMap<String, Optional<Source>> effect = new TreeMap<>();
        files.forEach((name, source) -> {
            int rank = inUse(name).map(it -> it.origin().compareTo(origin)).orElse(1);
            if (rank >= 0 && source.isPresent()) {
                effect.put(name, source);
            } else if (rank == 0) {
                effect.put(
                        name,
                        Wanted.first(
                                        accepted.getOrDefault(name, List.of()),
                                        file -> file.origin().compareTo(origin) <= 0 || hasFailed(file))
                                .map(sources));
            }
        });
        return effect;
    }

    /** Why a file must not be tried. */
    private Optional<Failure> objection(PlugInFile file) {
        if (file.origin() == Origin.SHIPPED) {
            return Optional.empty();
        }
        return refused.reason(file.symbolicName())
                .map(reason -> new Failure(State.REFUSED, "it " + reason, Retry.NEVER))
                .or(() -> quarantine.failure(file));
    }

    /** Shipped plug-ins are trusted, and every start of a node pays for what is done here. */
    private void startShipped(PlugInFile file) {
        long begin = System.nanoTime();
        Optional<ActivePlugIn> plugIn = Optional.empty();
        try {
            Installed installed = Installed.install(runtime.context(), file);
            plugIn = Optional.of(new ActivePlugIn(runtime, installed, Optional.empty()));
            runtime.isolation().addShipped(installed.bundle());
            installed.bundle().start();
            takeOver(plugIn.get(), Duration.ofNanos(System.nanoTime() - begin));
        } catch (BundleException | IOException | RuntimeException | LinkageError e) {
            failures.put(file, Failure.of(RootCause.of(e)));
            removals.addAll(Removal.start(runtime, plugIn.stream().toList(), false));
        }
    }

    /** Begins a change while none is in progress. The completion is called on this thread. */
    void begin(Change.Request wish, Consumer<Change.Result> completion) {
        if (!guarded) {
            // A node that has only shipped plug-ins does not pay for the hooks.
            guarded = true;
            runtime.isolation().register(runtime.context());
            runtime.gate().register();
            runtime.separation().register(runtime.context());
            runtime.configAdmin().start();
        }
        Map<String, Failure> objections = new HashMap<>(wish.objections());
        wish.files()
                .forEach((name, source) ->
                        source.flatMap(it -> objection(it.file())).ifPresent(failure -> objections.put(name, failure)));
        Change.Request request =
                new Change.Request(wish.mode(), wish.files(), objections, wish.dispensable(), wish.commit());
        ChangeScope scope = new ChangeScope(request.files(), active, settings, sources, readers);
        Change change = new Change(runtime, quarantine, scope, request);
        CompletableFuture<Change.Result> result = new CompletableFuture<>();
        Thread thread = new Thread(() -> run(change, result), "systole-deploy-change");
        thread.setDaemon(true);
        thread.start();
        attempt = Optional.of(new Attempt(change, request, scope, thread, System.nanoTime(), result, completion));
    }

    private void run(Change change, CompletableFuture<Change.Result> result) {
        try {
            result.complete(change.run());
        } catch (InterruptedException e) {
            log.debug("A change of plug-ins was abandoned, because the node is stopping.");
        } catch (RuntimeException | OutOfMemoryError e) { // the latter if no thread can be started
            result.complete(new Change.Result(
                    Change.End.REFUSED, Map.of(), Optional.of(Failure.of(RootCause.of(e))), Set.of(), List.of()));
        } finally {
            runtime.onProgress().run();
        }
    }

    /** Whether the file is a part of the change in progress. */
    boolean isStarting(PlugInFile file) {
        return attempt.map(it -> it.request().files().get(file.symbolicName()))
                .flatMap(source -> source.filter(it -> it.file().equals(file)))
                .isPresent();
    }

    void checkActive() {
        active.values().forEach(ActivePlugIn::check);
    }

    /** The bundle or the settings of this name. */
    Optional<PlugInFile> inUse(String name) {
        return Optional.ofNullable(active.get(name))
                .map(ActivePlugIn::file)
                .or(() -> Optional.ofNullable(settings.get(name)).map(SettingsFile::file));
    }

    Stream<PlugInFile> filesInUse() {
        return Stream.concat(
                active.values().stream().map(ActivePlugIn::file),
                settings.values().stream().map(SettingsFile::file));
    }

    Collection<ActivePlugIn> allActive() {
        return active.values();
    }

    Collection<SettingsFile> allSettings() {
        return settings.values();
    }

    /** Why an accepted file is not in use. */
    Optional<Failure> failure(PlugInFile file) {
        return Optional.ofNullable(failures.get(file));
    }

    /** One sentence for each settings file that is in use but has no effect, or not the expected one. */
    List<String> settingsProblems() {
        List<String> pids = settings.values().stream().map(SettingsFile::pid).toList();
        return Stream.concat(
                        pids.stream().flatMap(pid -> SettingsReaders.conflict(pid, pids).stream()),
                        readers.unread(pids).stream())
                .toList();
    }

    /** What removed bundles have left behind. */
    List<String> removalProblems() {
        return removals.stream().flatMap(removal -> removal.problem().stream()).toList();
    }
}
