package org.systole.core.node.plugin;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.systole.boot.NodePlugins;
import org.systole.core.plugin.PluginFile;
import org.systole.core.plugin.PluginJar;
import org.systole.core.state.report.DiagnosticText;

/** Converts the launcher's list of plug-ins to the form in which the node publishes it. Used by one thread. */
final class LocalInventory {
    private static final int MAX_TEXT = 1000;

    /** By checksum, so that each jar is read once. */
    private final Map<String, BundlePackages> packages = new HashMap<>();

    private List<NodePlugins.Plugin> lastInput = List.of();
    private List<PluginFile> lastResult = List.of();

    /** Called every second, and the list rarely changes. */
    List<PluginFile> describe(List<NodePlugins.Plugin> plugins) {
        if (!plugins.equals(lastInput)) {
            lastResult = describeAll(plugins);
            lastInput = List.copyOf(plugins);
        }
        return lastResult;
    }

    private List<PluginFile> describeAll(List<NodePlugins.Plugin> plugins) {
        List<NodePlugins.Plugin> active = plugins.stream()
                .filter(plugin -> plugin.state() == NodePlugins.State.ACTIVE)
                .toList();
        packages.keySet()
                .retainAll(active.stream().map(NodePlugins.Plugin::sha256).toList());
        active.forEach(plugin -> packages.computeIfAbsent(plugin.sha256(), key -> BundlePackages.of(plugin.file())));
        return plugins.stream().map(plugin -> describe(plugin, active)).toList();
    }

    private PluginFile describe(NodePlugins.Plugin plugin, List<NodePlugins.Plugin> active) {
        BundlePackages own = packages.getOrDefault(plugin.sha256(), BundlePackages.NONE);
        return new PluginFile(
                text(plugin.symbolicName()),
                text(plugin.version()),
                plugin.sha256(),
                plugin.origin().name().toLowerCase(Locale.ROOT),
                plugin.state().name().toLowerCase(Locale.ROOT),
                text(plugin.file().toString()),
                plugin.services().stream()
                        .map(service -> text(service.type() + " " + service.name()))
                        .toList(),
                active.stream()
                        .filter(other -> packages.get(other.sha256()).needs(own))
                        .map(other -> text(other.symbolicName()))
                        .toList(),
                text(plugin.problem().orElse("")));
    }

    /** A file of {@code deploy/cluster} that was not installed. */
    static PluginFile rejected(Path file, String reason) {
        String name = text(file.getFileName().toString());
        return new PluginFile(
                name, "", "", PluginFile.INBOX, "refused", text(file.toString()), List.of(), List.of(), text(reason));
    }

    /** A change that the log asks for and that this node could not make; without a jar, it is a removal. */
    static PluginFile failed(String name, Optional<PluginJar> jar, String reason) {
        return new PluginFile(
                name,
                jar.map(PluginJar::version).orElse(""),
                jar.map(PluginJar::sha256).orElse(""),
                PluginFile.CLUSTER,
                PluginFile.FAILED,
                "",
                List.of(),
                List.of(),
                text(reason));
    }

    /** File names, manifests and exceptions may contain anything. */
    static String text(String raw) {
        return DiagnosticText.sanitize(raw, MAX_TEXT).replaceAll("[\\n\\t]+", " ");
    }
}
