package org.systole.web.show;

import java.util.Map;
import org.systole.core.console.PluginView;
import org.systole.support.Json;

/** The data of the plug-ins screen. */
public final class PluginsJson {
    private PluginsJson() {}

    public static String of(PluginView view) {
        return Json.HTML_SAFE.write(Json.object(
                "available", view.available(),
                "nodes", view.nodes(),
                "problems", view.problems(),
                "plugins", view.plugins().stream().map(PluginsJson::plugin).toList(),
                "rollouts", view.rollouts().stream().map(PluginsJson::rollout).toList()));
    }

    private static Map<String, Object> plugin(PluginView.Plugin plugin) {
        return Json.object(
                "name", plugin.name(),
                "installed", plugin.installed().map(PluginView.Jar::version).orElse(""),
                "previous", plugin.previous().map(PluginView.Jar::version).orElse(""),
                "consistent", plugin.consistent(),
                "usedBy", plugin.dependents().all(),
                "services",
                        plugin.copies().stream()
                                .flatMap(copy -> copy.services().stream())
                                .distinct()
                                .toList(),
                "copies", plugin.copies().stream().map(PluginsJson::copy).toList());
    }

    private static Map<String, Object> copy(PluginView.Copy copy) {
        return Json.object(
                "node", copy.node(),
                "version", copy.version(),
                "sha256", copy.sha256(),
                "origin", copy.origin(),
                "state", copy.state(),
                "problem", copy.problem());
    }

    private static Map<String, Object> rollout(PluginView.Rollout rollout) {
        return Json.object(
                "inProgress", rollout.inProgress(), "succeeded", rollout.succeeded(), "message", rollout.message());
    }
}
