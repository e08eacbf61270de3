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
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.api.notify.Notifier;
import org.systole.cib.CibRequest;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.TicketChange;
import org.systole.cib.view.resource.Definition;
import org.systole.core.command.LocalAgents;
import org.systole.core.command.PlanRecords;
import org.systole.core.command.PlanRecords.Made;
import org.systole.core.command.Steps;
import org.systole.core.executor.OperationLedger;
import org.systole.core.host.Packed;
import org.systole.core.model.Problem;
import org.systole.core.node.rpc.VerbCodec;
import org.systole.core.registry.Offers;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.settings.NodeSettings.Transport;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.Scheduler;
import org.systole.policy.SnapshotInput;

/** What a node does when its disk does not take the log's entries any more. */
class RunningNodeTest {
    private static final NodeId SELF = new NodeId("n1");
    private static final Duration LONG = Duration.ofSeconds(60);

    @TempDir
    Path base;

    private final LoneLink link = new LoneLink(SELF);
    private final Demo demo = new Demo();
    private RunningNode node;

    /** A service that is on or off. */
    private static final class Demo implements ResourceAgent {
        private final List<String> calls = new CopyOnWriteArrayList<>();
        private volatile boolean running;
        /** What a start waits for. */
        private volatile Callable<Boolean> begun = () -> true;

        @Override
        public Metadata metadata() {
            return new Metadata("a switch", List.of(), Map.of());
        }

        @Override
        public Result run(Request request) {
            calls.add(request.operation().key());
            switch (request.operation()) {
                case START -> {
                    await().atMost(Duration.ofSeconds(15)).until(begun);
                    running = true;
                }
                case STOP -> running = false;
                case VALIDATE -> {
                    return request.parameter("mode").equals("maybe")
                            ? new Result(Status.INVALID_PARAMETER, "mode=maybe of " + request.resource() + "; say on")
                            : Result.ok();
                }
                default -> {
                    return running ? Result.ok() : Result.notRunning("");
                }
            }
            return Result.ok();
        }
    }

    @BeforeEach
    void begin() throws IOException {
        begin("freeze");
    }

    private void begin(String policy) throws IOException {
        Files.createDirectories(base.resolve("var"));
        Files.writeString(base.resolve("cib.xml"), """
                <cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9">
                  <configuration>
                    <crm_config><cluster_property_set id="o">
                      <nvpair id="o1" name="stonith-enabled" value="false"/>
                      <nvpair id="o2" name="no-quorum-policy" value="%s"/>
                    </cluster_property_set></crm_config>
                    <nodes/>
                    <resources><primitive id="web" class="ocf" provider="test" type="Demo"/></resources>
                    <constraints/>
                  </configuration>
                  <status/>
                </cib>
                """.formatted(policy));
        Offers<ResourceAgent> agents = new Offers<>("agent", ResourceAgent.TYPE);
        agents.add(demo, Map.of(ResourceAgent.TYPE, "ocf:test:Demo"));
        NodeSettings settings = new NodeSettings(
                SELF,
                List.of(SELF),
                base,
                Duration.ofMillis(200),
                Duration.ofSeconds(20),
                Duration.ofSeconds(1),
                new Transport.Unicast("", List.of("127.0.0.1"), 1),
                new KeyRing(1, new TreeMap<>(Map.of(1, "secret".getBytes(StandardCharsets.UTF_8)))));
        node = new RunningNode(
                settings,
                link,
                new PlugIns(
                        agents,
                        new Offers<>("driver", FencingDriver.TYPE),
                        new Offers<>("notifier", Notifier.TYPE),
                        OperationLedger.none()),
                false,
                List::of,
                Duration.ofSeconds(2));
        node.start();
        await().atMost(LONG).until(() -> demo.running && node.snapshot().quorate());
    }

    @AfterEach
    void end() {
        node.close();
    }

    @Test
    void aNodeWithoutSpaceHasNoQuorumSaysSoAndRecovers() {
        link.full(true);
        await().atMost(LONG).until(() -> !node.snapshot().quorate());
        assertThat(Problem.causes(node.snapshot().problems()))
                .anySatisfy(problem -> assertThat(problem)
                        .contains(
                                "no quorum",
                                "no space is left for the Raft log",
                                base.resolve("var").toString(),
                                "free some space"));
        assertThat(node.left().toCompletableFuture()).isNotDone();
        assertThat(demo.running).as("no-quorum-policy=freeze leaves it alone").isTrue();

        link.full(false);
        await().atMost(LONG).until(() -> node.snapshot().quorate());
        assertThat(Problem.causes(node.snapshot().problems())).isEmpty();
        assertThat(demo.calls).doesNotContain("stop");
    }

