package org.systole.launcher.deploy;

import static org.systole.launcher.deploy.ForeignService.field;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;

/**
 * What Declarative Services reports about the components of one bundle, one clause each.
 *
 * @param failed components that cannot be instantiated
 * @param waiting components that lack a service or their settings
 */
record ComponentStates(List<String> failed, List<String> waiting) {
    static final String RUNTIME = "org.osgi.service.component.runtime.ServiceComponentRuntime";

    /** States of {@code ComponentConfigurationDTO}. */
    static final int UNSATISFIED_REFERENCE = 2;

    static final int SATISFIED = 4;

    static final int FAILED_ACTIVATION = 16;

    static ComponentStates of(BundleContext context, Bundle bundle) {
        ComponentStates states = new ComponentStates(new ArrayList<>(), new ArrayList<>());
        String header = bundle.getHeaders("").get("Service-Component");
        if (header != null && !header.isBlank()) {
            ForeignService.find(context, RUNTIME).ifPresent(runtime -> states.read(runtime, bundle, header));
        }
        return new ComponentStates(List.copyOf(states.failed), List.copyOf(states.waiting));
    }

    private void read(ForeignService runtime, Bundle bundle, String header) {
        Collection<?> components =
                (Collection<?>) runtime.call("getComponentDescriptionDTOs", (Object) new Bundle[] {bundle});
        if (components.isEmpty() && !header.contains("*")) {
            failed.add("its component descriptions (" + RootCause.oneLine(header) + ") are missing or invalid");
        }
        for (Object component : components) {
            if (!Boolean.TRUE.equals(runtime.call("isComponentEnabled", component))) {
                continue;
            }
            String subject = "component " + field(component, "name");
            Optional<String> unloadable = loadFailure(bundle, (String) field(component, "implementationClass"));
            if (unloadable.isPresent()) {
                failed.add(subject + " cannot be loaded: " + unloadable.get());
                continue;
            }
            Collection<?> instances = (Collection<?>) runtime.call("getComponentConfigurationDTOs", component);
            if (instances.isEmpty() && providesApi(component)) {
                waiting.add(subject + " " + missingSettings(component));
            }
            instances.forEach(instance -> readInstance(subject, component, instance));
        }
    }

    private void readInstance(String subject, Object component, Object instance) {
        int state = (Integer) field(instance, "state");
        if (state == FAILED_ACTIVATION) {
            failed.add(subject + " " + failure(component, instance));
        } else if (state == UNSATISFIED_REFERENCE) {
            waiting.add(subject + " " + missingServices(component, instance));
        }
    }

    static String failure(Object component, Object instance) {
        String trace = SettingValues.hide(
                String.valueOf(field(instance, "failure")), (Map<?, ?>) field(instance, "properties"), (Map<?, ?>)
                        field(component, "properties"));
        return "threw " + RootCause.ofStackTrace(trace);
    }

    static String missingSettings(Object component) {
        return "waits for its settings in deploy/" + ((String[]) field(component, "configurationPid"))[0]
                + SettingsFile.SUFFIX;
    }

    static String missingServices(Object component, Object instance) {
        Map<Object, String> filters = new HashMap<>();
        for (Object reference : (Object[]) field(instance, "unsatisfiedReferences")) {
            Object target = field(reference, "target");
            filters.put(field(reference, "name"), target == null ? "" : " " + target);
        }
        return "waits for the service "
                + Stream.of((Object[]) field(component, "references"))
                        .filter(reference -> filters.containsKey(field(reference, "name")))
                        .map(reference -> field(reference, "interfaceName") + filters.get(field(reference, "name")))
                        .collect(Collectors.joining(" and "));
    }

    /** A library often has components that are meant to stay inactive without settings; an agent does not. */
    static boolean providesApi(Object component) {
        return Stream.of((String[]) field(component, "serviceInterfaces"))
                .anyMatch(name -> name.startsWith(Installed.API_PACKAGES));
    }

    /** Declarative Services only logs this failure. */
    private static Optional<String> loadFailure(Bundle bundle, String implementation) {
        try {
            bundle.loadClass(implementation);
            return Optional.empty();
        } catch (ClassNotFoundException | LinkageError e) {
            return Optional.of(RootCause.of(e));
        }
    }
}
