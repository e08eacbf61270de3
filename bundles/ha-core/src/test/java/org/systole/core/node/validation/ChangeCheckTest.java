package org.systole.core.node.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.api.notify.Notifier;
import org.systole.api.notify.ParameterException;
import org.systole.cib.CibRequest;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.alert.LocalNotifiers;
import org.systole.core.executor.OperationLedger;
import org.systole.core.executor.OperationRunner;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.node.LogMachine;
import org.systole.core.node.LoneLink;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeTimer;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.registry.Offers;
import org.systole.core.request.Answer;
import org.systole.core.request.InvalidValue;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.LogLevel;
import org.systole.core.state.codec.EntryCodec;
import org.systole.core.transport.Messenger;
import org.systole.support.SkippedValidation;

/** Five nodes: n1 coordinates, n2 is like it, n3 is of an older version, n4 hangs, n5 may run nothing of this. */
@Timeout(120)
class ChangeCheckTest {
    private static final List<NodeId> NODES =
            List.of("n1", "n2", "n3", "n4", "n5").stream().map(NodeId::new).toList();
    private static final NodeId SELF = NODES.get(0);

    private static final FencingDriver.Metadata STRIP = new FencingDriver.Metadata(
            "a power strip",
            List.of(
                    ResourceAgent.Parameter.required("ipaddr", "its address"),
                    ResourceAgent.Parameter.optional("switch", "", "which unit")));

    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final AtomicInteger commits = new AtomicInteger();
    private final Map<NodeId, LocalCheck> checks = new TreeMap<>();
    private final List<OperationRunner> runners = new CopyOnWriteArrayList<>();
    private final CountDownLatch never = new CountDownLatch(1);

    /** Takes {@code mode} on or off; {@code file} may be missing on a node; {@code slow} takes for ever. */
    private final class Picky implements ResourceAgent {
        @Override
        public Metadata metadata() {
            return new Metadata("a switch", List.of(), Map.of());
        }

        @Override
        public Result run(Request request) throws InterruptedException {
            asked.add(request.node() + " " + request.resource());
            assertThat(request.operation()).isEqualTo(Operation.VALIDATE);
            if (request.parameters().containsKey("slow")) {
                never.await();
            }
            if (request.parameters().containsKey("skipped")) {
                return new Result(Status.UNIMPLEMENTED, SkippedValidation.reason("no view"));
            }
            if (request.parameters().containsKey("replicated")
                    && !request.meta().containsKey("promoted_max")) {
                return new Result(Status.NOT_CONFIGURED, "requires a promotable clone");
            }
            if (request.parameters().containsKey("undeclared")) {
                return metadata().refusal(request).orElseThrow();
            }
            String mode = request.meta().getOrDefault("test_mode", request.parameter("mode"));
            if (!List.of("", "on", "off").contains(mode)) {
                return new Result(
                        Status.INVALID_PARAMETER,
                        "mode=" + mode + " of " + request.resource() + " is neither on nor off; give one of them");
            }
            return request.parameter("file").isEmpty()
                    ? Result.ok()
                    : new Result(Status.NOT_INSTALLED, "file=" + request.parameter("file") + " is not there yet");
        }
    }

    private static final class Mail implements Notifier {
        @Override
        public List<ResourceAgent.Parameter> parameters() {
            return List.of(ResourceAgent.Parameter.required("server", "the mail server"));
        }

        @Override
        public void validate(Request request) {
            if (!request.parameter("server").matches("\\w+")) {
                throw new ParameterException("server", "parameter server is not a host name");
            }
        }

        @Override
        public Delivery deliver(Request request) {
            throw new AssertionError("a check sends nothing");
        }
    }