    @Test
    void afterAnIoErrorANodeStopsWhatItRunsThenLeaves() throws Exception {
        link.fail("writing failed (Input/output error)");
        NodeExit.Left left = node.left().toCompletableFuture().get(60, TimeUnit.SECONDS);
        assertThat(demo.running)
                .as("services are stopped before the node leaves")
                .isFalse();
        assertThat(left.code()).isEqualTo(74);
        assertThat(left.why()).contains("Input/output error");
        assertThat(Problem.causes(node.snapshot().problems()))
                .anyMatch(problem -> problem.contains("Input/output error"));
    }

    private static Verb mode(String value, boolean force) throws Xml.Malformed {
        Element change = Xml.parse("test", """
                <primitive id="web" class="ocf" provider="test" type="Demo"><instance_attributes id="p">
                  <nvpair id="m" name="mode" value="%s"/></instance_attributes></primitive>
                """.formatted(value));
        return new Verb.ChangeConfiguration(
                new CibRequest(Operation.REPLACE, "", Optional.of(change), "ana", "cibadmin", ""), "ana", force);
    }

    @Test
    void aChangeThatAnAgentRefusesIsNotMade() throws Exception {
        Answer refused = node.submit(mode("maybe", false), LONG).get(90, TimeUnit.SECONDS);
        assertThat(refused).isInstanceOf(Answer.Refused.class);
        assertThat(((Answer.Refused) refused).sentence()).contains("n1: mode=maybe of web; say on", "--force");
        assertThat(Xml.print(node.snapshot().cib())).doesNotContain("maybe");

        Answer forced = node.submit(mode("maybe", true), LONG).get(90, TimeUnit.SECONDS);
        assertThat(((Answer.Done) forced).warnings()).singleElement().asString().contains("--force", "mode=maybe");
        await().atMost(LONG).until(() -> Xml.print(node.snapshot().cib()).contains("maybe"));
    }

    @Test
    void whatNeedsATicketRunsWhileThisSiteHoldsIt() throws Exception {
        Element needs = Element.of("rsc_ticket", "id", "t", "rsc", "web", "ticket", "north", "loss-policy", "stop");
        node.submit(
                        new Verb.ChangeConfiguration(
                                new CibRequest(Operation.CREATE, "", Optional.of(needs), "ana", "cibadmin", ""), "ana"),
                        LONG)
                .get(90, TimeUnit.SECONDS);
        await().atMost(LONG).until(() -> !demo.running);

        assertThat(granted("true")).isInstanceOf(Answer.Done.class);
        await().atMost(LONG).until(() -> demo.running);
        assertThat(Xml.print(node.snapshot().cib())).contains("<ticket_state id=\"north\" granted=\"true\"/>");

        assertThat(granted("false")).isInstanceOf(Answer.Done.class);
        await().atMost(LONG).until(() -> !demo.running);
    }

    private Answer granted(String value) throws Exception {
        TicketChange change =
                new TicketChange("north", new TreeMap<>(Map.of("granted", value)), new TreeSet<>(), false);
        Verb verb = VerbCodec.verb(VerbCodec.encode(new Verb.ChangeTicket(change, "ana")));
        return node.submit(verb, LONG).get(90, TimeUnit.SECONDS);
    }

    @Test
    void aChangeAskedForWhileNobodyLeadsWaitsForALeader() throws Exception {
        link.full(true);
        await().atMost(LONG).until(() -> !node.snapshot().quorate());

        Answer inVain = node.submit(mode("off", false), Duration.ofSeconds(1)).get(90, TimeUnit.SECONDS);
        assertThat(inVain).isInstanceOf(Answer.Refused.class);
        assertThat(((Answer.Refused) inVain).sentence()).contains("nothing was changed", "within 1 s", "has no leader");

        var answer = node.submit(mode("on", false), LONG);
        assertThat(answer).isNotDone();
        link.full(false);

        assertThat(answer.get(90, TimeUnit.SECONDS)).isInstanceOf(Answer.Done.class);
        assertThat(Xml.print(node.snapshot().cib())).contains("\"on\"").doesNotContain("\"off\"");
    }

