package org.systole.launcher.deploy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.osgi.framework.BundleException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.boot.NodePlugins.Origin;
import org.systole.boot.NodePlugins.Service;
import org.systole.boot.NodePlugins.State;
import org.systole.launcher.deploy.Failure.Retry;

/**
 * Which plug-ins are active, starting and failed, and the transitions between these states. Used by one thread, which
 * runs only the code of shipped plug-ins and never waits for any other.
 */
final class Deployment {
    private static final Logger log = LoggerFactory.getLogger(Deployment.class);

    /**
     * The next activation begins when the previous one has ended or has run this long. A crash is thus usually blamed
     * on one bundle only, and a bundle that hangs hardly delays the others.
     */
    private static final Duration HEAD_START = Duration.ofSeconds(1);

    private static final int SHOWN_SERVICES = 12;

    private final PlugInRuntime runtime;
    private final RefusedBundles refused;
    private final Quarantine quarantine;
    private final ConfigAdmin configAdmin;
    private final AcceptedJars acceptedJars;
    private final SortedMap<String, ActivePlugIn> active = new TreeMap<>();
    private final SortedMap<String, Attempt> attempts = new TreeMap<>();
    private final Map<PlugInFile, Failure> failures = new HashMap<>();
    private final Set<PlugInFile> retries = new HashSet<>();
    private final List<Removal> removals = new ArrayList<>();
    private final List<PlugInFile> due = new ArrayList<>();
    /** The failures that the changes during an activation may have fixed, by symbolic name. */
    private final Map<String, Predicate<Failure>> outdated = new HashMap<>();

    private boolean guarded;

    /** Decides what becomes of the result of an activation. */
    interface Completion {
        /** Called when the bundle works. Returns the file that stands for it from now on, or throws to reject it. */
        PlugInFile accept(PlugInFile file) throws IOException;

        void failed(Failure failure, boolean previousStaysActive);
    }

    private record Attempt(Activation activation, Completion completion) {}

    Deployment(
            PlugInRuntime runtime,
            RefusedBundles refused,
            Quarantine quarantine,
            ConfigAdmin configAdmin,
            AcceptedJars acceptedJars) {
        this.acceptedJars = acceptedJars;
        this.runtime = runtime;
        this.refused = refused;
        this.quarantine = quarantine;
        this.configAdmin = configAdmin;
    }

    /** Takes the results of the activations and removals that have ended or exceeded the limit. */
    void collect() {
        for (Attempt attempt : List.copyOf(attempts.values())) {
            attempt.activation().poll().ifPresent(result -> finish(attempt, result));
        }
        removals.forEach(Removal::poll);
        removals.removeIf(Removal::isFinished);
    }

    private void finish(Attempt attempt, Activation.Result result) {
        Activation activation = attempt.activation();
        String name = activation.file().symbolicName();
        attempts.remove(name);
        Optional<Predicate<Failure>> mayBeFixed = Optional.ofNullable(outdated.remove(name));
        quarantine.end(activation.file());
        Optional<Failure> failure = result.failure();
        if (failure.isEmpty()) {
            try {
                Installed plugIn = new Installed(
                        attempt.completion().accept(activation.file()),
                        activation.installed().orElseThrow().bundle());
                runtime.isolation().addActive(plugIn.bundle());
                takeOver(new ActivePlugIn(runtime, plugIn, Optional.of(activation)), activation.age());
                return;
            } catch (IOException e) {
                failure = Optional.of(Failure.of("it cannot be stored: " + e));
            }
        }
        removals.add(Removal.ofFailed(runtime, activation));
        attempt.completion().failed(failure.get(), active.containsKey(name));
        if (mayBeFixed.isPresent() && mayBeFixed.get().test(failure.get())) {
            retries.add(activation.file());
        }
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
        if (previous != null) {
            removals.add(previous.remove());
        }
        retry(failure -> failure.retry() == Retry.ON_NEW_SETTINGS_OR_PLUG_IN);
    }

    private static String summary(List<Service> services) {
        if (services.size() > SHOWN_SERVICES) {
            return services.size() + " types, such as " + services.get(0).name();
        }
        return services.isEmpty()
                ? "no service known to Systole"
                : String.join(", ", services.stream().map(Service::name).toList());
    }

    void onNewSettings() {
        retry(failure -> failure.retry() != Retry.NEVER);
    }

    /** Felix reports a directory that it cannot create without the reason. */
    void retryAfterExhaustion() {
        retry(failure -> failure.retry() != Retry.NEVER
                && (Exhaustion.explains(failure.cause())
                        || failure.cause().matches(".*Unable to create .*directory.*")));
    }

    private void retry(Predicate<Failure> which) {
        attempts.keySet().forEach(name -> outdated.merge(name, which, Predicate::or));
        failures.forEach((file, failure) -> {
            if (which.test(failure)) {
                retries.add(file);
            }
        });
    }

