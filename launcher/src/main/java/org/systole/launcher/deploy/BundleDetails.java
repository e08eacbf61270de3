package org.systole.launcher.deploy;

import static org.osgi.framework.namespace.PackageNamespace.PACKAGE_NAMESPACE;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.wiring.BundleRequirement;
import org.osgi.framework.wiring.BundleWire;
import org.osgi.framework.wiring.BundleWiring;
import org.systole.boot.PluginDetails;
import org.systole.boot.PluginDetails.Import;

/** Reads a plug-in's wiring and services from the framework. This runs none of the plug-in's code. */
final class BundleDetails {
    private static final Pattern PACKAGE = Pattern.compile("\\(osgi\\.wiring\\.package=([^)*]+)\\)");

    private BundleDetails() {}

    static PluginDetails of(BundleContext context, Installed plugIn) {
        Bundle bundle = plugIn.bundle();
        ComponentDetails components = ComponentDetails.of(context, bundle);
        List<PluginDetails.Service> services = plugIn.references().stream()
                .filter(service -> !isAddedByFramework(service))
                .sorted((a, b) -> b.compareTo(a))
                .map(service -> new PluginDetails.Service(
                        List.of((String[]) service.getProperty(Constants.OBJECTCLASS)),
                        Installed.services(Stream.of(service))))
                .toList();
        List<String> libraries = Stream.ofNullable(bundle.getHeaders("").get(Constants.BUNDLE_CLASSPATH))
                .flatMap(path -> Stream.of(path.split(",")))
                .map(String::strip)
                .filter(entry -> entry.endsWith(".jar"))
                .toList();
        return new PluginDetails(
                bundle.getBundleId(),
                components.components(),
                imports(bundle),
                services,
                components.settings(),
                libraries);
    }

    /** Declarative Services registers a {@code ManagedService} without a PID in the name of each bundle. */
    private static boolean isAddedByFramework(ServiceReference<?> service) {
        return service.getProperty(Constants.SERVICE_PID) == null
                && List.of((String[]) service.getProperty(Constants.OBJECTCLASS))
                        .equals(List.of("org.osgi.service.cm.ManagedService"));
    }

    private static List<Import> imports(Bundle bundle) {
        BundleWiring wiring = bundle.adapt(BundleWiring.class);
        if (wiring == null) {
            return List.of();
        }
        SortedMap<String, Import> imports = new TreeMap<>();
        for (BundleRequirement requirement : wiring.getRevision().getDeclaredRequirements(PACKAGE_NAMESPACE)) {
            Matcher name = PACKAGE.matcher(requirement.getDirectives().getOrDefault(Constants.FILTER_DIRECTIVE, ""));
            if (name.find()) {
                imports.put(name.group(1), new Import(name.group(1), "", ""));
            }
        }
        // A package that the bundle imports from itself has no wire.
        Stream.ofNullable(wiring.getCapabilities(PACKAGE_NAMESPACE))
                .flatMap(List::stream)
                .forEach(
                        export -> imports.remove((String) export.getAttributes().get(PACKAGE_NAMESPACE)));
        Stream.ofNullable(wiring.getRequiredWires(PACKAGE_NAMESPACE))
                .flatMap(List::stream)
                .map(BundleDetails::wired)
                .forEach(wired -> imports.put(wired.name(), wired));
        return List.copyOf(imports.values());
    }

    private static Import wired(BundleWire wire) {
        Bundle provider = wire.getProvider().getBundle();
        return new Import(
                (String) wire.getCapability().getAttributes().get(PACKAGE_NAMESPACE),
                String.valueOf(wire.getCapability().getAttributes().get(Constants.VERSION_ATTRIBUTE)),
                provider.getBundleId() == 0
                        ? "system bundle"
                        : provider.getSymbolicName() + " " + provider.getVersion());
    }
}
