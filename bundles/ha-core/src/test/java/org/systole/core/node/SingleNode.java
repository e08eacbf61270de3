package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.model.NodeId;
import org.systole.api.notify.Notifier;
import org.systole.core.command.ExitCode;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;
import org.systole.core.executor.OperationLedger;
import org.systole.core.registry.Offers;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.policy.Plan;

/** A running one-node cluster in this process, with an agent {@code ocf:test:Demo} that records its calls. */
final class SingleNode implements AutoCloseable {
    static final NodeId NAME = new NodeId("n1");
    private static final Duration LIMIT = Duration.ofSeconds(30);

    final LoneLink link = new LoneLink(NAME);
    final RunningNode node;

    /** If set, monitors of a running resource fail with this message. */
    volatile String monitorFailure;

    private final List<AgentCall> calls = new CopyOnWriteArrayList<>();

    /** One call of the agent. */
    record AgentCall(Instant time, ResourceAgent.Request request) {
        /** The operation's name, or {@code probe}. */
        String name() {
            return request.probe() ? "probe" : request.operation().key();
        }
    }

    private final class RecordingAgent implements ResourceAgent {
        private volatile boolean running;

        @Override
        public Metadata metadata() {
            return new Metadata("records its calls", List.of(), Map.of());
        }

        @Override
        public Result run(Request request) {
            if (request.operation() == Operation.VALIDATE) {
                return Result.ok();
            }
            calls.add(new AgentCall(Instant.now(), request));
            if (request.operation() == Operation.MONITOR) {
                if (running && monitorFailure != null) {
                    return Result.failed(monitorFailure);
                }
                return running ? Result.ok() : Result.notRunning("");
            }
            running = request.operation() != Operation.STOP;
            return Result.ok();
        }
    }

    /** Starts the node with this content of the resources section. */
    SingleNode(Path base, String resources) throws IOException {
        Files.createDirectories(base.resolve("var"));
        Files.writeString(base.resolve("cib.xml"), """
                <cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9"><configuration>
                  <crm_config><cluster_property_set id="o">
                    <nvpair id="o1" name="stonith-enabled" value="false"/>
                  </cluster_property_set></crm_config>
                  <nodes/><resources>%s</resources><constraints/>
                </configuration><status/></cib>
                """.formatted(resources));
        Offers<ResourceAgent> agents = new Offers<>("agent", ResourceAgent.TYPE);
        agents.add(new RecordingAgent(), Map.of(ResourceAgent.TYPE, "ocf:test:Demo"));
        NodeSettings settings = new NodeSettings(
                NAME,
                List.of(NAME),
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
        node = new RunningNode(settings, link, plugIns, false, List::of, Duration.ofSeconds(20));
        node.start();
        until(() -> node.snapshot().quorate() && !calls("start").isEmpty());
    }

    static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(20)).atMost(LIMIT).until(condition);
    }

    ExitCode run(String... line) {
        Session.Surroundings surroundings =
                new Session.Surroundings(node, entry -> {}, PlanForecast.withScheduler(node.clock()), node.clock());
        return new Commands(surroundings, (program, bug) -> {
                    throw bug;
                })
                .run(List.of(line), new FakeTerminal());
    }

    /** Runs a command that must succeed. */
    void succeed(String... line) {
        assertThat(run(line)).as(String.join(" ", line)).isEqualTo(ExitCode.OK);
    }

    List<AgentCall> calls(String name) {
        return calls.stream().filter(call -> call.name().equals(name)).toList();
    }

    /** Waits for the first matching call of an operation. */
    AgentCall awaitCall(String name, Predicate<ResourceAgent.Request> matches) {
        until(() -> calls(name).stream().anyMatch(call -> matches.test(call.request())));
        return calls(name).stream()
                .filter(call -> matches.test(call.request()))
                .findFirst()
                .orElseThrow();
    }

    AgentCall awaitCall(String name) {
        return awaitCall(name, request -> true);
    }

    void awaitIdle() {
        until(() -> node.snapshot().plan().filter(Plan::idle).isPresent());
    }

    @Override
    public void close() {
        node.close();
    }
}