    private ChangeCheck check() {
        Messenger others = new Messenger() {
            @Override
            public CompletableFuture<byte[]> ask(NodeId node, byte[] question, Duration timeout) {
                if (question[0] == Dispatch.NOTIFIER && node.value().equals("n2")) {
                    Offers<Notifier> offers = new Offers<>("notifier", Notifier.TYPE);
                    offers.add(new Mail(), Map.of(Notifier.TYPE, "email"));
                    return new NotifierCheck(new LocalNotifiers(offers), null, NodeTimer.SYSTEM, Runnable::run)
                            .answer(Arrays.copyOfRange(question, 1, question.length));
                }
                return switch (node.value()) {
                    case "n2" ->
                        local(node)
                                .check(ParameterCheck.sheet(Arrays.copyOfRange(question, 1, question.length)))
                                .thenApply(ParameterCheck::encode);
                    case "n3" ->
                        CompletableFuture.failedFuture(
                                new IOException("a question of an unknown kind " + question[0] + " from n1"));
                    default -> new CompletableFuture<>(); // never
                };
            }

            @Override
            public void answerWith(BiFunction<NodeId, byte[], CompletableFuture<byte[]>> answerer) {}
        };
        return new ChangeCheck(SELF, local(SELF), new Dispatch(SELF, new LoneLink(SELF), others));
    }

    private LocalCheck local(NodeId node) {
        return checks.computeIfAbsent(node, n -> {
            Offers<ResourceAgent> agents = new Offers<>("agent", ResourceAgent.TYPE);
            agents.add(new Picky(), Map.of(ResourceAgent.TYPE, "ocf:test:Native"));
            agents.add(
                    new Picky(), Map.of(ResourceAgent.TYPE, "ocf:test:Script", ResourceAgent.SOURCE, "/usr/lib/ocf/x"));
            OperationRunner runner = new OperationRunner(agents, OperationLedger.none());
            runners.add(runner);
            return new LocalCheck(n, runner::submit, agents::isProgram, type -> Optional.of(STRIP));
        });
    }

    @AfterEach
    void end() {
        never.countDown();
        checks.values().forEach(LocalCheck::close);
        runners.forEach(OperationRunner::close);
    }

    private static NodeSnapshot now() throws Xml.Malformed {
        ClusterState[] state = {ClusterState.empty()};
        LogMachine machine = new LogMachine((position, next) -> state[0] = next);
        TreeMap<NodeId, Incarnation> members = new TreeMap<>();
        List<Entry> entries = new java.util.ArrayList<>(List.of(
                new Entry.Barrier(1, SELF, 100),
                new Entry.Seed("11111111-2222-3333-4444-555555555555", Xml.parse("test", """
                                <cib epoch="4"><configuration><crm_config/><nodes><node id="1" uname="n1"/></nodes><resources>
                                  <primitive id="web" class="ocf" provider="test" type="Native">
                                    <instance_attributes id="web-p"><nvpair id="web-m" name="mode" value="on"/>
                                    </instance_attributes></primitive>
                                  <group id="g"><primitive id="bad" class="ocf" provider="test" type="Native">
                                    <instance_attributes id="bad-p"><nvpair id="bad-m" name="mode" value="odd"/>
                                    </instance_attributes></primitive></group>
                                  <primitive id="old" class="ocf" provider="test" type="Script"/>
                                  <primitive id="vault" class="ocf" provider="test" type="Native">
                                    <instance_attributes id="vault-p"><nvpair id="vault-m" name="mode" value="lrm://"/>
                                    </instance_attributes></primitive>
                                  <primitive id="by" class="ocf" provider="test" type="Native">
                                    <instance_attributes id="by-p"><rule id="by-r" score="INFINITY">
                                      <expression id="by-e" attribute="site" operation="eq" value="b"/></rule>
                                      <nvpair id="by-m" name="mode" value="maybe"/></instance_attributes></primitive>
                                </resources><constraints>
                                  <rsc_location id="l1" rsc="web" node="n5" score="-INFINITY"/>
                                  <rsc_location id="l2" rsc="g" node="n2" score="-INFINITY"/>
                                </constraints></configuration><status/></cib>
                                """), NODES, 100)));
        for (NodeId node : NODES) {
            Incarnation life = new Incarnation("uuid-" + node, "boot", 1);
            members.put(node, life);
            entries.add(new Entry.Joined(1, node, life, 100));
            entries.add(new Entry.Agents(
                    node,
                    life,
                    new TreeSet<>(List.of(
                            "ocf:test:Native", "ocf:test:Script", "stonith:strip", LogLevel.WORD + LogLevel.NEWEST)),
                    100));
        }
        long index = 0;
        for (Entry entry : entries) {
            machine.apply(new Position(1, ++index), EntryCodec.encode(entry));
        }
        return new NodeSnapshot(
                SELF,
                state[0],
                new View(1, members),
                new Leadership(1, Optional.of(SELF), true),
                true,
                Optional.empty(),
                List.of(),
                100,
                new Votes(1, 1));
    }

