package org.systole.launcher.deploy;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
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

    /** By service type, the property that lists the names. */
    private static final SortedMap<String, String> TYPES = new TreeMap<>(Map.of(
            "agent", "org.systole.agent.type",
            "fencing", "org.systole.fencing.type",
            "notifier", "org.systole.notify.type"));

    /** Installs the file under a new location, so that it can run beside an earlier version. */
    static Installed install(BundleContext context, PlugInFile file) throws BundleException, IOException {
        try (InputStream stream = PlainJarWrapper.open(context, file)) {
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
        List<ServiceReference<?>> all = references.toList();
        List<Service> services = new ArrayList<>();
        TYPES.forEach((type, property) -> {
            SortedSet<String> names = new TreeSet<>();
            all.forEach(reference -> names.addAll(names(reference.getProperty(property))));
            names.forEach(name -> services.add(new Service(type, name)));
        });
        return List.copyOf(services);
    }

    private static List<String> names(Object property) {
        if (property instanceof String[] many) {
            return Arrays.asList(many);
        }
        return property instanceof String one ? List.of(one) : List.of();
    }
}
