package org.systole.launcher.deploy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.systole.boot.NodePlugins.Service;

/** A plug-in file and the bundle that was installed from it. */
record Installed(PlugInFile file, Bundle bundle) {
    static final String API_PACKAGES = "org.systole.api.";

    private static final String LOCATION = "plug-in:";
    private static final AtomicLong NUMBER = new AtomicLong();

    /** Service types by the property that lists their names. */
    private static final Map<String, String> TYPES = Map.of(
            "org.systole.agent.type", "agent",
            "org.systole.fencing.type", "fencing",
            "org.systole.notify.type", "notifier");

    /** Installs the file under a new location, so that it can run beside an earlier version. */
    static Installed install(BundleContext context, PlugInFile file) throws BundleException, IOException {
        try (InputStream stream = Files.newInputStream(file.path())) {
            String location = LOCATION + NUMBER.incrementAndGet() + ":" + file.path();
            return new Installed(file, context.installBundle(location, stream));
        }
    }

    static boolean isPlugIn(Bundle bundle) {
        return bundle.getLocation().startsWith(LOCATION);
    }

    /** The interfaces of the plug-in API that a service is registered under. */
    static List<String> apiInterfaces(ServiceReference<?> service) {
        return Stream.of((String[]) service.getProperty(Constants.OBJECTCLASS))
                .filter(name -> name.startsWith(API_PACKAGES))
                .toList();
    }

    /** All services that the bundle has registered. */
    List<ServiceReference<?>> references() {
        try {
            ServiceReference<?>[] references = bundle.getRegisteredServices();
            return references == null ? List.of() : List.of(references);
        } catch (IllegalStateException uninstalled) {
            return List.of();
        }
    }

    /** The agents, fencing drivers and notifiers among some services, sorted. */
    static List<Service> services(Stream<ServiceReference<?>> references) {
        return references
                .flatMap(reference -> TYPES.entrySet().stream()
                        .flatMap(type -> names(reference.getProperty(type.getKey()))
                                .map(name -> new Service(type.getValue(), name))))
                .distinct()
                .sorted(Comparator.comparing(Service::type).thenComparing(Service::name))
                .toList();
    }

    private static Stream<String> names(Object property) {
        if (property instanceof String[] many) {
            return Stream.of(many);
        }
        return property instanceof String one ? Stream.of(one) : Stream.empty();
    }
}
