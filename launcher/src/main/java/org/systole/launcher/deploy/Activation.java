package org.systole.launcher.deploy;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleException;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.wiring.BundleRevision;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.boot.NodePlugins.Service;
import org.systole.boot.NodePlugins.State;
import org.systole.launcher.deploy.Failure.Retry;

/**
 * One attempt to activate a file, on a thread of its own: install, start, instantiate every service, and only then show
 * the services to the core. After a failure, the caller removes the bundle.
 */
final class Activation {
    private static final Logger log = LoggerFactory.getLogger(Activation.class);

    /** Added to the time limit once the bundle is tried against its users. */
    private static final Duration TRIAL_LIMIT = Duration.ofSeconds(60);

    private final PlugInRuntime runtime;
    private final PlugInFile file;
    private final List<Service> previous;
    private final Thread thread;
    private final PlugInThreads threads = new PlugInThreads();
    private final long begin = System.nanoTime();
    private final AtomicReference<Result> result = new AtomicReference<>();
    private volatile boolean inTrial;
    private volatile Optional<Installed> installed = Optional.empty();

    /** @param failure empty on success */
    record Result(Optional<Failure> failure) {}

    private Activation(PlugInRuntime runtime, PlugInFile file, List<Service> previous) {
        this.runtime = runtime;
        this.file = file;
        this.previous = previous;
        this.thread = new Thread(this::run, "systole-activate-" + file.symbolicName());
    }

    /** @param previous the services of the version that is to be replaced */
    static Activation start(PlugInRuntime runtime, PlugInFile file, List<Service> previous) {
        Activation activation = new Activation(runtime, file, previous);
        activation.thread.setDaemon(true);
        activation.thread.setContextClassLoader(activation.threads);
        activation.thread.start();
        return activation;
    }

    PlugInFile file() {
        return file;
    }

    Duration age() {
        return Duration.ofNanos(System.nanoTime() - begin);
    }

    Optional<Installed> installed() {
        return installed;
    }

    PlugInThreads threads() {
        return threads;
    }

    /** Waits until the thread has ended, which a bundle that ignores the interrupt can prevent. */
    void join() throws InterruptedException {
        thread.join();
    }

    /** Empty while the activation runs. After the time limit, interrupts the activation and reports a failure. */
    Optional<Result> poll() {
        Duration limit = inTrial ? runtime.limit().plus(TRIAL_LIMIT) : runtime.limit();
        if (result.get() == null && age().compareTo(limit) > 0) {
            String place = Stream.of(thread.getStackTrace())
                    .filter(PlugInThreads::isPlugInCode)
                    .findFirst()
                    .map(frame -> "; it was in " + frame)
                    .orElse("");
            String cause = "its activation did not finish within " + limit.toSeconds() + " s" + place;
            if (result.compareAndSet(
                    null,
                    new Result(Optional.of(new Failure(inTrial ? State.REFUSED : State.FAILED, cause, Retry.NEVER))))) {
                thread.interrupt();
            }
        }
        return Optional.ofNullable(result.get());
    }

    private void run() {
        Optional<Failure> failure;
        try {
            failure = activate();
        } catch (BundleException | IOException | RuntimeException | Error e) {
            // An Error of a plug-in must not reach the handler that ends the process.
            log.debug("The activation of {} failed.", file.label(), e);
            failure = Optional.of(explain(e));
        }
        result.compareAndSet(null, new Result(failure));
        runtime.onProgress().run();
    }

    private Optional<Failure> activate() throws BundleException, IOException {
        Installed plugIn = Installed.install(runtime.context(), file);
        threads.delegateTo(plugIn.bundle());
        runtime.gate().guard(plugIn.bundle(), threads);
        installed = Optional.of(plugIn);
        if (result.get() == null) {
            ServiceLoaderMediator.prepare(runtime, plugIn);
            JdbcDrivers.register(plugIn.bundle());
            plugIn.bundle().start();
        }
        List<ServiceReference<?>> services = plugIn.references();
        Optional<Failure> failure = result.get() == null ? check(plugIn, services) : Optional.empty();
        if (failure.isEmpty() && result.get() == null) {
            // Threads that the core starts when it binds the services are not the plug-in's.
            thread.setContextClassLoader(threads.getParent());
            failure = trial(services).map(cause -> new Failure(State.REFUSED, cause, Retry.ON_NEW_SETTINGS));
        }
        if (failure.isEmpty() && result.get() == null) {
            runtime.gate().open(plugIn, services);
        }
        return failure;
    }

    private Optional<String> trial(List<ServiceReference<?>> services) {
        inTrial = true;
        Map<Service, Object> candidates = new LinkedHashMap<>();
        services.forEach(reference -> Installed.services(Stream.of(reference))
                .forEach(service -> candidates.put(service, runtime.context().getService(reference))));
        try {
            return runtime.updateCheck().get().refusal(previous, candidates);
        } catch (InterruptedException | RuntimeException | LinkageError e) {
            return Optional.of("it failed when it was tried: " + RootCause.of(e));
        }
    }

    private Optional<Failure> check(Installed plugIn, List<ServiceReference<?>> services) {
        List<String> defects = services.stream()
                .flatMap(service -> ServiceProbe.defect(runtime.context(), service).stream())
                .toList();
        ComponentStates components = ComponentStates.of(runtime.context(), plugIn.bundle());
        Optional<String> cause =
                Stream.concat(components.failed().stream(), defects.stream()).findFirst();
        if (cause.isPresent()) {
            return cause.map(Failure::of);
        }
        if (!components.waiting().isEmpty()
                && !Installed.services(services.stream()).containsAll(previous)) {
            return Optional.of(
                    new Failure(State.UNRESOLVED, components.waiting().get(0), Retry.ON_NEW_SETTINGS_OR_PLUG_IN));
        }
        return Optional.empty();
    }

    private Failure explain(Throwable e) {
        Optional<Bundle> unresolved =
                installed.map(Installed::bundle).filter(bundle -> bundle.getState() == Bundle.INSTALLED);
        if (unresolved.isEmpty()) {
            return Failure.of(RootCause.of(e));
        }
        Bundle bundle = unresolved.get();
        String cause = UnmetRequirements.explain(
                        bundle.adapt(BundleRevision.class),
                        namespace -> runtime.isolation().available(bundle, namespace))
                .orElseGet(() -> RootCause.oneLine(String.valueOf(e.getMessage())));
        return new Failure(State.UNRESOLVED, cause, Retry.ON_NEW_SETTINGS_OR_PLUG_IN);
    }
}
