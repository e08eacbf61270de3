package org.systole.core.node.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.api.notify.Notifier;
import org.systole.boot.NodePlugins.Service;
import org.systole.cib.Xml;
import org.systole.cib.view.resource.Definition;
import org.systole.core.executor.OperationLedger;
import org.systole.core.executor.OperationRunner;
import org.systole.core.fencing.FencingWorker;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.plugin.ClusterPlugins;
import org.systole.core.plugin.PluginSet;
import org.systole.core.plugin.Rollout;
import org.systole.core.registry.Offers;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.status.PluginCrash;

/** The trial of an agent on n2 while resources move. In a rollout, n1 has had its turn and n3 has not. */
class AgentUpdateTest {
    private static final String TYPE = "ocf:acme:Web";
    private static final NodeId SELF = new NodeId("n2");
    private static final Optional<Definition> DEFINITION = Optional.of(new Definition(TYPE, new TreeMap<>()));
    private static final String CIB = """
            <cib><configuration><resources>
              <primitive id="web" class="ocf" provider="acme" type="Web"/>
              <primitive id="cache" class="ocf" provider="acme" type="Web">
                <meta_attributes id="m"><nvpair id="r" name="target-role" value="Stopped"/></meta_attributes>
              </primitive>
              <primitive id="disk" class="ocf" provider="acme" type="Disk"/>
            </resources></configuration></cib>""";

    private final RolloutActivity history = new RolloutActivity();

    private record Agent(boolean works) implements ResourceAgent {
        @Override
        public Metadata metadata() {
            return new Metadata("a server", List.of(), Map.of());
        }

        @Override
        public Result run(Request request) {
            return works || request.operation() == Operation.VALIDATE ? Result.ok() : Result.notRunning("no process");
        }
    }

    @Test
    void aMoveToThisNodeIsAwaitedAndTheMonitorsAreCompared() throws Exception {
        ClusterState[] move = {
            state(pending("n3", "web", "stop")), state(), state(pending("n2", "web", "start")), state(running("n2"))
        };

        assertThat(refusal(false, move)).contains("resource web", "its monitor returns NOT_RUNNING");
        assertThat(refusal(true, move)).isEmpty();
    }

    @Test
    void anAgentWhoseOldVersionWasStoppedFirstMustFindWhatIsRecordedAsRunning() throws Exception {
        Offers<ResourceAgent> none = new Offers<>("Agent", ResourceAgent.TYPE);

        assertThat(refusal(none, false, state(running("n2")))).contains("resource web", "although the resource is");
        assertThat(refusal(none, true, state(running("n2")))).isEmpty();
        assertThat(refusal(none, false, state(running("n3")))).isEmpty();
    }

    @Test
    void aResourceThatWaitsForAnotherOneIsAwaited() throws Exception {
        assertThat(refusal(false, state(pending("n2", "disk", "start")), state(running("n2"))))
                .contains("its monitor returns NOT_RUNNING");
    }

    @Test
    void aMoveToANodeThatHasHadItsTurnIsRefused() throws Exception {
        history.applied(firstTurn(running("n3")));

        assertThat(refusal(false, state(pending("n1", "web", "start")), state(running("n1"))))
                .contains("resource web", "n1, which already has the new version");
    }

    @Test
    void aMoveBetweenTwoTurnsIsRefusedEvenIfTheNewVersionHasFailedSince() throws Exception {
        history.applied(firstTurn(running("n3")));
        history.applied(state(pending("n1", "web", "start")));

        assertThat(obstacle(state(running("n1")))).contains("resource web", "n1, which already has the new version");
        assertThat(obstacle(state(failed("n1", "web")))).contains("n1, which already has the new version");
    }

    @Test
    void aStartDuringTheFirstTurnOrAnEarlierRolloutDoesNotCount() throws Exception {
        history.applied(firstTurn(running("n3")));
        history.applied(state(pending("n1", "web", "start")));
        history.applied(state(Optional.empty(), running("n1")));
        history.applied(firstTurn(pending("n1", "web", "start")));
        history.applied(firstTurn(running("n1")));

        assertThat(obstacle(state(running("n1")))).isEmpty();
    }