    private Answer change(Operation operation, String xml, boolean force) throws Exception {
        CibRequest request =
                new CibRequest(operation, "", Optional.of(Xml.parse("test", xml)), "ana", "cibadmin", "because");
        return check().before(now(), new Verb.ChangeConfiguration(request, "ana cibadmin", force), () -> {
                    commits.incrementAndGet();
                    return CompletableFuture.completedFuture(new Answer.Done("changed"));
                })
                .get(60, TimeUnit.SECONDS);
    }

    private static String set(String resource, String name, String value) {
        return """
               <primitive id="%1$s"><instance_attributes id="%1$s-p">
                 <nvpair id="%1$s-%2$s" name="%2$s" value="%3$s"/></instance_attributes></primitive>
               """.formatted(resource, name, value);
    }

    private static final String MISTYPED = """
            <primitive id="web"><instance_attributes id="web-p">
              <nvpair id="web-m" name="mode" value="maybe"/></instance_attributes></primitive>
            """;

    @Test
    void aCoordinatorWithoutTheNotifierChecksAnAlertWithThatOfAnotherNode() throws Exception {
        String alerts = """
                <cib><configuration><alerts><alert id="mail" path="email"><instance_attributes id="mail-p">
                  <nvpair id="mail-s" name="%s" value="mx"/></instance_attributes>
                  <recipient id="mail-r" value="ops"/></alert></alerts></configuration></cib>
                """;

        assertThat(change(Operation.MODIFY_OR_CREATE, alerts.formatted("sever"), false))
                .isInstanceOfSatisfying(
                        Answer.Refused.class,
                        refused -> assertThat(refused.sentence())
                                .contains("Alert mail lacks the required parameter server (the mail server)"));
        assertThat(change(Operation.MODIFY_OR_CREATE, alerts.formatted("server"), false))
                .isInstanceOf(Answer.Done.class);
    }

    @Test
    void aNotifiersFaultRefusesSystolesCommandAlsoForAStoredSecret() throws Exception {
        Element alert = Xml.parse("test", """
                <cib><configuration><alerts><alert id="mail" path="email"><instance_attributes id="mail-p">
                  <nvpair id="mail-s" name="server" value="lrm://"/></instance_attributes>
                  <recipient id="mail-r" value="ops"/></alert></alerts></configuration></cib>
                """);
        CibRequest request = new CibRequest(Operation.MODIFY_OR_CREATE, "", Optional.of(alert), "ana", "systole", "");
        KeptSecrets secret = KeptSecrets.NONE.with(new ResourceId("mail"), "server", Optional.of("no host"));

        Answer answer = check().before(now(), new Verb.ChangeConfiguration(request, "ana", false, secret), () -> null)
                .get(60, TimeUnit.SECONDS);

        assertThat(answer).isInstanceOfSatisfying(Answer.Refused.class, refused -> {
            assertThat(refused.invalid())
                    .containsExactly(
                            new InvalidValue("mail", "server", "Alert mail: parameter server is not a host name"));
            assertThat(refused.sentence()).doesNotContain("fenced");
        });
    }

