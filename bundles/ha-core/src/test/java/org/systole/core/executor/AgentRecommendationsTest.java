package org.systole.core.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.executor.OperationRunner.Outcome;
import org.systole.core.registry.Offers;
import org.systole.core.state.Capabilities;

class AgentRecommendationsTest {
    private static final String TYPE = "ocf:x:Y";

    private final Offers<ResourceAgent> agents = new Offers<>("Agent", ResourceAgent.TYPE);
    private final ManualTimers time = new ManualTimers();
    private final OperationRunner runner =
            new OperationRunner(agents, OperationLedger.none(), time, time, new FakeProcessors());
    private final AtomicReference<Request> received = new AtomicReference<>();

    /** Hangs in every call. */
    private final ResourceAgent agent = new ResourceAgent() {
        @Override
        public Metadata metadata() {
            return new Metadata(
                    "test",
                    List.of(),
                    Map.of(
                            Operation.START, Duration.ofSeconds(5),
                            Operation.STOP, Duration.ofSeconds(120),
                            Operation.MONITOR, Duration.ofSeconds(20)));
        }

        @Override
        public Result run(Request request) throws InterruptedException {
            received.set(request);
            new CountDownLatch(1).await();
            return Result.ok();
        }
    };

    @AfterEach
    void close() {
        runner.close();
    }

    @ParameterizedTest
    @CsvSource({"STOP,false,120000", "STOP,true,20000", "START,false,20000"})
    void aLongerRecommendationReplacesOnlyTheDefaultTimeout(Operation operation, boolean configured, long millis)
            throws Exception {
        agents.add(agent, Map.of(ResourceAgent.TYPE, TYPE));
        Request request = new Request(
                operation,
                new ResourceId("db"),
                new NodeId("n"),
                Map.of(),
                Duration.ofSeconds(20),
                0,
                false,
                Map.of("timeout", "20000"));
        CompletableFuture<Outcome> call =
                configured ? runner.submit(TYPE, request) : runner.submitWithDefaultTimeout(TYPE, request, Map.of());
        await().atMost(Duration.ofSeconds(60)).until(() -> received.get() != null);

        time.advance(Duration.ofMillis(millis - 1));
        assertThat(call).isNotDone();
        time.advance(Duration.ofMillis(1));

        assertThat(call.get(60, TimeUnit.SECONDS).result().reason()).contains("within " + millis + " ms");
        assertThat(received.get().timeout()).hasMillis(millis);
        assertThat(received.get().meta()).containsEntry("timeout", String.valueOf(millis));
    }

    @Test
    void areReportedOnceAndCanBeDecoded() throws Exception {
        AgentRecommendations recommendations = new AgentRecommendations();
        AtomicInteger changes = new AtomicInteger();
        recommendations.onChange(changes::incrementAndGet);

        recommendations.update(TYPE, agent);
        recommendations.update(TYPE, agent);

        Capabilities published = Capabilities.of(new TreeSet<>(recommendations.words()));
        assertThat(changes).hasValue(1);
        assertThat(published.recommendedTimeout(TYPE, "stop")).hasSeconds(120);
        assertThat(published.recommendedTimeout(TYPE, "start")).isZero();
        assertThat(published.recommendedInterval(TYPE)).contains(Duration.ofSeconds(10));
        assertThat(published.recommendedInterval("ocf:x")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "<action name='monitor' interval='5' depth='10'/><action name='monitor' interval='2min'/>,120",
                "<action name='monitor' interval='29' role='Master'/><action name='monitor' interval='30'/>,30",
                "<action name='monitor' interval='11s' role='Promoted'/><action name='status' interval='3'/>,11",
                "<action name='monitor' interval='0'/><action name='monitor' interval='often'/>,60",
                "<action name='monitor',60"
            })
    void theIntervalIsThatOfTheOrdinaryMonitor(String actions, long seconds) {
        String document = "<resource-agent><actions>" + actions + "</actions></resource-agent>\nmore text";

        assertThat(AgentRecommendations.interval(TYPE, document)).hasSeconds(seconds);
    }
}