    /**
     * Begins the changes that make the active plug-ins equal to the files.
     *
     * @param unreadable whether a path is a file that is not a bundle
     * @return whether changes are still in progress or have to wait
     */
    boolean reconcile(SortedMap<String, List<PlugInFile>> files, Predicate<Path> unreadable) {
        List<PlugInFile> all = files.values().stream().flatMap(List::stream).toList();
        Set<PlugInFile> known = new HashSet<>(all);
        failures.keySet().retainAll(known);
        retries.retainAll(known);
        for (PlugInFile file : all) {
            if (!failures.containsKey(file)) {
                objection(file).ifPresent(failure -> failures.put(file, failure));
            }
        }
        Set<String> names = new TreeSet<>(files.keySet());
        names.addAll(active.keySet());
        names.removeAll(attempts.keySet());
        boolean again = false;
        due.clear();
        for (String name : names) {
            Optional<PlugInFile> wanted = wanted(name, files.getOrDefault(name, List.of()), unreadable);
            if (wanted.isEmpty() && active.containsKey(name)) {
                removals.add(active.remove(name).remove());
                again = true; // plug-ins that use it have become stale
            }
            wanted.filter(file -> known.contains(file) && isDue(file)).ifPresent(due::add);
        }
        for (PlugInFile file : due) {
            if (file.origin() == Origin.SHIPPED) {
                startShipped(file);
            }
        }
        due.stream()
                .filter(file -> file.origin() != Origin.SHIPPED && mayBegin(file.symbolicName()))
                .findFirst()
                .ifPresent(file -> begin(file, recordFailureOf(file)));
        if (again) {
            runtime.onProgress().run();
        }
        return !attempts.isEmpty();
    }

    private Optional<PlugInFile> wanted(String name, List<PlugInFile> files, Predicate<Path> unreadable) {
        return active(name)
                .map(ActivePlugIn::file)
                .map(current -> Wanted.next(files, this::hasFailed, current, unreadable.test(current.path())))
                .orElseGet(() -> Wanted.first(files, this::hasFailed));
    }

    private boolean hasFailed(PlugInFile file) {
        return failures.containsKey(file) && !retries.contains(file);
    }

    /** The active file is activated again when a library that it uses has changed. */
    private boolean isDue(PlugInFile file) {
        return !hasFailed(file)
                && active(file.symbolicName())
                        .map(current -> !current.file().equals(file) || current.isStale())
                        .orElse(true);
    }

    /** Why a file must not be tried. */
    Optional<Failure> objection(PlugInFile file) {
        if (file.origin() == Origin.SHIPPED) {
            return Optional.empty();
        }
        return refused.reason(file.symbolicName())
                .map(reason -> new Failure(State.REFUSED, "it " + reason, Retry.NEVER))
                .or(() -> quarantine.failure(file));
    }

    private Completion recordFailureOf(PlugInFile file) {
        return new Completion() {
            @Override
            public PlugInFile accept(PlugInFile accepted) {
                acceptedJars.keep(accepted);
                return accepted;
            }

            @Override
            public void failed(Failure failure, boolean previousStaysActive) {
                failures.put(file, failure);
                Optional<PlugInFile> working = active(file.symbolicName()).map(ActivePlugIn::file);
                if (failure.state() == State.REFUSED
                        && working.filter(it -> it.sha256().equals(file.sha256()))
                                .isEmpty()) {
                    acceptedJars.revert(file, failure.cause(), working);
                }
            }
        };
    }

    /** Shipped plug-ins are trusted, and every start of a node pays for what is done here. */
    private void startShipped(PlugInFile file) {
        long begin = System.nanoTime();
        retries.remove(file);
        Optional<ActivePlugIn> plugIn = Optional.empty();
        try {
            Installed installed = Installed.install(runtime.context(), file);
            plugIn = Optional.of(new ActivePlugIn(runtime, installed, Optional.empty()));
            runtime.isolation().addShipped(installed.bundle());
            installed.bundle().start();
            takeOver(plugIn.get(), Duration.ofNanos(System.nanoTime() - begin));
        } catch (BundleException | IOException e) {
            failures.put(file, Failure.of(RootCause.of(e)));
            plugIn.ifPresent(failed -> removals.add(failed.remove()));
        }
    }

    boolean isActivating(String symbolicName) {
        return attempts.containsKey(symbolicName);
    }

    boolean mayBegin(String symbolicName) {
        return !isActivating(symbolicName)
                && attempts.values().stream()
                        .allMatch(attempt -> attempt.activation().age().compareTo(HEAD_START) > 0);
    }

    /** Begins an activation; the caller has checked {@link #mayBegin} and {@link #objection}. */
    void begin(PlugInFile file, Completion completion) {
        if (!guarded) {
            // A node that has only shipped plug-ins does not pay for the hooks.
            guarded = true;
            runtime.isolation().register(runtime.context());
            runtime.gate().register();
            configAdmin.start();
        }
        retries.remove(file);
        quarantine.begin(file);
        List<Service> previous =
                active(file.symbolicName()).map(ActivePlugIn::services).orElse(List.of());
        attempts.put(file.symbolicName(), new Attempt(Activation.start(runtime, file, previous), completion));
    }

    /** Whether the file is being activated or waits for its turn. */
    boolean isStarting(PlugInFile file) {
        Attempt attempt = attempts.get(file.symbolicName());
        return due.contains(file)
                || (attempt != null && attempt.activation().file().equals(file));
    }

    void checkActive() {
        active.values().forEach(ActivePlugIn::check);
    }

    Optional<ActivePlugIn> active(String symbolicName) {
        return Optional.ofNullable(active.get(symbolicName));
    }

    List<ActivePlugIn> allActive() {
        return List.copyOf(active.values());
    }

    Optional<Failure> failure(PlugInFile file) {
        return Optional.ofNullable(failures.get(file));
    }

    /** What removed bundles have left behind. */
    List<String> removalProblems() {
        return removals.stream().flatMap(removal -> removal.problem().stream()).toList();
    }
}
