package org.systole.launcher.deploy;

import static org.systole.launcher.deploy.ForeignService.field;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.systole.boot.PluginDetails.Component;
import org.systole.boot.PluginDetails.Setting;

/** The components of one bundle and their effective settings, as Declarative Services reports them. */
record ComponentDetails(List<Component> components, List<Setting> settings) {
    /** Properties that the frameworks add, and those that declare a service of the plug-in API. */
    static final Pattern NOT_A_SETTING =
            Pattern.compile("component\\.(id|name)|service\\.(pid|factoryPid)|osgi\\.ds\\..*|org\\.systole\\..*");

    /** A state of {@code ComponentConfigurationDTO}. */
    private static final int ACTIVE = 8;

    static ComponentDetails of(BundleContext context, Bundle bundle) {
        ComponentDetails details = new ComponentDetails(new ArrayList<>(), new ArrayList<>());
        ForeignService.find(context, ComponentStates.RUNTIME).ifPresent(runtime -> {
            for (Object component :
                    (Collection<?>) runtime.call("getComponentDescriptionDTOs", (Object) new Bundle[] {bundle})) {
                details.read(runtime, component);
            }
        });
        return details;
    }

    private void read(ForeignService runtime, Object component) {
        String name = (String) field(component, "name");
        Map<?, ?> defaults = (Map<?, ?>) field(component, "properties");
        Collection<?> instances = (Collection<?>) runtime.call("getComponentConfigurationDTOs", component);
        if (instances.isEmpty()) {
            components.add(
                    Boolean.TRUE.equals(runtime.call("isComponentEnabled", component))
                            ? new Component(name, "unsatisfied", ComponentStates.missingSettings(component))
                            : new Component(name, "disabled", ""));
            addSettings(name, defaults, defaults);
        }
        for (Object instance : instances) {
            Map<?, ?> properties = (Map<?, ?>) field(instance, "properties");
            String pid = String.valueOf(properties.get("service.pid"));
            String instanceName = pid.contains("~") ? name + pid.substring(pid.indexOf('~')) : name;
            components.add(describe(instanceName, component, instance));
            addSettings(instanceName, properties, defaults);
        }
    }

    private static Component describe(String name, Object component, Object instance) {
        return switch ((Integer) field(instance, "state")) {
            case ACTIVE -> new Component(name, "active", "");
            case ComponentStates.UNSATISFIED_REFERENCE ->
                new Component(name, "unsatisfied", ComponentStates.missingServices(component, instance));
            case ComponentStates.FAILED_ACTIVATION ->
                new Component(name, "failed", ComponentStates.failure(component, instance));
            default -> new Component(name, "satisfied", "");
        };
    }

    private void addSettings(String component, Map<?, ?> properties, Map<?, ?> defaults) {
        new TreeMap<Object, Object>(properties).forEach((key, value) -> {
            String name = key.toString();
            if (!NOT_A_SETTING.matcher(name).matches()) {
                boolean isDefault =
                        defaults.containsKey(key) && text(defaults.get(key)).equals(text(value));
                settings.add(new Setting(component, name, text(value), isDefault));
            }
        });
    }

    private static String text(Object value) {
        return value != null && value.getClass().isArray()
                ? IntStream.range(0, Array.getLength(value))
                        .mapToObj(index -> String.valueOf(Array.get(value, index)))
                        .collect(Collectors.joining(","))
                : String.valueOf(value);
    }
}
