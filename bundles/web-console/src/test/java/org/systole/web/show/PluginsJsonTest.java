package org.systole.web.show;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.core.console.PluginView;

class PluginsJsonTest {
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

    @Test
    void hasWhatTheScreenShowsAndNoMarkup() {
        assertThat(PluginsJson.of(view("active")))
                .contains("\"state\":\"active\"", "\"usedBy\":[\"alert night\"]", "\"inProgress\":true", "it differs")
                .doesNotContain("<b>");
    }
}
