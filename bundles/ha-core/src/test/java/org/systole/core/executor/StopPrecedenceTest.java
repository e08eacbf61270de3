package org.systole.core.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.registry.Offers;

@Timeout(60)
class StopPrecedenceTest {
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final CountDownLatch mayEnd = new CountDownLatch(1);
    private OperationRunner runner;

    private final class Script implements ResourceAgent {
        @Override
        public Metadata metadata() {
            return new Metadata("a script", List.of(), Map.of());
        }

        @Override
        public Result run(Request request) throws InterruptedException {
            events.add("begin " + request.resource());
            try {
                if (request.operation() == Operation.VALIDATE) {
                    mayEnd.await();
                }
                return Result.ok();
            } finally {
                events.add("end " + request.resource());
            }
        }
    }

    @BeforeEach
    void setUp() {
        Offers<ResourceAgent> agents = new Offers<>("agent", ResourceAgent.TYPE);
        agents.add(new Script(), Map.of(ResourceAgent.TYPE, "ocf:test:Script", ResourceAgent.SOURCE, "/script"));
        runner = new OperationRunner(agents, OperationLedger.none());
    }

    @AfterEach
    void tearDown() {
        runner.close();
    }

    private CompletableFuture<OperationRunner.Outcome> submit(Operation operation, String resource) {
        Duration limit = Duration.ofMinutes(1);
        return runner.submit(
                "ocf:test:Script",
                new Request(operation, new ResourceId(resource), new NodeId("n1"), Map.of(), limit, 0, false));
    }

    @Test
    void aStopOfAnotherResourceInterruptsAValidationWhichIsThenRepeated() {
        CompletableFuture<OperationRunner.Outcome> validation = submit(Operation.VALIDATE, "web");
        await().until(() -> events.contains("begin web"));

        assertThat(submit(Operation.STOP, "disk").join().result().status()).isEqualTo(Status.OK);
        mayEnd.countDown();

        assertThat(validation.join().result().status()).isEqualTo(Status.OK);
        assertThat(events).containsExactly("begin web", "end web", "begin disk", "end disk", "begin web", "end web");
    }

    @Test
    void aStartLeavesAValidationAlone() {
        var _ = submit(Operation.VALIDATE, "web");
        await().until(() -> events.contains("begin web"));

        submit(Operation.START, "disk").join();

        assertThat(events).containsExactly("begin web", "begin disk", "end disk");
    }
}
