package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.model.NodeId;
import org.systole.api.notify.Notifier;
import org.systole.cib.CibRequest;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.TestPorts;
import org.systole.core.executor.OperationLedger;
import org.systole.core.registry.Offers;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.settings.NodeSettings.Transport;

/** Two nodes and a witness in this process, each on a loopback address, with the real log and transport. */
@Timeout(180)
class WitnessClusterTest {
    private static final List<NodeId> NODES = List.of(new NodeId("n1"), new NodeId("n2"), new NodeId("w"));
    private static final NodeId WITNESS = NODES.get(2);
    private static final Duration LONG = Duration.ofSeconds(60);

    @TempDir
    Path base;

    private final int port = TestPorts.next();
    private final Map<NodeId, RunningNode> nodes = new TreeMap<>();
    private final Map<NodeId, Boolean> running = new ConcurrentHashMap<>();

    /** Runs what it is told to, on the node it is told. */
    private final class Demo implements ResourceAgent {
        @Override
        public Metadata metadata() {
            return new Metadata("a switch", List.of(), Map.of());
        }

        @Override
        public Result run(Request request) {
            switch (request.operation()) {
                case START -> running.put(request.node(), true);
                case STOP -> running.remove(request.node());
                default -> {
                    return running.containsKey(request.node()) ? Result.ok() : Result.notRunning("");
                }
            }
            return Result.ok();
        }
    }

    @BeforeEach
    void startAll() throws IOException {
        for (NodeId name : NODES) {
            Path directory = Files.createDirectories(base.resolve(name.value()));
            Files.writeString(directory.resolve("cib.xml"), """
                    <cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9"><configuration>
                      <crm_config><cluster_property_set id="o">
                        <nvpair id="o1" name="stonith-enabled" value="false"/>
                      </cluster_property_set></crm_config>
                      <nodes/>
                      <resources><primitive id="web" class="ocf" provider="test" type="Demo"/></resources>
                      <constraints/>
                    </configuration><status/></cib>
                    """);
            start(name, directory);
        }
        await().atMost(LONG)
                .until(() ->
                        nodes.values().stream().allMatch(node -> node.snapshot().quorate()));
        await().atMost(LONG).until(() -> running.size() == 1);
    }

    private void start(NodeId name, Path directory) throws IOException {
        // The witness has the same plug-ins and uses none of them.
        Offers<ResourceAgent> agents = new Offers<>("agent", ResourceAgent.TYPE);
        agents.add(new Demo(), Map.of(ResourceAgent.TYPE, "ocf:test:Demo"));
        NodeSettings settings = new NodeSettings(
                name,
                NODES,
                directory,
                Duration.ofMillis(500),
                Duration.ofSeconds(5),
                Duration.ofSeconds(20),
                new Transport.Unicast("", List.of("127.0.2.1", "127.0.2.2", "127.0.2.3"), port),
                new KeyRing(1, new TreeMap<>(Map.of(1, "secret".getBytes(StandardCharsets.UTF_8)))));
        RunningNode node = new RunningNode(
                settings,
                JGroupsLink.open(settings),
                new PlugIns(
                        agents,
                        new Offers<>("driver", FencingDriver.TYPE),
                        new Offers<>("notifier", Notifier.TYPE),
                        OperationLedger.none()),
                name.equals(WITNESS),
                List::of);
        node.start();
        nodes.put(name, node);
    }

    @AfterEach
    void stopAll() {
        nodes.values().forEach(RunningNode::close);
    }

    private void dies(NodeId name) {
        nodes.remove(name).close();
    }

    @Test
    void twoNodesAndAWitnessSurviveTheLossOfOneNode() {
        NodeId victim = running.keySet().iterator().next();
        NodeId other = victim.equals(NODES.get(0)) ? NODES.get(1) : NODES.get(0);
        dies(victim);
        running.remove(victim);

        await().atMost(LONG).until(() -> running.containsKey(other));
        assertThat(running).containsOnlyKeys(other);
        assertThat(nodes.get(other).snapshot().quorate()).isTrue();
    }

