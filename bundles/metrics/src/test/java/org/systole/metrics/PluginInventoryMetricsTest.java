package org.systole.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.core.console.PluginView;

class PluginInventoryMetricsTest {
    private static PluginView view(String state) {
        PluginView.Copy copy = new PluginView.Copy(
                "node1", "1.0.0", "abc", "cluster", state, "/demo.jar", List.of("notifier <b>"), "");
        PluginView.Plugin plugin = new PluginView.Plugin(
                "demo",
                Optional.empty(),
                Optional.empty(),
                true,
                List.of(copy),
                new PluginView.Dependents(List.of(), List.of("night"), List.of()));
        return new PluginView(
                List.of("node1", "node2"),
                List.of(plugin),
                List.of(new PluginView.Rollout("id", "demo", true, false, "on node2")),
                List.of("it differs"));
    }

    private static List<String> scrape(String state) {
        byte[] text = new Sheet(() -> PluginInventoryMetrics.of(view(state))).plain(Sheet.Format.PROMETHEUS, List.of());
        return new String(text, StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    @Test
    void everyNodeHasASeriesForEveryPlugIn() {
        assertThat(scrape("active"))
                .contains(
                        "systole_plugin_active{node=\"node1\",plugin=\"demo\"} 1.0",
                        "systole_plugin_active{node=\"node2\",plugin=\"demo\"} 0.0",
                        "systole_plugin_problems 1.0",
                        "systole_plugin_rollout_in_progress 1.0");
    }

    @Test
    void aNodeThatGoesOfflineChangesOnlyValues() {
        assertThat(scrape("offline"))
                .contains("systole_plugin_active{node=\"node1\",plugin=\"demo\"} 0.0")
                .map(line -> line.split(" ", -1)[0])
                .isEqualTo(scrape("active").stream()
                        .map(line -> line.split(" ", -1)[0])
                        .toList());
    }
}
