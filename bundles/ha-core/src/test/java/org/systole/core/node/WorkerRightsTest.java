package org.systole.core.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibRequest;
import org.systole.cib.Xml;
import org.systole.cib.view.resource.Definition;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.rpc.VerbCodec;
import org.systole.core.plugin.PluginChange;
import org.systole.core.plugin.PluginSet;
import org.systole.core.request.Caller;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.codec.EntryCodec;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;

/** The workers w and peer share the promotable clone of db. */
class WorkerRightsTest {
    private static final NodeId WORKER = new NodeId("w");
    private static final NodeId OTHER = new NodeId("other");
    private static final ResourceId DB = new ResourceId("db");
    private static final Incarnation INCARNATION = new Incarnation("uuid", "boot", 1);
    private static final long NOW = 1000;
    private static final String CIB = """
            <cib><configuration><crm_config/>
            <nodes><node id='w' uname='w'/><node id='peer' uname='peer'/><node id='other' uname='other'/></nodes>
            <resources>
              <clone id='c'><meta_attributes id='m'><nvpair id='p' name='promotable' value='true'/></meta_attributes>
                <primitive id='db' class='ocf' provider='x' type='Y'/></clone>
              <primitive id='pdu' class='stonith' type='Z'><instance_attributes id='i'>
                <nvpair id='pw' name='password' value='hidden'/></instance_attributes></primitive>
            </resources><constraints>
              <rsc_location id='l1' rsc='c' node='w' score='1' resource-discovery='exclusive'/>
              <rsc_location id='l2' rsc='c' node='peer' score='1' resource-discovery='exclusive'/>
            </constraints></configuration></cib>
            """;

    private final WorkerRights rights = new WorkerRights(() -> NOW, () -> 0);
    private final List<byte[]> forwarded = new ArrayList<>();
    private ClusterState state;

    @BeforeEach
    void seed() throws Xml.Malformed {
        seed(CIB);
    }

    private void seed(String cib) throws Xml.Malformed {
        Entry seed = new Entry.Seed("id", Xml.parse("cib", cib), List.of(WORKER, new NodeId("peer"), OTHER), 1);
        state = Applier.apply(ClusterState.empty(), new Position(1, 1), seed).state();
    }

    private String ask(byte kind, byte[] body) throws IOException {
        CompletableFuture<byte[]> response = rights.handle(WORKER, state, Dispatch.prefixed(kind, body), request -> {
            forwarded.add(Arrays.copyOfRange(request, 1, request.length));
            return CompletableFuture.completedFuture("forwarded".getBytes(UTF_8));
        });
        return new String(response.join(), UTF_8);
    }

    private String ask(Verb verb) throws IOException {
        return ask(Dispatch.VERB, VerbCodec.encode(verb));
    }

    private String change(CibRequest.Operation operation, String target, String xml) throws IOException, Xml.Malformed {
        return ask(new Verb.ChangeConfiguration(
                new CibRequest(operation, target, Optional.of(Xml.parse("test", xml)), "root", "test", ""), "test"));
    }

    @Test
    void otherKindsOfMessageAreRefused() {
        for (int kind = Byte.MIN_VALUE; kind <= Byte.MAX_VALUE; kind++) {
            byte refused = (byte) kind;
            if ("EVHTZpx".indexOf(kind) < 0) {
                assertThatIOException().isThrownBy(() -> ask(refused, ("F" + "0".repeat(68)).getBytes(UTF_8)));
            }
        }
        assertThat(forwarded).isEmpty();
    }

    @Test
    void aJarIsDownloadedOnlyByItsChecksum() throws IOException {
        assertThat(ask(Dispatch.JARS, ("G" + "0".repeat(68)).getBytes(UTF_8))).isEqualTo("forwarded");
        assertThatIOException().isThrownBy(() -> ask(Dispatch.JARS, ("G../" + "0".repeat(65)).getBytes(UTF_8)));
    }

