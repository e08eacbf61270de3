package org.systole.core.console;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The plug-ins of all nodes, as commands, MBeans, metrics and the console show them.
 *
 * @param nodes all nodes of the cluster, sorted
 * @param plugins sorted by name
 * @param rollouts the latest ones, oldest first; only the last can be in progress
 * @param problems differences between nodes, and configured agents, drivers or notifiers that a node lacks
 * @param notes differences that are expected during a rolling upgrade
 */
public record PluginView(
        List<String> nodes, List<Plugin> plugins, List<Rollout> rollouts, List<String> problems, List<String> notes) {
    /** Where no node runs, or the caller may read only a part of the configuration. */
    public static final PluginView NONE = new PluginView(List.of(), List.of(), List.of(), List.of());

    public PluginView {
        nodes = List.copyOf(nodes);
        plugins = List.copyOf(plugins);
        rollouts = List.copyOf(rollouts);
        problems = List.copyOf(problems);
        notes = List.copyOf(notes);
    }

    public PluginView(List<String> nodes, List<Plugin> plugins, List<Rollout> rollouts, List<String> problems) {
        this(nodes, plugins, rollouts, problems, List.of());
    }

    /** False for {@link #NONE}, and until the node knows its cluster. */
    public boolean available() {
        return !nodes.isEmpty();
    }

    public Optional<Plugin> plugin(String name) {
        return plugins.stream().filter(plugin -> plugin.name().equals(name)).findFirst();
    }

    public Optional<Rollout> rolloutInProgress() {
        return rollouts.stream().filter(Rollout::inProgress).findFirst();
    }

    /** One build of a plug-in. */
    public record Jar(String version, String sha256) {}

    /**
     * All files of one symbolic name.
     *
     * @param installed the cluster-wide version
     * @param previous the version that a rollback returns to
     * @param changedWith the other plug-ins of the set in which it changed last; a rollback includes them
     * @param consistent whether the online nodes agree with each other and with the cluster-wide version
     */
    public record Plugin(
            String name,
            Optional<Jar> installed,
            Optional<Jar> previous,
            List<String> changedWith,
            boolean consistent,
            List<Copy> copies,
            Dependents dependents) {
        public Plugin {
            changedWith = List.copyOf(changedWith);
            copies = List.copyOf(copies);
        }

        /** A plug-in that was changed alone. */
        public Plugin(
                String name,
                Optional<Jar> installed,
                Optional<Jar> previous,
                boolean consistent,
                List<Copy> copies,
                Dependents dependents) {
            this(name, installed, previous, List.of(), consistent, copies, dependents);
        }
    }

    /**
     * A plug-in file on one node.
     *
     * @param origin {@code local}, {@code cluster}, {@code shipped} or {@code inbox}
     * @param state {@code offline} if this is only the last report of a node that is not online
     * @param services each a type and a name, such as {@code notifier webhook}
     * @param problem why it is not in use; empty if nothing is wrong
     */
    public record Copy(
            String node,
            String version,
            String sha256,
            String origin,
            String state,
            String path,
            List<String> services,
            String problem) {
        public Copy {
            services = List.copyOf(services);
        }

        public boolean isActive() {
            return state.equals("active");
        }
    }

    /** The resources and alerts that use a plug-in's services, and the plug-ins that import its packages. */
    public record Dependents(List<String> resources, List<String> alerts, List<String> plugins) {
        public Dependents {
            resources = List.copyOf(resources);
            alerts = List.copyOf(alerts);
            plugins = List.copyOf(plugins);
        }

        /** All of them, such as "resource web" and "alert pager". */
        public List<String> all() {
            return Stream.of(
                            resources.stream().map(id -> "resource " + id),
                            alerts.stream().map(id -> "alert " + id),
                            plugins.stream().map(name -> "plug-in " + name))
                    .flatMap(each -> each)
                    .toList();
        }
    }

    /** An installation or removal on all nodes; the message says how far it is, or how it ended. */
    public record Rollout(String id, String plugin, boolean inProgress, boolean succeeded, String message) {}
}
