package org.systole.core.node.plugin.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.view.Configuration;
import org.systole.core.console.PluginView;
import org.systole.core.plugin.ClusterPlugins;
import org.systole.core.plugin.PluginFile;
import org.systole.core.plugin.PluginJar;
import org.systole.core.plugin.Rollout;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;

/** Builds the {@link PluginView} of a state, and reuses it while its inputs stay the same. Not thread-safe. */
public final class PluginViews {
    private Optional<Configuration> configuration = Optional.empty();
    private ServiceUsers users;
    private List<Object> uses = List.of();
    private List<Object> inputs = List.of();
    private PluginView view = PluginView.NONE;

    /** Only the present nodes count as online, because the records of the others may be out of date. */
    public PluginView of(ClusterState state, Set<NodeId> present) {
        if (!configuration.equals(Optional.of(state.view()))) {
            configuration = Optional.of(state.view());
            users = new ServiceUsers(state);
            uses = users.uses();
        }
        List<NodeRecord> online = state.nodes().values().stream()
                .filter(node -> node.online() && present.contains(node.node()))
                .toList();
        // Compared instead of the nodes' attributes, which change with every failure.
        List<String> missing = users.missingOn(online);
        List<Object> current =
                new ArrayList<>(List.of(uses, state.plugins(), state.nodes().keySet(), missing));
        online.forEach(node -> current.add(List.of(node.node(), node.incarnation())));
        if (!current.equals(inputs)) {
            inputs = current;
            view = build(state, online, missing);
        }
        return view;
    }

    private PluginView build(ClusterState state, List<NodeRecord> online, List<String> missing) {
        ClusterPlugins plugins = state.plugins();
        List<NodeId> reporting = online.stream()
                .filter(node -> plugins.inventories().containsKey(node.node())
                        && node.isLiving(plugins.inventories().get(node.node()).incarnation()))
                .map(NodeRecord::node)
                .toList();
        List<String> problems = new ArrayList<>();
        List<String> shippedDifferences = new ArrayList<>();
        List<PluginView.Plugin> all = new ArrayList<>();
        filesByName(plugins).forEach((name, files) -> {
            SortedMap<NodeId, List<PluginFile>> live = new TreeMap<>();
            reporting.forEach(node -> live.put(node, files.getOrDefault(node, List.of())));
            live.entrySet()
                    .removeIf(own ->
                            own.getValue().isEmpty() && state.node(own.getKey()).witness());
            List<String> differences = VersionDifferences.of(name, plugins.current(name), live);
            if (plugins.current(name).isEmpty() && VersionDifferences.isOnlyShipped(live)) {
                shippedDifferences.addAll(differences);
            } else if (plugins.rollout()
                    .filter(rollout -> rollout.set().names().contains(name))
                    .isEmpty()) {
                problems.addAll(differences);
            }
            live.forEach((node, own) -> own.stream()
                    .filter(file -> file.origin().equals(PluginFile.INBOX))
                    .forEach(file -> problems.add(file.path() + " on " + node + " was not installed: " + file.problem()
                            + "; delete the file to clear this problem")));
            all.add(new PluginView.Plugin(
                    name,
                    plugins.current(name).map(PluginViews::jar),
                    Optional.ofNullable(plugins.installed().get(name))
                            .flatMap(ClusterPlugins.Installed::previous)
                            .map(PluginViews::jar),
                    plugins.changedWith(name),
                    differences.isEmpty(),
                    copies(files, reporting),
                    users.of(files.values().stream().flatMap(List::stream).toList())));
        });
        problems.addAll(missing);
        reporting.stream()
                .flatMap(node -> duplicateTypes(plugins.inventories().get(node).files()))
                .distinct()
                .forEach(problems::add);
        List<String> nodes = state.nodes().keySet().stream().map(NodeId::value).toList();
        return new PluginView(
                nodes, all, rollouts(plugins), problems, VersionDifferences.upgradeNote(shippedDifferences.size()));
    }

    /** Among the shipped plug-ins, native agents replace scripts on purpose. */
    private static Stream<String> duplicateTypes(List<PluginFile> files) {
        return files.stream()
                .filter(file -> !file.origin().equals(PluginFile.SHIPPED))
                .flatMap(file -> files.stream()
                        .filter(other -> !other.name().equals(file.name()))
                        .flatMap(other -> file.services().stream()
                                .filter(other.services()::contains)
                                .limit(1)
                                .map(service -> "plug-in " + file.name() + " provides the " + service
                                        + ", as " + other.name()
                                        + " does; only one is used, so rename the type unless that is intended")));
    }

    private static SortedMap<String, SortedMap<NodeId, List<PluginFile>>> filesByName(ClusterPlugins plugins) {
        SortedMap<String, SortedMap<NodeId, List<PluginFile>>> byName = new TreeMap<>();
        plugins.installed().keySet().forEach(name -> byName.put(name, new TreeMap<>()));
        plugins.inventories()
                .forEach((node, inventory) -> inventory
                        .files()
                        .forEach(file -> byName.computeIfAbsent(file.name(), key -> new TreeMap<>())
                                .computeIfAbsent(node, key -> new ArrayList<>())
                                .add(file)));
        return byName;
    }

    private static List<PluginView.Copy> copies(SortedMap<NodeId, List<PluginFile>> files, List<NodeId> reporting) {
        List<PluginView.Copy> copies = new ArrayList<>();
        files.forEach((node, own) -> own.forEach(file -> copies.add(new PluginView.Copy(
                node.value(),
                file.version(),
                file.isLocalSettings() ? "" : file.sha256(),
                file.origin(),
                reporting.contains(node) ? file.state() : "offline",
                file.path(),
                file.services(),
                file.problem()))));
        return copies;
    }

    private static PluginView.Jar jar(PluginJar jar) {
        return new PluginView.Jar(jar.version(), jar.sha256());
    }

    private static List<PluginView.Rollout> rollouts(ClusterPlugins plugins) {
        return Stream.concat(
                        plugins.results().stream()
                                .map(r -> new PluginView.Rollout(r.id(), r.name(), false, r.succeeded(), r.message())),
                        plugins.rollout().stream()
                                .map(r -> new PluginView.Rollout(
                                        r.id(), r.set().targets().firstKey(), true, false, progress(r))))
                .toList();
    }

    private static String progress(Rollout rollout) {
        return rollout.describe()
                + (rollout.isRollingBack() ? " is being rolled back on " : " is in progress on ")
                + rollout.turn().node();
    }
}
