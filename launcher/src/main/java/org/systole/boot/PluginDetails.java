package org.systole.boot;

import java.util.List;

/**
 * The inside of an active plug-in on this node. The settings include secrets, so mask them before they are shown.
 *
 * @param libraries the jars that the bundle embeds
 */
public record PluginDetails(
        long bundleId,
        List<Component> components,
        List<Import> imports,
        List<Service> services,
        List<Setting> settings,
        List<String> libraries) {
    /** Copies the lists. */
    public PluginDetails {
        components = List.copyOf(components);
        imports = List.copyOf(imports);
        services = List.copyOf(services);
        settings = List.copyOf(settings);
        libraries = List.copyOf(libraries);
    }

    /**
     * One instance of a component, or a component that has none.
     *
     * @param state {@code active}, {@code satisfied}, {@code unsatisfied}, {@code failed} or {@code disabled}
     * @param reason why it is unsatisfied or has failed; otherwise empty
     */
    public record Component(String name, String state, String reason) {}

    /**
     * An imported package.
     *
     * @param provider the bundle that exports it; empty for an optional import that is not wired
     */
    public record Import(String name, String version, String provider) {}

    /**
     * A registered service.
     *
     * @param types the agents, fencing drivers and notifiers that it provides
     */
    public record Service(List<String> interfaces, List<NodePlugins.Service> types) {}

    /**
     * A property of a component.
     *
     * @param isDefault whether the value is the one that the component declares
     */
    public record Setting(String component, String name, String value, boolean isDefault) {}
}
