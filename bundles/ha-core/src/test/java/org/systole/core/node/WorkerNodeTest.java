package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.api.notify.Notifier;
import org.systole.cib.change.NodesChange;
import org.systole.cib.view.resource.Definition;
import org.systole.core.TestPorts;
import org.systole.core.command.LocalAgents.Call;
import org.systole.core.executor.OperationLedger;
import org.systole.core.node.rpc.ClusterLink;
import org.systole.core.registry.Offers;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.settings.AuthKeys;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.settings.WorkerKey;
import org.systole.core.state.Capabilities;
import org.systole.core.transport.Ports;

/** A voter and a worker with the workers' key, on the loopback device. */
class WorkerNodeTest {
    private static final NodeId VOTER = new NodeId("voter");
    private static final NodeId WORKER = new NodeId("worker");
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final String CIB = """
            <cib epoch="1" validate-with="pacemaker-3.9"><configuration>
              <crm_config><cluster_property_set id="o">
                <nvpair id="o1" name="stonith-enabled" value="false"/>
              </cluster_property_set></crm_config>
              <nodes/>
              <resources/>
              <constraints/>
            </configuration><status/></cib>
            """;

    private final int port = TestPorts.next();

    @Test
    void theWorkerPublishesItsTokenCatchesUpAndPassesNoMaskedSecret(@TempDir Path base) throws Exception {
        KeyRing keys = new KeyRing(1, new TreeMap<>(Map.of(1, "secret".repeat(8).getBytes(StandardCharsets.UTF_8))));
        NodeSettings ofVoter = settings(VOTER, List.of(VOTER), base, keys);
        NodeSettings ofWorker = settings(WORKER, List.of(), base, AuthKeys.parse("authkeys", WorkerKey.file(keys)));
        Files.writeString(ofVoter.base().resolve("cib.xml"), CIB);
        try (RunningNode voter = start(ofVoter, JGroupsLink.open(ofVoter));
                RunningNode worker = start(ofWorker, new WorkerLink(ofWorker, reason -> {}))) {
            Verb add = new Verb.ChangeNodes(new NodesChange.AddWorkers(List.of(WORKER), false), "root", "test");
            await().atMost(LONG)
                    .untilAsserted(
                            () -> assertThat(voter.submit(add, LONG).join()).isInstanceOf(Answer.Done.class));
            await().atMost(LONG)
                    .untilAsserted(
                            () -> assertThat(worker.now().state().node(WORKER).agents())
                                    .as("problems: %s", voter.snapshot().problems())
                                    .filteredOn(word -> word.startsWith(Capabilities.TOKEN_DIGEST))
                                    .hasSize(2));

            for (int round = 0; round < 3; round++) {
                String value = String.valueOf(round);
                voter.submit(new Verb.SetTransientAttribute(VOTER, "round", Optional.of(value), "test"), LONG)
                        .join();
                await().atMost(LONG).until(() -> worker.catchUp(LONG).join());
                assertThat(worker.now().state().node(VOTER).attributes()).containsEntry("round", value);
            }

            Definition masked = new Definition("ocf:x:Y", new TreeMap<>(Map.of("password", "***")));
            Call check = new Call(Operation.MONITOR, new ResourceId("db"), masked, new TreeMap<>(), 0, LONG, false);
            assertThat(worker.agents().run(check).reason()).contains("only the workers' key");
            assertThat(voter.hasOnlyWorkersKey()).isFalse();

            assertThat(publishesWorkersKey(voter)).isTrue();
            Path file = Files.createFile(
                    base.resolve("next"),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(file, "auth 1\n1 sha1 " + "secret".repeat(8) + "\n");
            Files.move(file, ofWorker.base().resolve("authkeys"));
            await().atMost(LONG).until(() -> !publishesWorkersKey(voter));
        }
    }

    private static boolean publishesWorkersKey(RunningNode voter) {
        return voter.now().state().node(WORKER).capabilities().hasOnlyWorkersKey();
    }

    private NodeSettings settings(NodeId self, List<NodeId> nodes, Path base, KeyRing keys) throws IOException {
        return new NodeSettings(
                self,
                nodes,
                Files.createDirectories(base.resolve(self.value())),
                Duration.ofSeconds(1),
                Duration.ofSeconds(20),
                LONG,
                new NodeSettings.Transport.Unicast("127.0.0.1", List.of("127.0.0.1"), port - Ports.WORKERS),
                keys);
    }

    private static RunningNode start(NodeSettings settings, ClusterLink link) throws IOException {
        PlugIns none = new PlugIns(
                new Offers<>("agent", ResourceAgent.TYPE),
                new Offers<>("driver", FencingDriver.TYPE),
                new Offers<>("notifier", Notifier.TYPE),
                OperationLedger.none());
        RunningNode node = new RunningNode(settings, link, none, false, List::of);
        node.start();
        return node;
    }
}
