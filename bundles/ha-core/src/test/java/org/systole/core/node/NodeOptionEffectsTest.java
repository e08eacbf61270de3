package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.model.NodeId;
import org.systole.api.notify.Notifier;
import org.systole.core.executor.OperationLedger;
import org.systole.core.model.Problem;
import org.systole.core.registry.Offers;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;

/** Settings that a node acts on itself, shown on a running node. */
class NodeOptionEffectsTest {
    private static final NodeId SELF = new NodeId("n1");
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path base;

    private final RecordingAgent agent = new RecordingAgent();
    private RunningNode node;

    /** Remembers the parameter {@code colour} of what runs, and how many starts ran at once. */
    private static final class RecordingAgent implements ResourceAgent {
        private final Map<String, String> running = new ConcurrentHashMap<>();
        private final AtomicInteger starting = new AtomicInteger();
        private final AtomicInteger mostAtOnce = new AtomicInteger();
        private final AtomicInteger starts = new AtomicInteger();

        /** Starts wait until this many have begun, so that they overlap. */
        private volatile CountDownLatch overlap = new CountDownLatch(0);

        @Override
        public Metadata metadata() {
            return new Metadata("records its calls", List.of(), Map.of());
        }

        @Override
        public Result run(Request request) throws InterruptedException {
            String id = request.resource().value();
            switch (request.operation()) {
                case START -> {
                    mostAtOnce.accumulateAndGet(starting.incrementAndGet(), Math::max);
                    overlap.countDown();
                    boolean overlapped = overlap.await(15, TimeUnit.SECONDS);
                    starting.decrementAndGet();
                    starts.incrementAndGet();
                    running.put(id, overlapped ? request.parameter("colour") : "started alone");
                }
                case STOP -> running.remove(id);
                case MONITOR -> {
                    return running.containsKey(id) ? Result.ok() : Result.notRunning("");
                }
                default -> {
                    // validation always succeeds
                }
            }
            return Result.ok();
        }
    }

    private static String option(String name, Object value) {
        return "<nvpair id='o-%s' name='%s' value='%s'/>".formatted(name, name, value);
    }

    private static String resources(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> "<primitive id='r" + i + "' class='ocf' provider='test' type='Recording'/>")
                .collect(Collectors.joining());
    }

    private void start(String options, String resources) throws IOException {
        Files.writeString(
                base.resolve("cib.xml"),
                "<cib admin_epoch='0' epoch='1' num_updates='0' validate-with='pacemaker-3.9'><configuration>"
                        + "<crm_config><cluster_property_set id='o'>" + option("stonith-enabled", false) + options
                        + "</cluster_property_set></crm_config><nodes/><resources>" + resources
                        + "</resources><constraints/></configuration><status/></cib>");
        Offers<ResourceAgent> agents = new Offers<>("agent", ResourceAgent.TYPE);
        agents.add(agent, Map.of(ResourceAgent.TYPE, "ocf:test:Recording"));
        NodeSettings settings = new NodeSettings(
                SELF,
                List.of(SELF),
                base,
                Duration.ofMillis(200),
                Duration.ofSeconds(20),
                Duration.ofSeconds(1),
                new NodeSettings.Transport.Unicast("", List.of("127.0.0.1"), 1),
                new KeyRing(1, new TreeMap<>(Map.of(1, "secret".getBytes(StandardCharsets.UTF_8)))));
        PlugIns plugIns = new PlugIns(
                agents,
                new Offers<>("driver", FencingDriver.TYPE),
                new Offers<>("notifier", Notifier.TYPE),
                OperationLedger.none());
        node = new RunningNode(settings, new LoneLink(SELF), plugIns, false, List::of, Duration.ofSeconds(20));
        node.start();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 7})
    void nodeActionLimitBoundsTheOperationsThatRunAtOnce(int limit) throws IOException {
        agent.overlap = new CountDownLatch(limit);

        start(option("node-action-limit", limit), resources(12));

        await().atMost(LIMIT).until(() -> agent.running.size() == 12);
        assertThat(agent.mostAtOnce).hasValue(limit);
    }

    @Test
    void aStoredContradictionLoadsWithTheSafeValueAndAProblem() throws IOException {
        start(option("fencing-enabled", true) + option("stonith-watchdog-timeout", "3O"), resources(1));

        await().atMost(LIMIT).until(() -> agent.running.size() == 1);
        assertThat(Problem.causes(node.snapshot().problems()))
                .anySatisfy(problem ->
                        assertThat(problem).contains("contradicts", "systole property set fencing-enabled=true"))
                .anySatisfy(problem -> assertThat(problem).contains("stonith-watchdog-timeout=\"3O\""));
    }

    @Test
    void aParameterFollowsItsDateRuleWithOneRestart() throws IOException {
        Instant soon = Instant.now().plusSeconds(3).truncatedTo(ChronoUnit.SECONDS);
        String set = "<instance_attributes id='%1$s' score='%2$d'><rule id='%1$s-r' score='0'>"
                + "<date_expression id='%1$s-d' operation='gt' start='%3$s'/></rule>"
                + "<nvpair id='%1$s-c' name='colour' value='%1$s'/></instance_attributes>";

        start(
                "",
                "<primitive id='r0' class='ocf' provider='test' type='Recording'>"
                        + set.formatted("red", 1, "2020-01-01") + set.formatted("green", 2, soon)
                        + "<operations><op id='m' name='monitor' interval='200ms'/></operations></primitive>");

        await().atMost(Duration.ofSeconds(30))
                .until(() -> "green".equals(agent.running.get("r0"))
                        && node.snapshot()
                                .plan()
                                .filter(p -> p.steps().isEmpty())
                                .isPresent());
        assertThat(agent.starts).hasValueLessThanOrEqualTo(2);
    }
}