    @Test
    void aValueThatCanNeverBeRightIsRefusedWithNodeParameterValueAndRemedy() throws Exception {
        assertThat(change(Operation.MODIFY, MISTYPED, false)).isInstanceOfSatisfying(Answer.Refused.class, refused -> {
            assertThat(refused.code()).isEqualTo(78);
            assertThat(refused.sentence())
                    .contains("Nothing was changed", "n1, n2: mode=maybe of web is neither on nor off")
                    .contains("give one of them", "--force");
            assertThat(refused.invalid())
                    .extracting(value -> value.object() + "." + value.parameter())
                    .containsExactly("web.mode");
        });
        assertThat(commits).hasValue(0);
        assertThat(asked).contains("n1 web").as("n5 may not run it").noneMatch(a -> a.startsWith("n5"));
    }

    @Test
    void theReferenceToAMissingSecretIsNotJudged() throws Exception {
        assertThat(change(Operation.MODIFY, MISTYPED.replace("maybe", "lrm://"), false))
                .isInstanceOfSatisfying(
                        Answer.Done.class,
                        done -> assertThat(done.warnings())
                                .singleElement()
                                .asString()
                                .contains("systole secret set web mode"));
    }

    @Test
    void forceChangesItAllTheSameAndSaysSo() throws Exception {
        assertThat(change(Operation.MODIFY, MISTYPED, true))
                .isInstanceOfSatisfying(
                        Answer.Done.class,
                        done -> assertThat(done.warnings())
                                .singleElement()
                                .asString()
                                .contains("because of --force", "mode=maybe"));
        assertThat(commits).hasValue(1);
    }

    @Test
    void whatMayBeRightLaterIsAWarning() throws Exception {
        assertThat(change(Operation.MODIFY, set("web", "file", "/san/x"), false))
                .isEqualTo(new Answer.Done("changed", List.of("n1, n2: web: file=/san/x is not there yet")));
    }

    @Test
    void aScriptOnlyWarns() throws Exception {
        assertThat(change(Operation.MODIFY_OR_CREATE, set("old", "mode", "maybe"), false))
                .isInstanceOfSatisfying(
                        Answer.Done.class,
                        done -> assertThat(done.warnings())
                                .singleElement()
                                .asString()
                                .contains("mode=maybe of old"));
    }

    @Test
    void whatWasWrongBeforeDoesNotStandInTheWayOfAnotherChange() throws Exception {
        assertThat(change(Operation.MODIFY, set("bad", "file", ""), false))
                .isInstanceOfSatisfying(
                        Answer.Done.class,
                        done -> assertThat(done.warnings())
                                .singleElement()
                                .asString()
                                .startsWith("n1: mode=odd of bad"));
    }

    @Test
    void anAgentThatHangsIsDoneWithout() throws Exception {
        assertThat(change(Operation.MODIFY, set("old", "slow", "yes"), false)).isEqualTo(new Answer.Done("changed"));
        assertThat(asked).contains("n1 old");
    }

    @Test
    void aParameterThatAFencingDriverDoesNotKnowIsRefused() throws Exception {
        String device = """
                <primitive id="power" class="stonith" type="strip"><instance_attributes id="power-p">
                  <nvpair id="power-%1$s" name="%1$s" value="2"/></instance_attributes></primitive>
                """;
        assertThat(change(Operation.CREATE, device.formatted("swich"), false))
                .isInstanceOfSatisfying(
                        Answer.Refused.class,
                        refused -> assertThat(refused.sentence())
                                .contains("n1, n2", "power", "swich=2", "did you mean 'switch'?"));
        assertThat(change(Operation.CREATE, device.formatted("switch"), false))
                .isInstanceOfSatisfying(
                        Answer.Done.class,
                        done -> assertThat(done.warnings())
                                .singleElement()
                                .asString()
                                .contains("ipaddr is required"));
    }

    @Test
    void aNodesAttributeThatBringsABadValueIsRefused() throws Exception {
        String attribute = """
                <node id="1" uname="n1"><instance_attributes id="n1-a">
                  <nvpair id="n1-s" name="site" value="%s"/></instance_attributes></node>
                """;

        assertThat(change(Operation.MODIFY_OR_CREATE, attribute.formatted("a"), false))
                .isEqualTo(new Answer.Done("changed"));
        assertThat(asked).isEmpty();
        assertThat(change(Operation.MODIFY_OR_CREATE, attribute.formatted("b"), false))
                .isInstanceOfSatisfying(
                        Answer.Refused.class,
                        refused -> assertThat(refused.sentence()).contains("n1: mode=maybe of by"));
        assertThat(asked).noneMatch(a -> a.startsWith("n2"));
    }

