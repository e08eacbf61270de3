package org.systole.core.node.plugin.view;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.core.plugin.PluginFile;
import org.systole.core.plugin.PluginJar;

/** Compares the files of one plug-in on the online nodes with each other, and with the cluster-wide version. */
final class VersionDifferences {
    private VersionDifferences() {}

    /** @param files of each online node that has published its plug-ins; empty for a node without this one */
    static List<String> of(String name, Optional<PluginJar> installed, SortedMap<NodeId, List<PluginFile>> files) {
        if (installed.isEmpty()
                && files.values().stream().flatMap(List::stream).anyMatch(PluginFile::isLocalSettings)) {
            return ofSettings(name, files);
        }
        return installed.isPresent() ? fromInstalled(name, installed.get(), files) : amongNodes(name, files);
    }

    /** Whether the nodes run only the copies that came with Systole, which differ during a rolling upgrade. */
    static boolean isOnlyShipped(SortedMap<NodeId, List<PluginFile>> files) {
        return files.values().stream()
                .flatMap(own -> active(own).stream())
                .allMatch(file -> file.origin().equals(PluginFile.SHIPPED));
    }

    /** Summarizes the shipped plug-ins that differ, however many they are. */
    static List<String> upgradeNote(int plugIns) {
        return plugIns == 0
                ? List.of()
                : List.of("the nodes run different versions of Systole, so " + plugIns
                        + (plugIns == 1 ? " shipped plug-in differs" : " shipped plug-ins differ")
                        + "; to see the versions: systole plugin list");
    }

    private static List<String> ofSettings(String name, SortedMap<NodeId, List<PluginFile>> files) {
        Map<String, List<String>> nodesByContent = new LinkedHashMap<>();
        files.forEach((node, own) -> nodesByContent
                .computeIfAbsent(active(own).map(PluginFile::sha256).orElse(""), key -> new ArrayList<>())
                .add(node.value()));
        return nodesByContent.size() < 2
                ? List.of()
                : List.of("the settings " + name + " differ between "
                        + nodesByContent.entrySet().stream()
                                .map(group -> String.join(", ", group.getValue())
                                        + (group.getKey().isEmpty() ? " (no file)" : ""))
                                .collect(Collectors.joining(" and "))
                        + "; install one file with systole plugin install, and delete the local ones");
    }

    private static List<String> fromInstalled(
            String name, PluginJar installed, SortedMap<NodeId, List<PluginFile>> files) {
        Map<String, List<String>> nodesByReason = new LinkedHashMap<>();
        files.forEach((node, own) -> {
            if (active(own).filter(f -> f.sha256().equals(installed.sha256())).isEmpty()) {
                nodesByReason
                        .computeIfAbsent(reason(own), key -> new ArrayList<>())
                        .add(node.value());
            }
        });
        return nodesByReason.entrySet().stream()
                .map(group -> "the cluster-wide plug-in " + name + " " + installed + " is not active on "
                        + String.join(", ", group.getValue()) + ": " + group.getKey())
                .toList();
    }

    private static String reason(List<PluginFile> files) {
        return active(files)
                .filter(file -> file.origin().equals("local"))
                .map(file -> (file.isLocalSettings() ? file.path() : "the local version " + build(file))
                        + " overrides it; delete that file from deploy/")
                .or(() -> files.stream()
                        .map(PluginFile::problem)
                        .filter(problem -> !problem.isEmpty())
                        .findFirst())
                .orElse("it has not been activated there yet");
    }

    private static List<String> amongNodes(String name, SortedMap<NodeId, List<PluginFile>> files) {
        // Two builds of one release, such as the packages for two distributions, have different checksums.
        boolean allShipped = isOnlyShipped(files);
        Map<String, List<String>> nodesByBuild = new LinkedHashMap<>();
        files.forEach((node, own) -> active(own)
                .ifPresent(file -> nodesByBuild
                        .computeIfAbsent(allShipped ? file.version() : build(file), key -> new ArrayList<>())
                        .add(node.value())));
        if (nodesByBuild.size() < 2) {
            return List.of();
        }
        return List.of("plug-in " + name + " differs between nodes: "
                + nodesByBuild.entrySet().stream()
                        .map(group -> group.getKey() + " on " + String.join(", ", group.getValue()))
                        .collect(Collectors.joining("; "))
                + "; deploy one version on all nodes");
    }

    private static Optional<PluginFile> active(List<PluginFile> files) {
        return files.stream().filter(PluginFile::isActive).findFirst();
    }

    private static String build(PluginFile file) {
        return file.version() + " ("
                + file.sha256().substring(0, Math.min(12, file.sha256().length())) + ")";
    }
}
