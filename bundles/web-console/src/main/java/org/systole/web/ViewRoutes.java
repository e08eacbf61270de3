package org.systole.web;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.core.console.ClusterView.NodeView;
import org.systole.core.console.Insight;
import org.systole.management.event.Event;
import org.systole.management.event.EventLog;
import org.systole.support.Json;
import org.systole.web.show.Configurations;
import org.systole.web.show.OutagesJson;
import org.systole.web.show.PluginsJson;
import org.systole.web.show.Stories;

/** The routes that show what this node knows. They change nothing. */
record ViewRoutes(Insight insight, EventLog events, Path logFile) {
    private static final int SHOWN_EVENTS = 100;

    /** Empty if the path is not one of these routes. */
    Optional<String> answer(String path, Map<String, String> form) throws IOException {
        return Optional.ofNullable(
                switch (path) {
                    case "/api/resource" -> Stories.of(insight.story(form.getOrDefault("id", "")));
                    case "/api/node" -> node(form.getOrDefault("name", ""));
                    case "/api/events" -> events(form.getOrDefault("find", ""));
                    case "/api/outages" -> OutagesJson.timeline(insight.outages(), form.getOrDefault("hours", ""));
                    case "/api/failover" -> OutagesJson.lastFailover(insight.outages());
                    case "/api/fencing" ->
                        Configurations.of(
                                insight.fencing(), insight.overview().view().fencing());
                    case "/api/plugins" -> PluginsJson.of(insight.plugins());
                    case "/api/log" -> Json.HTML_SAFE.write(LogTail.of(logFile));
                    case "/api/configuration" -> Configurations.of(insight.configuration());
                    case "/api/changes" -> Configurations.of(insight.changes());
                    case "/api/review" ->
                        Configurations.of(insight.review(version(form), form.getOrDefault("text", "")));
                    case "/api/rebase" ->
                        Configurations.of(insight.rebase(version(form), form.getOrDefault("text", "")));
                    default -> null;
                });
    }

    private String node(String name) {
        NodeView node = insight.overview().view().nodes().stream()
                .filter(known -> known.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("There is no node '" + name + "'."));
        return Json.HTML_SAFE.write(Json.object("resources", node.resources(), "attributes", node.attributes()));
    }

    private String events(String words) {
        List<Event> found = Stories.matching(events.since(0), words);
        return Stories.of(found.subList(Math.max(0, found.size() - SHOWN_EVENTS), found.size()));
    }

    private static String version(Map<String, String> form) {
        String version = form.getOrDefault("version", "");
        if (!version.matches("\\d{1,18}\\.\\d{1,18}")) {
            throw new IllegalArgumentException("'" + version + "' is not a valid configuration version, such as 0.12.");
        }
        return version;
    }
}
