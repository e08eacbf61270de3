package org.systole.metrics;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import org.systole.core.console.PluginView;

/** The plug-ins of all nodes. No label holds a state, so a node that goes offline keeps its series. */
final class PluginInventoryMetrics {
    private PluginInventoryMetrics() {}

    static List<MetricSnapshot> of(PluginView view) {
        Family active = new Family("systole_plugin_active", "Whether a plug-in is active on a node", "node", "plugin");
        Family failed = new Family(
                "systole_plugin_failed",
                "Whether a node last reported a file of a plug-in as unusable",
                "node",
                "plugin");
        Family builds = new Family(
                "systole_plugin_build_active",
                "Whether this build of a plug-in is the active one on a node",
                "node",
                "plugin",
                "version",
                "sha256",
                "origin");
        Family consistent = new Family(
                "systole_plugin_consistent", "Whether the online nodes agree on the version of a plug-in", "plugin");
        Family dependents =
                new Family("systole_plugin_dependents", "Resources, alerts and plug-ins that use a plug-in", "plugin");
        for (PluginView.Plugin plugin : view.plugins()) {
            consistent.with(plugin.consistent(), plugin.name());
            dependents.with(plugin.dependents().all().size(), plugin.name());
            for (String node : view.nodes()) {
                active.with(false, node, plugin.name());
                failed.with(false, node, plugin.name());
            }
            for (PluginView.Copy copy : plugin.copies()) {
                active.with(copy.isActive(), copy.node(), plugin.name());
                failed.with(!copy.problem().isEmpty(), copy.node(), plugin.name());
                builds.with(copy.isActive(), copy.node(), plugin.name(), copy.version(), copy.sha256(), copy.origin());
            }
        }
        return List.of(
                active.gauge(),
                failed.gauge(),
                builds.gauge(),
                consistent.gauge(),
                dependents.gauge(),
                new Family("systole_plugin_problems", "Differing versions, and missing agents, drivers or notifiers")
                        .with(view.problems().size())
                        .gauge(),
                new Family("systole_plugin_rollout_in_progress", "Whether a plug-in is being installed or removed")
                        .with(view.rolloutInProgress().isPresent())
                        .gauge());
    }
}