    /** What {@code crm_simulate -x} makes of the file of a plan is the plan that was carried out. */
    @Test
    void aPlanCanBeMadeAgain() throws Exception {
        await().atMost(LONG).until(() -> node.plans().all().stream().anyMatch(p -> p.ended() > 0));
        Made started = node.plans().all().stream()
                .filter(p -> p.actions().contains("start web on n1"))
                .findFirst()
                .orElseThrow();
        byte[] file =
                Packed.plain("it", node.plans().file(SELF, started.input()).orElseThrow());
        Element saved = Xml.parse("it", new String(file, StandardCharsets.UTF_8));
        Instant then = Instant.ofEpochSecond(Long.parseLong(saved.attribute("execution-date", "")));

        assertThat(then.getEpochSecond()).isEqualTo(started.at());
        assertThat(Steps.inOrder(new Scheduler().plan(ClusterSnapshot.of(new SnapshotInput(saved, true, then)))))
                .isEqualTo(started.actions());
        assertThat(new String(node.plans().file(SELF, PlanRecords.LOG).orElseThrow(), StandardCharsets.UTF_8))
                .contains("derived from /var/lib/pacemaker/pengine/" + started.input(), "LRM operation web_start_0");
    }

    private LocalAgents.Outcome byHand(ResourceAgent.Operation operation) {
        return node.agents()
                .run(new LocalAgents.Call(
                        operation,
                        new ResourceId("web"),
                        new Definition("ocf:test:Demo", new TreeMap<>()),
                        new TreeMap<>(),
                        0,
                        Duration.ofSeconds(20),
                        false));
    }

    private void untilTheClusterKnows(boolean running) {
        await().atMost(LONG)
                .until(() -> Xml.print(node.snapshot().cib().childOrEmpty("status"))
                        .contains("rc-code=\"" + (running ? 0 : 7) + "\""));
    }

    @Test
    void whatAnOperatorDoesByHandIsFoundOut() throws Exception {
        LocalAgents.Outcome managed = byHand(ResourceAgent.Operation.START);
        assertThat(managed.end()).isEqualTo(LocalAgents.End.REFUSED);
        assertThat(managed.reason()).contains("elsewhere at the same time", "systole maintenance on web");

        Element maintenance = Xml.parse(
                "test",
                "<primitive id='web'><meta_attributes id='w'><nvpair id='v' name='maintenance' value='true'/>"
                        + "</meta_attributes></primitive>");
        CibRequest change =
                new CibRequest(Operation.MODIFY_OR_CREATE, "", Optional.of(maintenance), "ana", "cibadmin", "");
        node.submit(new Verb.ChangeConfiguration(change, "ana"), LONG).get(90, TimeUnit.SECONDS);
        await().atMost(LONG).until(() -> Xml.print(node.snapshot().cib()).contains("maintenance"));
        assertThat(byHand(ResourceAgent.Operation.START).reason()).contains("STARTED here already", "--force");

        assertThat(byHand(ResourceAgent.Operation.STOP).rc()).isZero();
        assertThat(demo.running).isFalse();
        untilTheClusterKnows(false);
        assertThat(byHand(ResourceAgent.Operation.MONITOR).rc()).isEqualTo(7);

        // while it starts nobody takes it for stopped here, whoever ends the maintenance
        demo.begun =
                () -> !Xml.print(node.snapshot().cib().childOrEmpty("status")).contains("rc-code=\"7\"");
        LocalAgents.Outcome started = byHand(ResourceAgent.Operation.START);
        assertThat(started.rc()).as(started.reason()).isZero();
        assertThat(started.end()).as(started.reason()).isEqualTo(LocalAgents.End.DONE);
        assertThat(started.remark()).contains("will probe web again");
        untilTheClusterKnows(true);
        await().atMost(LONG)
                .until(() -> node.attributes().values().stream()
                        .flatMap(a -> a.keySet().stream())
                        .noneMatch(a -> a.contains("by-hand")));
        assertThat(demo.running).isTrue();
    }

    /** What holds the controller up is over some time, and nobody is there to start the node again. */
    @Test
    void aNodeThatDidNotGetOnLeavesTheViewAndComesBackByItselfInTheSameProcess() {
        int first = link.lives();
        link.hang(true);
        node.submit(new Verb.SetTransientAttribute(SELF, "a", Optional.of("b"), "test"), LONG);
        await().atMost(LONG).until(() -> link.away() == 1);
        assertThat(node.left().toCompletableFuture()).isNotDone();

        link.hang(false);
        await().atMost(LONG).until(() -> link.lives() == first + 1);
        await().atMost(LONG).until(() -> node.snapshot().quorate() && demo.running);
        assertThat(node.left().toCompletableFuture()).isNotDone();
        assertThat(demo.calls).as("its service runs on").doesNotContain("stop");
    }
}
