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
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.api.notify.Notifier;
import org.systole.core.executor.OperationLedger;
import org.systole.core.registry.Offers;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.settings.NodeSettings.Transport;

/** A node that is given many resources at once, where others would soon take one that is silent for dead. */
@Timeout(400)
@Tag("extended")
class ManyResourcesTest {
    private static final NodeId SELF = new NodeId("n1");
    private static final int RESOURCES = 1000;

    @TempDir
    Path base;

    private RunningNode node;

    /** Services that cost nothing. */
    private static final class Switches implements ResourceAgent {
        private final Set<ResourceId> on = ConcurrentHashMap.newKeySet();

        @Override
        public Metadata metadata() {
            return new Metadata("a switch", List.of(), Map.of());
        }

        @Override
        public Result run(Request request) {
            switch (request.operation()) {
                case START -> on.add(request.resource());
                case STOP -> on.remove(request.resource());
                default -> {
                    return on.contains(request.resource()) ? Result.ok() : Result.notRunning("");
                }
            }
            return Result.ok();
        }
    }

    @AfterEach
    void end() {
        node.close();
    }

    @Test
    void allOfThemStart() throws IOException {
        String resources = IntStream.range(0, RESOURCES)
                .mapToObj(i -> "<primitive id='r" + i + "' class='ocf' provider='test' type='Switch'><operations>"
                        + "<op id='r" + i
                        + "-m' name='monitor' interval='10s' timeout='20s'/></operations></primitive>")
                .collect(Collectors.joining("\n"));
        Files.writeString(
                base.resolve("cib.xml"),
                "<cib admin_epoch='0' epoch='1' num_updates='0' validate-with='pacemaker-3.9'><configuration>"
                        + "<crm_config><cluster_property_set id='o'>"
                        + "<nvpair id='o1' name='stonith-enabled' value='false'/></cluster_property_set></crm_config>"
                        + "<nodes/><resources>" + resources
                        + "</resources><constraints/></configuration><status/></cib>");
        Switches switches = new Switches();
        Offers<ResourceAgent> agents = new Offers<>("agent", ResourceAgent.TYPE);
        agents.add(switches, Map.of(ResourceAgent.TYPE, "ocf:test:Switch"));
        NodeSettings settings = new NodeSettings(
                SELF,
                List.of(SELF),
                base,
                Duration.ofMillis(200),
                Duration.ofMillis(500),
                Duration.ofSeconds(1),
                new Transport.Unicast("", List.of("127.0.0.1"), 1),
                new KeyRing(1, new TreeMap<>(Map.of(1, "secret".getBytes(StandardCharsets.UTF_8)))));
        node = new RunningNode(
                settings,
                new LoneLink(SELF),
                new PlugIns(
                        agents,
                        new Offers<>("driver", FencingDriver.TYPE),
                        new Offers<>("notifier", Notifier.TYPE),
                        OperationLedger.none()),
                false,
                List::of);
        node.start();
        await().atMost(Duration.ofSeconds(300))
                .until(() -> switches.on.size() == RESOURCES
                        || node.left().toCompletableFuture().isDone());
        assertThat(node.left().toCompletableFuture()).isNotDone();
        assertThat(switches.on).hasSize(RESOURCES);
    }
}
