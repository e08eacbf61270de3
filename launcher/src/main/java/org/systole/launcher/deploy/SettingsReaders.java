package org.systole.launcher.deploy;

import static org.systole.launcher.deploy.ForeignService.field;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;

/** The components of plug-ins that read settings, as Declarative Services reports them. Runs no plug-in code. */
final class SettingsReaders {
    private final BundleContext context;

    /** A component's description and those of its instances. */
    record Reader(Object component, Collection<?> instances) {}

    SettingsReaders(BundleContext context) {
        this.context = context;
    }

    /** The enabled components that read this PID, which may be that of a factory configuration. */
    List<Reader> of(String pid) {
        return ForeignService.find(context, ComponentStates.RUNTIME).stream()
                .flatMap(runtime -> components(runtime)
                        .filter(component -> pids(component).anyMatch(factoryPid(pid)::equals))
                        .filter(component -> Boolean.TRUE.equals(runtime.call("isComponentEnabled", component)))
                        .map(component -> new Reader(
                                component, (Collection<?>) runtime.call("getComponentConfigurationDTOs", component))))
                .toList();
    }

    /** One sentence for each of these PIDs that no plug-in reads. */
    List<String> unread(Collection<String> applied) {
        if (applied.isEmpty() || plugIns().anyMatch(SettingsReaders::usesConfigAdmin)) {
            return List.of();
        }
        Set<String> read = new HashSet<>();
        ForeignService.find(context, ComponentStates.RUNTIME)
                .ifPresent(runtime ->
                        components(runtime).flatMap(SettingsReaders::pids).forEach(read::add));
        return applied.stream()
                .filter(pid -> !read.contains(factoryPid(pid)))
                .map(pid -> "no active plug-in reads the settings " + pid + ConfigurationFiles.SUFFIX
                        + "; name the file after the PID of a component, deploy its plug-in, or remove the file")
                .toList();
    }

    /**
     * Why the PID cannot be used beside the others. A running component keeps the kind of settings that it got first,
     * but one that starts prefers those with an instance name.
     */
    static Optional<String> conflict(String pid, Collection<String> others) {
        return others.stream()
                .filter(other -> factoryPid(other).equals(factoryPid(pid)) && other.contains("~") != pid.contains("~"))
                .findFirst()
                .map(other -> factoryPid(pid) + ConfigurationFiles.SUFFIX + " and " + (pid.contains("~") ? pid : other)
                        + ConfigurationFiles.SUFFIX + " cannot be combined; remove one of them");
    }

    /** Such a plug-in can read any PID without declaring it. */
    private static boolean usesConfigAdmin(Bundle bundle) {
        return String.valueOf(bundle.getHeaders("").get(Constants.IMPORT_PACKAGE))
                .contains("org.osgi.service.cm");
    }

    private Stream<Bundle> plugIns() {
        return Stream.of(context.getBundles()).filter(Installed::isPlugIn);
    }

    private Stream<?> components(ForeignService runtime) {
        Bundle[] bundles = plugIns().toArray(Bundle[]::new);
        return bundles.length == 0
                ? Stream.empty()
                : ((Collection<?>) runtime.call("getComponentDescriptionDTOs", (Object) bundles)).stream();
    }

    private static Stream<String> pids(Object component) {
        return "ignore".equals(field(component, "configurationPolicy"))
                ? Stream.empty()
                : Stream.of((String[]) field(component, "configurationPid"));
    }

    private static String factoryPid(String pid) {
        return pid.split("~", 2)[0];
    }
}
