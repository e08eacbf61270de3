package org.systole.launcher.deploy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Dictionary;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;

/**
 * Lets {@code ServiceLoader} find the providers in other deployed bundles, through Apache Aries SPI Fly. That is
 * started for the first bundle that needs it.
 */
public final class ServiceLoaderMediator {
    /** Framework properties. Few jars have the headers that SPI Fly looks for; it sees only the bundles chosen here. */
    public static final Map<String, String> PROPERTIES =
            Map.of("org.apache.aries.spifly.auto.consumers", "*", "org.apache.aries.spifly.auto.providers", "*");

    static final String SYMBOLIC_NAME = "org.apache.aries.spifly.dynamic.bundle";

    private static final String SERVICES = "META-INF/services/";

    /** Keeps the logger, and so its level, from being collected. */
    private static Logger mediatorLog;

    private ServiceLoaderMediator() {}

    /** Call this before the bundle is resolved. */
    static void prepare(PlugInRuntime runtime, Installed plugIn) throws BundleException, IOException {
        if (!takesPart(plugIn.bundle())) {
            return;
        }
        runtime.isolation().addMediated(plugIn.bundle());
        if (!isActive(runtime)
                && (asks(plugIn.bundle()) || callsServiceLoader(plugIn.file().path()))) {
            start(runtime);
        }
    }

    static boolean takesPart(Bundle bundle) {
        return asks(bundle) || !isSelfContained(bundle);
    }

    private static boolean asks(Bundle bundle) {
        return String.valueOf(bundle.getHeaders("").get(Constants.REQUIRE_CAPABILITY))
                .contains("osgi.serviceloader");
    }

    /** The types of which other bundles get the bundle's providers. */
    static List<String> providedTypes(Bundle bundle) {
        return takesPart(bundle) ? serviceFiles(bundle) : List.of();
    }

    private static List<String> serviceFiles(Bundle bundle) {
        try {
            return Stream.ofNullable(bundle.getEntryPaths(SERVICES))
                    .flatMap(paths -> Collections.list(paths).stream())
                    .map(path -> path.substring(SERVICES.length()))
                    .toList();
        } catch (IllegalStateException uninstalled) {
            return List.of();
        }
    }

    /** Such a bundle has private copies of interfaces, which the providers of other bundles do not implement. */
    private static boolean isSelfContained(Bundle bundle) {
        Dictionary<String, String> headers = bundle.getHeaders("");
        return String.valueOf(headers.get(Constants.BUNDLE_CLASSPATH)).contains(".jar")
                || (headers.get(Constants.EXPORT_PACKAGE) == null
                        && !serviceFiles(bundle).isEmpty());
    }

    private static boolean callsServiceLoader(Path file) throws IOException {
        try (JarFile jar = new JarFile(file.toFile(), false)) {
            return JarContents.mentions(jar, "java/util/ServiceLoader");
        }
    }

    private static boolean isActive(PlugInRuntime runtime) {
        return Stream.of(runtime.context().getBundles())
                .anyMatch(bundle -> SYMBOLIC_NAME.equals(bundle.getSymbolicName())
                        && runtime.isolation().isOfDistribution(bundle)
                        && bundle.getState() == Bundle.ACTIVE);
    }

    /** Repeating this does no harm: the framework installs a location once. */
    private static synchronized void start(PlugInRuntime runtime) throws BundleException, IOException {
        mediatorLog = Logger.getLogger("org.apache.aries.spifly");
        mediatorLog.setLevel(Level.WARNING); // it reports each provider on standard error
        List<Bundle> bundles = new ArrayList<>();
        for (Path jar : OnDemandLibraries.jars(runtime.context(), "spifly")) {
            Bundle bundle = runtime.context().installBundle(jar.toUri().toString());
            runtime.isolation().addMediator(bundle);
            bundles.add(bundle);
        }
        for (Bundle bundle : bundles) {
            bundle.start();
        }
    }

    /** Whether the service stands for an entry of {@code META-INF/services}, and is none of the plug-in API. */
    static boolean hasRegistered(ServiceReference<?> service) {
        return service.getProperty("serviceloader.mediator") != null
                && Installed.apiInterfaces(service).isEmpty();
    }
}
