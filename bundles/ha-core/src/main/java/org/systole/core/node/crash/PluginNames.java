package org.systole.core.node.crash;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.systole.api.agent.AgentTemplate;
import org.systole.boot.NodePlugins;
import org.systole.boot.NodePlugins.Plugin;

/** Finds the plug-in of this node that provides a type. */
record PluginNames(Supplier<List<Plugin>> plugins) {
    private static final int CHECKSUM_LENGTH = 12;

    /** Both fields are empty while the launcher does not list the plug-in as active. */
    record Identity(String name, String checksum) {}

    Identity of(String kind, String type) {
        String serviceType = kind.equals(SuspensionRules.DRIVER) ? "fencing" : kind;
        List<Plugin> all = plugins.get();
        return find(all, false, serviceType, type)
                .or(() -> find(all, true, serviceType, type))
                .map(plugin -> new Identity(
                        plugin.symbolicName(),
                        plugin.sha256()
                                .substring(
                                        0,
                                        Math.min(
                                                CHECKSUM_LENGTH, plugin.sha256().length()))))
                .orElse(new Identity("", ""));
    }

    private static Optional<Plugin> find(List<Plugin> all, boolean shipped, String serviceType, String type) {
        return all.stream()
                .filter(plugin -> shipped == (plugin.origin() == NodePlugins.Origin.SHIPPED))
                .filter(plugin -> plugin.services().stream()
                        .anyMatch(service -> service.type().equals(serviceType)
                                && AgentTemplate.covers(Set.of(service.name()), type)))
                .findFirst();
    }
}
