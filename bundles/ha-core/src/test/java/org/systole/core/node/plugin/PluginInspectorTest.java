package org.systole.core.node.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.boot.PluginDetails;
import org.systole.cib.Element;
import org.systole.core.registry.PluginCallStatistics;

/** Also covers {@link PluginDescription}. */
class PluginInspectorTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final PluginCallStatistics NO_CALLS = new PluginCallStatistics(List.of());

    private static PluginDetails details(String name, String value) {
        return new PluginDetails(
                7,
                List.of(new PluginDetails.Component("a.B", "failed", "threw Exception: cannot use " + value)),
                List.of(new PluginDetails.Import("java.io", "0", "system bundle")),
                List.of(),
                List.of(new PluginDetails.Setting("a.B", name, value, false)),
                List.of());
    }

    private static PluginInspector asking(JarTransfer.Peers peers) {
        return new PluginInspector(N1, name -> Optional.empty(), NO_CALLS, peers);
    }

    @ParameterizedTest
    @CsvSource({
        "db.password,hunter2,***",
        "chat.key,hunter2,***",
        ".private,hunter2,***",
        "url,https://ana:hun@ter2@example.org/x,https://***@example.org/x",
        "url,https://example.org/x?room=a&key=hunter2,https://example.org/x?room=a&key=***",
        "url,jdbc:h2:/db;PASSWORD=hunter2,jdbc:h2:/db;PASSWORD=***",
        "password_file,/etc/pw,/etc/pw",
        "room,<a & $1>,<a & $1>"
    })
    void anotherNodeSendsItsSettingsWithoutSecrets(String name, String value, String shown) throws Exception {
        try (PluginInspector remote =
                        new PluginInspector(N2, any -> Optional.of(details(name, value)), NO_CALLS, null);
                PluginInspector local = asking((node, request, timeout) -> remote.answer(request))) {
            Element inside = local.describe(N2, "demo");

            assertThat(inside.childOrEmpty("setting").attribute("value")).contains(shown);
            assertThat(inside.childOrEmpty("component").attribute("reason", "")).endsWith("cannot use " + shown);
            assertThat(inside.children("import")).isEmpty();
            assertThat(local.describe(N1, "demo").attribute("active")).contains("false");
        }
    }

    @Test
    void theMeanLeavesOutTheCallsThatHaveNotReturned() {
        PluginCallStatistics.Calls calls = new PluginCallStatistics.Calls(
                7,
                "notifier",
                "chat",
                "deliver",
                5,
                2,
                1,
                1,
                Duration.ofMillis(100),
                Duration.ofMillis(70),
                Optional.of(new PluginCallStatistics.LastError(Instant.ofEpochMilli(1500), "threw AssertionError")));

        assertThat(PluginDescription.of(details("a", "b"), List.of(calls))
                        .childOrEmpty("call")
                        .attributes())
                .containsEntry("count", "5")
                .containsEntry("failures", "2")
                .containsEntry("mean_ms", "25")
                .containsEntry("max_ms", "70")
                .containsEntry("last_error", "1970-01-01T00:00:01Z threw AssertionError");
    }
}