    @Test
    void deletingAndWhatDidNotChangeIsNotAskedAbout() throws Exception {
        change(Operation.DELETE, "<nvpair id=\"web-m\"/>", false);
        change(Operation.DELETE, "<primitive id=\"bad\"/>", false);
        change(Operation.MODIFY, """
                <primitive id="bad"><meta_attributes id="bad-meta">
                  <nvpair id="bad-t" name="target-role" value="Stopped"/></meta_attributes></primitive>
                """, false);

        assertThat(commits).hasValue(3);
        assertThat(asked).isEmpty();
    }

    @Test
    void aScriptRefusesWhatWouldBreakARunningResourceButNotAnUndeclaredParameter() {
        assertThat(refusesWhileRunning("mode")).isTrue();
        assertThat(refusesWhileRunning("undeclared")).isFalse();
    }

    @Test
    void aSkippedValidationIsReportedAndRefusesNothing() throws Exception {
        assertThat(change(Operation.MODIFY, set("old", "skipped", "1"), false))
                .isInstanceOfSatisfying(
                        Answer.Done.class,
                        done -> assertThat(done.warnings())
                                .singleElement()
                                .asString()
                                .endsWith("old: unchecked: no view"));
    }

    @Test
    void aBuiltInAgentLearnsOfItsMetaAttributes() throws Exception {
        String primitive = """
                <primitive id="db" class="ocf" provider="test" type="Native">
                <meta_attributes id="db-m"><nvpair id="db-t" name="test-mode" value="odd"/></meta_attributes>
                </primitive>
                """;

        assertThat(change(Operation.CREATE, primitive, false)).asString().contains("Nothing was changed", "mode=odd");
    }

    @Test
    void aScriptLearnsOfItsClone() throws Exception {
        String clone = """
                <clone id="c"><meta_attributes id="c-m"><nvpair id="c-p" name="promotable" value="true"/>
                </meta_attributes><primitive id="db" class="ocf" provider="test" type="Script">
                <instance_attributes id="db-p"><nvpair id="db-r" name="replicated" value="1"/></instance_attributes>
                </primitive></clone>
                """;

        assertThat(change(Operation.CREATE, clone, false)).isEqualTo(new Answer.Done("changed"));
        assertThat(asked).contains("n1 db", "n2 db");
    }

    private boolean refusesWhileRunning(String parameter) {
        ParameterCheck.Question question = new ParameterCheck.Question(
                new ResourceId("old"),
                "ocf:test:Script",
                new TreeMap<>(Map.of(parameter, "x")),
                new TreeMap<>(),
                true,
                "",
                new TreeMap<>());
        return local(SELF)
                .check(new ParameterCheck.Sheet(List.of(question), Duration.ofSeconds(30)))
                .join()
                .get(0)
                .refuses();
    }

    @Test
    void aNewValueOfAStoredSecretIsValidated() throws Exception {
        CibRequest request = new CibRequest(
                Operation.MODIFY, "", Optional.of(Xml.parse("test", "<primitive id='vault'/>")), "ana", "systole", "");
        KeptSecrets secrets = KeptSecrets.NONE.with(new ResourceId("vault"), "mode", Optional.of("maybe"));

        Answer answer = check().before(
                        now(),
                        new Verb.ChangeConfiguration(request, "ana systole", false, secrets),
                        () -> CompletableFuture.completedFuture(new Answer.Done("changed")))
                .get(60, TimeUnit.SECONDS);

        assertThat(answer)
                .isInstanceOfSatisfying(
                        Answer.Refused.class,
                        refused -> assertThat(refused.sentence()).contains("of vault is neither on nor off"));
    }
}
