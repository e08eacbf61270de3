package org.systole.launcher.deploy;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleException;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.wiring.BundleRevision;
import org.systole.boot.NodePlugins.Origin;
import org.systole.boot.NodePlugins.Service;

/**
 * The steps by which one bundle of a {@link Change} becomes active: install, start, instantiate every service, and only
 * then show the services to the core. Each step that runs its code has a time limit.
 */
final class Activation {
    private final PlugInRuntime runtime;
    private final Installed installed;
    private final PlugInThreads threads = new PlugInThreads();
    private final List<TimedCall> calls = new CopyOnWriteArrayList<>();
    private volatile List<ServiceReference<?>> checked = List.of();
    private volatile Optional<Failure> lateFailure = Optional.empty();

    /** Installs the bundle, which runs none of its code. */
    Activation(PlugInRuntime runtime, Source source) throws BundleException, IOException {
        this.runtime = runtime;
        this.installed = new Installed(
                source.file(),
                Installed.install(runtime.context(), source.atContent()).bundle());
        threads.delegateTo(bundle());
        runtime.gate().guard(bundle(), threads);
        if (file().origin() == Origin.SHIPPED) {
            runtime.isolation().addShipped(bundle());
        }
        ServiceLoaderMediator.prepare(runtime, new Installed(source.atContent(), bundle()));
    }

    PlugInFile file() {
        return installed.file();
    }

    Bundle bundle() {
        return installed.bundle();
    }

    Installed installed() {
        return installed;
    }

    PlugInThreads threads() {
        return threads;
    }

    /** Waits until its threads have ended, which a bundle that ignores the interrupt can prevent. */
    void join() throws InterruptedException {
        for (TimedCall call : calls) {
            call.join();
        }
    }

    /** The requirements that no usable bundle meets. */
    Optional<Failure> unmetRequirements(Predicate<Bundle> usable) {
        return UnmetRequirements.explain(
                        bundle().adapt(BundleRevision.class),
                        namespace -> runtime.isolation().available(bundle(), namespace).stream()
                                .filter(it -> usable.test(it.getRevision().getBundle()))
                                .toList())
                .map(Failure::unresolved);
    }

    /** For a bundle that the framework cannot resolve, this runs no code, and returns the framework's reason. */
    Optional<Failure> start() throws InterruptedException {
        return call(threads, () -> {
            try {
                JdbcDrivers.register(bundle());
                bundle().start();
                return Optional.empty();
            } catch (BundleException e) {
                if (bundle().getState() != Bundle.INSTALLED) {
                    throw e;
                }
                return Optional.of(Failure.unresolved(RootCause.oneLine(String.valueOf(e.getMessage()))));
            }
        });
    }

    /** @param previous the services that it must still have if one of its components is waiting */
    Optional<Failure> check(List<Service> previous) throws InterruptedException {
        return call(threads, () -> {
            if (SettingsReaders.managedPids(installed).findAny().isPresent()) {
                runtime.configAdmin().awaitManagedServices();
            }
            checked = installed.references();
            return defect(previous);
        });
    }

    private Optional<Failure> defect(List<Service> previous) {
        List<String> defects = checked.stream()
                .flatMap(service -> ServiceProbe.defect(runtime.context(), service).stream())
                .toList();
        ComponentStates components = ComponentStates.of(runtime.context(), bundle());
        return Stream.concat(components.failed().stream(), defects.stream())
                .findFirst()
                .map(Failure::of)
                .or(() -> components.waiting().stream()
                        .findFirst()
                        .filter(_ -> !Installed.services(checked.stream()).containsAll(previous))
                        .map(Failure::unresolved));
    }

    /** The instances that were checked. */
    Map<Service, Object> services() {
        Map<Service, Object> services = new LinkedHashMap<>();
        checked.forEach(reference -> Installed.services(Stream.of(reference))
                .forEach(service -> services.put(service, runtime.context().getService(reference))));
        return services;
    }

    /** Shows the services to the core. Threads that the core starts when it binds them are not the plug-in's. */
    void open() throws InterruptedException {
        lateFailure = call(threads.getParent(), () -> {
            runtime.gate().open(installed, checked);
            return Optional.empty();
        });
    }

    /** That of {@link #open}. The files are stored by then, so it can only be reported. */
    Optional<Failure> lateFailure() {
        return lateFailure;
    }

    private Optional<Failure> call(ClassLoader loader, Callable<Optional<Failure>> work) throws InterruptedException {
        TimedCall call = new TimedCall("systole-activate-" + file().symbolicName(), loader, work);
        calls.add(call);
        return call.await(runtime.limit(), "its activation");
    }
}