    @Test
    void aResourceThatRanNowhereMayStartWithTheNewVersion() throws Exception {
        history.applied(firstTurn());

        assertThat(obstacle(state(pending("n1", "web", "start")))).isEmpty();
    }

    @Test
    void anOperationThatOutlastsTheLimitIsRefused() throws Exception {
        history.applied(firstTurn(running("n3")));

        assertThat(obstacle(state(pending("n3", "web", "stop"))))
                .contains("resource web", "the stop of web on n3 has not ended");
    }

    @Test
    void anOperationThatOutlastsTheFirstTurnIsRefused() throws Exception {
        assertThat(obstacle(firstTurn(pending("n3", "web", "start")))).contains("the start of web on n3 has not ended");
    }

    @Test
    void theOperationsOfOtherResourcesDoNotDelayTheTrialOfOneThatRuns() throws Exception {
        assertThat(obstacle(state(running("n1"), pending("n3", "disk", "start"))))
                .isEmpty();
    }

    @Test
    void aResourceThatFailsDoesNotPreventTheUpdateThatMayRepairIt() throws Exception {
        history.applied(firstTurn(running("n1"), failed("n3", "web")));

        assertThat(obstacle(state(pending("n1", "web", "start"), failed("n3", "web"))))
                .isEmpty();
    }

    @Test
    void neitherDoesAResourceThatRestartsWithIt() throws Exception {
        assertThat(obstacle(firstTurn(pending("n1", "web", "start"), failed("n3", "cache"))))
                .isEmpty();

        history.applied(firstTurn(running("n1"), failed("n3", "cache")));
        assertThat(obstacle(state(pending("n1", "web", "start"))))
                .as("after a cleanup")
                .isEmpty();
    }

    /** The start is suspended, so it does not end before the update. */
    @Test
    void neitherDoesAStartThatWaitsAfterTheAgentHasCrashedANode() throws Exception {
        assertThat(obstacle(afterCrashOf(TYPE))).isEmpty();
        assertThat(obstacle(afterCrashOf("ocf:acme:Disk"))).contains("has not ended");
    }

    private static ClusterState afterCrashOf(String agent) throws Exception {
        PluginCrash crash =
                new PluginCrash("agent", agent, "start", "web", "acme", "1a", "n1", "p", PluginCrash.Evidence.CRASH, 1);
        String option = "<crm_config><cluster_property_set id='o'><nvpair id='c' name='%s' value='%s'/>"
                        .formatted(PluginCrash.OPTION, PluginCrash.format(List.of(crash)))
                + "</cluster_property_set></crm_config>";
        return state(
                CIB.replace("<resources>", option + "<resources>"), Optional.empty(), pending("n2", "web", "start"));
    }

    @Test
    void theFailureOfAnotherAgentDoesNotExemptTheUpdate() throws Exception {
        assertThat(obstacle(firstTurn(pending("n1", "web", "start"), failed("n3", "disk"))))
                .contains("has not ended");
    }

    @Test
    void neitherARollbackNorANodeThatCatchesUpWaitsForOtherNodes() throws Exception {
        NodeRecord starting = pending("n1", "web", "start");

        assertThat(obstacle(state(Optional.of(rollout(Optional.of("n3 failed"), new NodeId("n1"))), starting)))
                .isEmpty();
        assertThat(obstacle(state(Optional.empty(), starting))).isEmpty();
    }

    private String obstacle(ClusterState state) throws InterruptedException {
        history.applied(state);
        return new ResourceActivity(SELF, () -> state, history, TYPE::equals, Duration.ZERO)
                .await()
                .orElse("");
    }

    /** Each look at the cluster sees the next state, and the last one stays. */
    private String refusal(boolean works, ClusterState... states) throws Exception {
        return refusal(
                new Offers<ResourceAgent>("Agent", ResourceAgent.TYPE).only(TYPE, new Agent(true)), works, states);
    }