    @Test
    void entriesAboutOthersAreRefused() throws IOException {
        for (Entry entry : List.of(
                new Entry.Results(OTHER, INCARNATION, List.of(), NOW),
                new Entry.Agents(OTHER, INCARNATION, new TreeSet<>(List.of(LogLevel.WORD + LogLevel.NEWEST)), NOW),
                new Entry.Agents(WORKER, INCARNATION, new TreeSet<>(), NOW),
                new Entry.SetAttribute(OTHER, "terminate", Optional.of("true"), NOW),
                new Entry.SetAttribute(WORKER, "a", Optional.of("x".repeat(WorkerAttributes.MAX_CHARACTERS)), NOW),
                new Entry.CleanUp(DB, Optional.empty(), NOW),
                new Entry.ConfirmDown(OTHER, "w", NOW),
                new Entry.FenceRequest(OTHER, "off", "w", "", NOW),
                new Entry.FenceResult(OTHER, new IntentId(1, 0), WORKER, Fencing.Outcome.CONFIRMED, "", NOW),
                new Entry.FenceResult(WORKER, new IntentId(1, 0), WORKER, Fencing.Outcome.CONFIRMED, "", NOW),
                new Entry.Secret(DB, "password", Optional.of("x"), NOW),
                new Entry.Voters(1, new TreeSet<>(List.of(WORKER)), NOW),
                new Entry.Plugins(new PluginChange.Start("id", PluginSet.of("name", Optional.empty())), NOW))) {
            assertThat(ask(Dispatch.ENTRY, EntryCodec.encode(entry))).contains("permission denied");
        }
        assertThat(forwarded).isEmpty();
    }

    /** The state machine accepts a result from any node, because the coordinator also ends abandoned attempts. */
    @Test
    void aWorkerCannotEndTheAttemptToFenceIt() throws IOException {
        FencingOrder order = new FencingOrder(
                WORKER, Optional.of(INCARNATION), "off", List.of("pdu"), OTHER, INCARNATION, 1000, "lost", "root", NOW);
        long index = 1;
        for (Entry entry : List.of(
                new Entry.Barrier(1, OTHER, NOW),
                new Entry.Joined(1, OTHER, INCARNATION, NOW),
                new Entry.Joined(1, WORKER, INCARNATION, NOW),
                new Entry.Lost(1, WORKER, Optional.of(INCARNATION), "is absent", NOW),
                new Entry.FenceIntent(1, order))) {
            state = Applier.apply(state, new Position(1, ++index), entry).state();
        }
        IntentId attempt = state.fencings().get(WORKER).id();
        for (NodeId executor : List.of(WORKER, OTHER)) {
            Entry result = new Entry.FenceResult(WORKER, attempt, executor, Fencing.Outcome.CONFIRMED, "", NOW);
            assertThat(ask(Dispatch.ENTRY, EntryCodec.encode(result))).contains("permission denied");
        }
    }

    private void publishUnrecorded(String... resources) {
        TreeSet<String> words = new TreeSet<>(List.of(LogLevel.WORD + LogLevel.NEWEST));
        Arrays.stream(resources).forEach(resource -> words.add("systole:unrecorded:" + resource));
        long index = 1;
        for (Entry entry : List.of(
                new Entry.Barrier(1, OTHER, NOW),
                new Entry.Joined(1, WORKER, INCARNATION, NOW),
                new Entry.Agents(WORKER, INCARNATION, words, NOW))) {
            state = Applier.apply(state, new Position(1, ++index), entry).state();
        }
    }

    private String schedule(String operation, String resource, NodeId node, Definition definition) throws IOException {
        Intent intent = new Intent(
                operation,
                new ResourceId(resource),
                node,
                INCARNATION,
                Integer.MAX_VALUE,
                7,
                "forged",
                NOW,
                "",
                Optional.empty(),
                Optional.of(definition));
        return ask(Dispatch.ENTRY, EntryCodec.encode(new Entry.Intents(1, List.of(intent), NOW)));
    }

    @ParameterizedTest
    @CsvSource({"false, old", "true,"})
    void aWorkerSchedulesOnlyProbesOfItsUnrecordedResources(boolean migrates, String expectedValue)
            throws IOException, Xml.Malformed {
        seed(CIB.replace("name='promotable' value='true'", "name='allow-migrate' value='" + migrates + "'"));
        Definition own = new Definition("ocf:x:Y", new TreeMap<>(Map.of("name", "old")));
        assertThat(schedule("monitor", "db", WORKER, own)).contains("permission denied");
        publishUnrecorded("db", "pdu", "unknown");
        assertThat(List.of(
                        schedule("start", "db", WORKER, own),
                        schedule("monitor", "db", OTHER, own),
                        schedule("monitor", "pdu", WORKER, own),
                        schedule("monitor", "unknown", WORKER, own)))
                .allMatch(answer -> answer.contains("permission denied"));

        assertThat(schedule("monitor", "db", WORKER, own)).isEqualTo("forwarded");
        Intent probe =
                ((Entry.Intents) EntryCodec.decode(forwarded.get(0))).intents().get(0);
        assertThat(probe.definition().orElseThrow().parameters().get("name")).isEqualTo(expectedValue);
        assertThat(probe.digest()).isNotEqualTo("forged");
        assertThat(probe.timeoutMillis()).isLessThan(Integer.MAX_VALUE);
    }

