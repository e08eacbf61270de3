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

    SettingsReaders(BundleContext context) {
        this.context = context;
    }

    /** Whether a component or a managed service of the plug-in reads one of these PIDs. */
    boolean reads(Installed plugIn, Collection<String> pids) {
        return !pids.isEmpty()
                && (isManaged(plugIn, pids)
                        || ForeignService.find(context, ComponentStates.RUNTIME).stream()
                                .flatMap(runtime -> components(runtime, Stream.of(plugIn.bundle())))
                                .flatMap(SettingsReaders::pids)
                                .anyMatch(read -> containsFactoryPid(pids, read)));
    }

    /** Whether Config Admin itself gives one of these settings to the plug-in, as soon as they change. */
    static boolean isManaged(Installed plugIn, Collection<String> pids) {
        return managedPids(plugIn).anyMatch(read -> containsFactoryPid(pids, read));
    }

    static Stream<String> managedPids(Installed plugIn) {
        return plugIn.references().stream()
                .filter(service -> Stream.of((String[]) service.getProperty(Constants.OBJECTCLASS))
                        .anyMatch(type -> type.startsWith(ConfigAdmin.MANAGED_SERVICE)))
                .flatMap(service -> switch (service.getProperty(Constants.SERVICE_PID)) {
                    case String[] many -> Stream.of(many);
                    case Collection<?> many -> many.stream().map(String::valueOf);
                    case null, default ->
                        Stream.ofNullable(service.getProperty(Constants.SERVICE_PID))
                                .map(String::valueOf);
                });
    }

    private static boolean containsFactoryPid(Collection<String> pids, String read) {
        return pids.stream().anyMatch(pid -> factoryPid(pid).equals(read));
    }

    /** One sentence for each of these PIDs that no plug-in reads. */
    List<String> unread(Collection<String> applied) {
        if (applied.isEmpty() || plugIns().anyMatch(SettingsReaders::usesConfigAdmin)) {
            return List.of();
        }
        Set<String> read = new HashSet<>(Set.of(SettingsFile.OWN_PID));
        ForeignService.find(context, ComponentStates.RUNTIME)
                .ifPresent(runtime -> components(runtime, plugIns())
                        .flatMap(SettingsReaders::pids)
                        .forEach(read::add));
        return applied.stream()
                .filter(pid -> !read.contains(factoryPid(pid)))
                .map(pid -> "no active plug-in reads the settings " + pid + SettingsFile.SUFFIX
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
                .map(other -> factoryPid(pid) + SettingsFile.SUFFIX + " and " + (pid.contains("~") ? pid : other)
                        + SettingsFile.SUFFIX + " cannot be combined; remove one of them");
    }

    /** Such a plug-in can read any PID without declaring it. */
    private static boolean usesConfigAdmin(Bundle bundle) {
        return String.valueOf(bundle.getHeaders("").get(Constants.IMPORT_PACKAGE))
                .contains("org.osgi.service.cm");
    }

    private Stream<Bundle> plugIns() {
        return Stream.of(context.getBundles()).filter(Installed::isPlugIn);
    }

    private static Stream<?> components(ForeignService runtime, Stream<Bundle> plugIns) {
        Bundle[] bundles = plugIns.toArray(Bundle[]::new);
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