    @Test
    void aNodeShowsAChangeWhenItSaysThatItIsDone() {
        for (int round = 0; round < 20; round++) {
            for (RunningNode node : nodes.values()) {
                String id = "r" + round + node.snapshot().self();
                Element resource = Element.of("primitive", "id", id, "class", "ocf", "provider", "test", "type", "Demo")
                        .and(Element.of("meta_attributes", "id", id + "-m")
                                .and(Element.of("nvpair", "id", id + "-t", "name", "target-role", "value", "Stopped")));
                CibRequest create =
                        new CibRequest(Operation.CREATE, "//resources", Optional.of(resource), "root", "test", "");

                String shown = node.submit(new Verb.ChangeConfiguration(create, "root test", true), LONG)
                        .thenApply(answer -> {
                            assertThat(answer).isInstanceOf(Answer.Done.class);
                            return Xml.compact(node.snapshot().cib());
                        })
                        .join();

                assertThat(shown.contains(id + "-t")).as("%s is shown", id).isTrue();
            }
        }
    }

    @Test
    void theLossOfTheWitnessHoldsUpNothing() {
        NodeId first = running.keySet().iterator().next();
        dies(WITNESS);
        RunningNode remaining = nodes.get(first);
        await().atMost(LONG)
                .until(() -> remaining.snapshot().present().size() == 2
                        && remaining.snapshot().quorate());
        assertThat(running).containsOnlyKeys(first);
    }

    @Test
    void theWitnessAloneHasNoQuorumAndStartsNothing() {
        dies(NODES.get(0));
        dies(NODES.get(1));
        running.clear();
        await().atMost(LONG).until(() -> !nodes.get(WITNESS).snapshot().quorate());
        assertThat(running).isEmpty();
    }

    /** The two that were lost are a majority by what they know, and begin together beside the one that went on. */
    @Test
    @Tag("extended")
    void whoIsLeftGoesOnWhenTheOthersAreGivenUpAndTheseStayOut() throws Exception {
        NodeId first = NODES.get(0);
        NodeId last = NODES.get(1);
        CibRequest fencing = new CibRequest(
                Operation.MODIFY,
                "",
                Optional.of(Element.of("nvpair", "id", "o1", "name", "stonith-enabled", "value", "true")),
                "root",
                "test",
                "");
        assertThat(nodes.get(last)
                        .submit(new Verb.ChangeConfiguration(fencing, "root test", false), LONG)
                        .join())
                .isInstanceOf(Answer.Done.class);
        dies(first);
        dies(WITNESS);
        running.clear();
        RunningNode left = nodes.get(last);
        await().atMost(LONG).until(() -> !left.snapshot().quorate());
        TreeSet<NodeId> lost = new TreeSet<>(Set.of(first, WITNESS));
        assertThatThrownBy(() -> left.lostMajority().giveUp(new TreeSet<>(Set.of(first)), "root test"))
                .hasMessageContaining("[w] are also unreachable");
        assertThat(left.snapshot().quorate()).isFalse();

        left.lostMajority().giveUp(lost, "root test");
        assertThat(left.snapshot().quorate()).isTrue();
        await().atMost(LONG).until(() -> running.containsKey(last));
        left.lostMajority().giveUp(lost, "root test"); // nothing is left to do

        start(first, base.resolve(first.value()));
        start(WITNESS, base.resolve(WITNESS.value()));
        await().during(Duration.ofSeconds(8))
                .atMost(LONG)
                .until(() -> Stream.of(first, WITNESS)
                        .noneMatch(node -> nodes.get(node).snapshot().quorate()));
        assertThat(running).containsOnlyKeys(last);
        assertThat(left.snapshot().quorate()).isTrue();
    }
}