    @Test
    void anEntryCannotAdvanceTheClusterTime() throws IOException {
        ask(Dispatch.ENTRY, EntryCodec.encode(new Entry.Results(WORKER, INCARNATION, List.of(), 2 * NOW)));
        assertThat(EntryCodec.decode(forwarded.get(0)))
                .isEqualTo(new Entry.Results(WORKER, INCARNATION, List.of(), NOW));
    }

    @Test
    void aUsersNameAddsNoRight() throws IOException {
        Caller caller = Caller.user("ana", List.of(Caller.MEMBERS));
        assertThat(ask(new Verb.OnBehalf(new Verb.Drain(OTHER, "test"), caller)))
                .contains("permission denied");
        ask(new Verb.OnBehalf(new Verb.Drain(WORKER, "test"), caller));
        assertThat(VerbCodec.verb(forwarded.get(0))).isInstanceOf(Verb.OnBehalf.class);
    }

    @ParameterizedTest
    @CsvSource({
        "w, anything, forwarded",
        "peer, master-db, forwarded",
        "peer, db-status, forwarded",
        "peer, standby, permission denied",
        "other, master-db, permission denied"
    })
    void attributesOfPeersMustBelongToASharedClone(String node, String name, String outcome)
            throws IOException, Xml.Malformed {
        assertThat(ask(new Verb.SetTransientAttribute(new NodeId(node), name, Optional.of("1"), "test")))
                .contains(outcome);
        assertThat(change(
                        CibRequest.Operation.CREATE,
                        "//node[@id='" + node + "']",
                        "<instance_attributes id='s'><nvpair id='n' name='" + name
                                + "' value='1'/></instance_attributes>"))
                .contains(outcome);
    }

    @ParameterizedTest
    @CsvSource({
        "db, peer, db-lsn, forwarded",
        "db, peer, lsn, permission denied",
        "db, other, db-lsn, permission denied",
        "mailbox, peer, mailbox-state, forwarded",
        "mailbox, peer, mailbox-lease, permission denied",
        "dead, peer, dead-links, permission denied",
        "by, peer, by-hand-web, permission denied",
        "shared, peer, shared-file:/etc/a, permission denied"
    })
    void privateAttributesFollowTheSameRuleExceptThoseOfSystole(String id, String node, String name, String outcome)
            throws IOException, Xml.Malformed {
        seed(CIB.replace("id='db'", "id='" + id + "'"));
        assertThat(ask(new Verb.SetTransientAttribute(
                        new NodeId(node), NodeRecord.PRIVATE + name, Optional.of("1"), "test")))
                .contains(outcome);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "//crm_config | <cluster_property_set id='s'><nvpair id='n' name='db_REPL_INFO' value='1'/></cluster_property_set> | forwarded",
                "//crm_config | <cluster_property_set id='s'><nvpair id='n' name='stonith-enabled' value='0'/></cluster_property_set> | denied",
                "//node[@id='w'] | <instance_attributes id-ref='i'/> | denied",
                "//resources | <primitive id='n' class='ocf' provider='x' type='Y'/> | denied"
            })
    void nothingElseInTheConfigurationChanges(String target, String xml, String outcome)
            throws IOException, Xml.Malformed {
        assertThat(change(CibRequest.Operation.CREATE, target, xml)).contains(outcome);
    }

    @Test
    void aDryRunIsRefusedWhereTheRequestWouldBe() {
        assertThat(WorkerRights.refusal(WORKER, state, new Verb.Drain(WORKER, "test")))
                .isEmpty();
        for (Verb verb : List.of(new Verb.Drain(OTHER, "test"), new Verb.CheckTargets(List.of(), "test"))) {
            assertThat(WorkerRights.refusal(WORKER, state, verb))
                    .get()
                    .asString()
                    .contains("permission denied");
        }
    }

    @Test
    void anXPathCannotTestASecret() throws IOException, Xml.Malformed {
        String set = "<instance_attributes id='s'><nvpair id='n' name='a' value='1'/></instance_attributes>";
        String target = "//node[@id='w'][//nvpair[@value='%s']]";
        assertThat(change(CibRequest.Operation.CREATE, target.formatted("hidden"), set))
                .contains("refused");
        assertThat(change(CibRequest.Operation.CREATE, target.formatted("***"), set))
                .isEqualTo("forwarded");
    }

    @Test
    void changesOfPermanentAttributesAreLimited() throws IOException, Xml.Malformed {
        for (int i = 0; i < 2 * WorkerRights.CHANGE_BURST; i++) {
            change(CibRequest.Operation.CREATE, "//node[@id='w']", "<utilization id='u'/>");
        }
        assertThat(forwarded).hasSize(WorkerRights.CHANGE_BURST);
    }
}