    private String refusal(Offers<ResourceAgent> agents, boolean works, ClusterState... states) throws Exception {
        Deque<ClusterState> left = new ArrayDeque<>(List.of(states));
        Supplier<ClusterState> next = () -> {
            history.applied(left.element());
            return left.size() > 1 ? left.remove() : left.element();
        };
        Service service = new Service("agent", TYPE);
        Offers<FencingDriver> drivers = new Offers<>("Driver", FencingDriver.TYPE);
        try (OperationRunner runner = new OperationRunner(agents, OperationLedger.none());
                FencingWorker fencing = new FencingWorker(drivers)) {
            return new UpdateTrial(
                            SELF,
                            next,
                            history,
                            agents,
                            runner,
                            drivers,
                            fencing,
                            new Offers<>("Notifier", Notifier.TYPE))
                    .refusal(List.of(service), Map.of(service, new Agent(works)))
                    .orElse("");
        }
    }

    private static NodeRecord running(String node) {
        ResourceRecord record =
                new ResourceRecord(TYPE, Known.STARTED, IntentId.NONE, Optional.empty(), new TreeMap<>(), DEFINITION);
        return node(node, Map.of(new ResourceId("web"), record), Map.of());
    }

    private static NodeRecord failed(String node, String resource) {
        return node(node, Map.of(), Map.of("fail-count-" + resource + "#monitor_10000", "3"));
    }

    private static NodeRecord pending(String node, String resource, String operation) {
        ResourceId id = new ResourceId(resource);
        Intent intent = new Intent(operation, id, new NodeId(node), new Incarnation("u", "b", 1), 1000, 0, "", 0);
        ResourceRecord record = new ResourceRecord(
                resource.equals("web") ? TYPE : "ocf:acme:Disk",
                operation.equals("stop") ? Known.STARTED : Known.STOPPED,
                IntentId.NONE,
                Optional.of(new ResourceRecord.Pending(new IntentId(2, 0), intent, Optional.empty())),
                new TreeMap<>());
        return node(node, Map.of(id, record), Map.of());
    }

    private static NodeRecord node(
            String name, Map<ResourceId, ResourceRecord> records, Map<String, String> attributes) {
        NodeRecord unseen = NodeRecord.unseen(new NodeId(name));
        return new NodeRecord(
                unseen.node(),
                Optional.of(new Incarnation("u", "b", 1)),
                Life.ONLINE,
                "",
                "",
                new TreeMap<>(records),
                new TreeMap<>(attributes),
                unseen.capabilities(),
                unseen.level(),
                unseen.fencingEffect(),
                unseen.failures());
    }

    private static Rollout rollout(Optional<String> failure, NodeId... changed) {
        return new Rollout(
                "id",
                PluginSet.of("acme", Optional.empty()),
                new TreeSet<>(Set.of(changed)),
                new TreeSet<>(),
                new Rollout.Turn(2, SELF, true),
                false,
                failure);
    }

    private static ClusterState state(NodeRecord... nodes) throws Exception {
        return state(Optional.of(rollout(Optional.empty(), new NodeId("n1"))), nodes);
    }

    /** No node has the new version yet. */
    private static ClusterState firstTurn(NodeRecord... nodes) throws Exception {
        return state(Optional.of(rollout(Optional.empty())), nodes);
    }

    private static ClusterState state(Optional<Rollout> rollout, NodeRecord... records) throws Exception {
        return state(CIB, rollout, records);
    }

    private static ClusterState state(String cib, Optional<Rollout> rollout, NodeRecord... records) throws Exception {
        Entry seed = new Entry.Seed("id", Xml.parse("test", cib), List.of(SELF), 1);
        ClusterState s =
                Applier.apply(ClusterState.empty(), new Position(1, 1), seed).state();
        TreeMap<NodeId, NodeRecord> nodes = new TreeMap<>();
        List.of(records).forEach(record -> nodes.put(record.node(), record));
        ClusterPlugins plugins = new ClusterPlugins(new TreeMap<>(), rollout, List.of(), new TreeMap<>());
        return new ClusterState(
                s.clusterId(),
                s.coordinatorTerm(),
                s.coordinator(),
                s.configuration(),
                s.version(),
                s.lastChange(),
                nodes,
                s.roll(),
                s.tickets(),
                s.secrets(),
                s.users(),
                s.files(),
                plugins,
                s.newResources(),
                s.removed(),
                s.fencing(),
                s.outages(),
                s.graceEnds(),
                s.calls(),
                s.time(),
                s.facts());
    }
}
