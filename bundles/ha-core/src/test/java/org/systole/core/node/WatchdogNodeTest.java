package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.model.NodeId;
import org.systole.api.notify.Notifier;
import org.systole.core.executor.OperationLedger;
import org.systole.core.model.Problem;
import org.systole.core.registry.Offers;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.settings.NodeSettings.Transport;
import org.systole.core.settings.WatchdogSettings;
import org.systole.core.state.Capabilities;

/** Whether others may count on the watchdog of a node: that stands in the log. A file or folder stands in for it. */
class WatchdogNodeTest {
    private static final NodeId SELF = new NodeId("n1");
    private static final Duration LONG = Duration.ofSeconds(60);

    @TempDir
    Path base;

    private RunningNode node;

    private void begin(Path device) {
        NodeSettings settings = new NodeSettings(
                        SELF,
                        List.of(SELF),
                        base,
                        Duration.ofMillis(200),
                        Duration.ofSeconds(20),
                        Duration.ofSeconds(1),
                        new Transport.Unicast("", List.of("127.0.0.1"), 1),
                        new KeyRing(1, new TreeMap<>(Map.of(1, "secret".getBytes(StandardCharsets.UTF_8)))))
                .with(new WatchdogSettings(device, Duration.ofSeconds(10), false));
        node = new RunningNode(
                settings,
                new LoneLink(SELF),
                new PlugIns(
                        new Offers<>("agent", ResourceAgent.TYPE),
                        new Offers<>("driver", FencingDriver.TYPE),
                        new Offers<>("notifier", Notifier.TYPE),
                        OperationLedger.none()),
                false,
                List::of);
        node.start();
    }

    @BeforeEach
    void createStateDirectory() throws IOException {
        Files.createDirectory(base.resolve("var"));
    }

    @AfterEach
    void end() {
        node.close();
    }

    private boolean isCountedOn() {
        return node.snapshot().agents().getOrDefault(SELF, new TreeSet<>()).stream()
                .anyMatch(word -> word.startsWith(Capabilities.WATCHDOG));
    }

    @Test
    void aWatchdogThatIsFedIsCountedOn() throws IOException {
        Path device = Files.createFile(base.resolve("watchdog"));
        begin(device);
        await().atMost(LONG).until(this::isCountedOn);
        assertThat(device).content().startsWith("F");
        assertThat(Problem.causes(node.snapshot().problems())).isEmpty();
    }

    @Test
    void oneThatCannotBeOpenedIsNotAndThatIsAProblem() {
        begin(base);
        // Until the node has joined, that is a problem too.
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(Problem.causes(node.snapshot().problems()))
                        .singleElement()
                        .asString()
                        .contains("watchdog " + base, "cannot be opened", "it is not used for fencing"));
        await().atMost(LONG).until(() -> node.snapshot().agents().containsKey(SELF));
        assertThat(isCountedOn()).isFalse();
    }
}
