package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.Members.SELF;
import static org.systole.core.controller.Members.life;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.change.NodesChange;
import org.systole.cib.change.NodesChange.Pace;
import org.systole.cib.change.NodesChange.Replace;
import org.systole.cib.change.NodesChange.Witness;
import org.systole.cib.patch.CibPatch;
import org.systole.core.controller.event.Effect;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.codec.EntryCodec;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.machine.NodesChanges;

class NodeChangesTest {
    private static final String OPTIONS =
            "<crm_config><cluster_property_set id='o'><nvpair id='f' name='stonith-enabled'"
                    + " value='%s'/></cluster_property_set></crm_config><nodes/><resources/><constraints/>";
    private static final String NAMED = OPTIONS.formatted("false")
            .replace(
                    "<constraints/>",
                    "<constraints><rsc_location id='l' rsc='web' node='node2' score='5'/></constraints>");
    private static final String WORD = LogLevel.WORD + LogLevel.NEWEST;
    private static final NodeId NODE4 = new NodeId("node4");

    private Members members = new Members(OPTIONS.formatted("false"), WORD);
    private NodeChanges changes = new NodeChanges(members.known);

    /** What is asked for comes after what the log needs for it. */
    private List<Effect> ask(Runnable asked) {
        asked.run();
        List<Effect> all = new ArrayList<>();
        for (List<Effect> some = members.effects(); !some.isEmpty(); some = members.effects()) {
            all.addAll(some);
        }
        return all;
    }

    private List<Effect> add(NodeId node) {
        return ask(() -> changes.add(1, new Verb.AddNode(node, List.of("10.0.0.4"), "root", "test")));
    }

    private static Answer answer(List<Effect> effects) {
        return effects.stream()
                .filter(Effect.Reply.class::isInstance)
                .map(e -> ((Effect.Reply) e).answer())
                .reduce((a, b) -> b)
                .orElseThrow();
    }

    private ClusterState state() {
        ClusterState state = members.known.state;
        byte[] snapshot = StateCodec.encode(state);
        assertThat(StateCodec.encode(StateCodec.decode(snapshot))).isEqualTo(snapshot);
        return state;
    }

    private void comes(NodeId node) {
        members.apply(new Entry.Joined(1, node, life(node), 100));
        members.see(List.of(NODE1, NODE2, SELF, node));
    }

    @Test
    void aNodeVotesWhenItIsThereAndHasTheLog() {
        assertThat(answer(add(NODE4))).isInstanceOf(Answer.Done.class);
        assertThat(state().roll().voters()).containsExactly(NODE1, NODE2, SELF);
        assertThat(state().node(NODE4).life()).isEqualTo(Life.DOWN);
        assertThat(state().level()).as("nothing is lost by it").isEqualTo(LogLevel.NEWEST);
        assertThat(state().configuration().toString()).contains("uname=\"node4\"");
        assertThat(members.known.layout().majority()).isEqualTo(2);

        comes(NODE4);
        assertThat(ask(changes::decide)).as("it has said nothing yet").isEmpty();
        members.apply(new Entry.Agents(NODE4, life(NODE4), new TreeSet<>(List.of(WORD)), 100));
        ask(changes::decide);
        assertThat(state().roll().voters()).hasSize(4);
        assertThat(members.known.layout().majority()).isEqualTo(3);
        assertThat(ask(changes::decide)).isEmpty();
    }

    @Test
    void withoutAFencingDeviceItRunsNothing() {
        members = new Members(OPTIONS.formatted("true"), WORD);
        changes = new NodeChanges(members.known);
        assertThat(((Answer.Done) answer(add(NODE4))).sentence()).contains("runs no resources until");
        assertThat(state().configuration().toString()).contains("name=\"standby\" value=\"on\"");
    }

    /** The configuration was prepared for the node, or is older than its removal. */
    @ParameterizedTest
    @ValueSource(strings = {"", "type='remote'"})
    void anAddedNodeKeepsItsExistingEntry(String type) {
        members = new Members(OPTIONS.formatted("true"), LogLevel.WORD + LogLevel.NEWEST);
        changes = new NodeChanges(members.known);
        Element entry = Members.xml("<node id='7' uname='node4' " + type + "><instance_attributes id='a'>"
                + "<nvpair id='rack' name='rack' value='2'/></instance_attributes></node>");
        Element before = state().configurationDocument();
        Element configuration = state().configuration();
        Element after = before.with("epoch", "9")
                .replacing(configuration.replacing(
                        configuration.childOrEmpty("nodes").and(entry)));
        members.apply(new Entry.Configure(CibPatch.between(before, after), "root", "cibadmin", "test", 100));

        add(NODE4);

        assertThat(state().configuration().childOrEmpty("nodes").children("node"))
                .filteredOn(node -> node.attribute("uname", "").equals("node4"))
                .singleElement()
                .asString()
                .contains("id=\"7\"", "name=\"rack\"", "name=\"standby\" value=\"on\"")
                .doesNotContain("remote");
    }

    @Test
    void aWitnessIsAddedAsSuchAndNeedsNoFenceDevice() {
        members = new Members(OPTIONS.formatted("true"), LogLevel.WORD + LogLevel.NEWEST);
        changes = new NodeChanges(members.known);
        Verb.AddNode verb = new Verb.AddNode(NODE4, List.of("10.0.0.4"), true, "root", "test");

        assertThat(answer(ask(() -> changes.add(1, verb)))).isInstanceOf(Answer.Done.class);

        assertThat(state().layout().witnesses()).containsExactly(NODE4);
        assertThat(state().configuration().toString()).doesNotContain("standby");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<node id='1' uname='node1'><instance_attributes id-ref='rack'/></node></nodes>",
                "</nodes><acls><acl_role id='r'><acl_permission id='p' kind='read' reference='rack'/></acl_role></acls>"
            })
    void aNodeStaysWhileItsEntryHasAnObjectThatOthersUse(String user) {
        String nodes = "<nodes><node id='2' uname='node2'><instance_attributes id='rack'>"
                + "<nvpair id='rack-san' name='san' value='yes'/></instance_attributes></node>";
        members = new Members(OPTIONS.formatted("false").replace("<nodes/>", nodes + user), WORD);
        changes = new NodeChanges(members.known);
        isGone(NODE2);

        Answer answer = answer(ask(() -> changes.remove(1, new Verb.RemoveNode(NODE2, "root", "test"))));

        assertThat(answer).isInstanceOf(Answer.Refused.class).asString().contains("refers to 'rack'");
        assertThat(state().nodes()).containsKey(NODE2);
    }

    @Test
    void onlyWhoIsCertainlyDownIsRemoved() {
        Verb.RemoveNode verb = new Verb.RemoveNode(NODE2, "root", "test");
        assertThat(answer(ask(() -> changes.remove(1, verb)))).isInstanceOf(Answer.Refused.class);
        members.see(List.of(NODE1, SELF));
        assertThat(((Answer.Refused) answer(ask(() -> changes.remove(1, verb)))).sentence())
                .contains("only a node that is confirmed down");
        members.lost(NODE2);
        assertThat(answer(ask(() -> changes.remove(1, verb)))).isInstanceOf(Answer.Done.class);
        assertThat(state().nodes()).containsOnlyKeys(NODE1, SELF);
        assertThat(state().roll().voters()).as("not yet").hasSize(3);
        ask(changes::decide);
        assertThat(state().roll().voters()).containsExactly(NODE1, SELF);
        assertThat(state().configuration().toString()).doesNotContain("node2");
    }

    private Answer change(NodesChange change) {
        return answer(ask(() -> changes.change(1, new Verb.ChangeNodes(change, "root", "test"))));
    }

    private static Replace replace(NodeId old, NodeId next, String... addresses) {
        return new Replace(old, next, List.of(addresses), false);
    }

    private void isGone(NodeId node) {
        members.see(members.known.state.nodes().keySet().stream()
                .filter(n -> !n.equals(node))
                .toList());
        members.lost(node);
    }

    @Test
    void aMachineTakesThePlaceOfOneThatIsCertainlyDown() {
        members = new Members(NAMED, WORD);
        changes = new NodeChanges(members.known);
        assertThat(((Answer.Refused) change(replace(NODE2, NODE4, "10.0.0.4"))).sentence())
                .contains("node2 is still a member; drain it first");
        isGone(NODE2);
        assertThat(change(replace(NODE2, NODE4, "10.0.0.4"))).isInstanceOf(Answer.Done.class);
        assertThat(state().nodes()).containsOnlyKeys(NODE1, SELF, NODE4);
        assertThat(state().configuration().toString())
                .contains("node=\"node4\"")
                .doesNotContain("node2");
        ask(changes::decide);
        assertThat(state().roll().voters())
                .as("the dead machine's vote falls before the new one has its own")
                .containsExactly(NODE1, SELF);
        comes(NODE4);
        members.apply(new Entry.Agents(NODE4, life(NODE4), new TreeSet<>(List.of(WORD)), 100));
        ask(changes::decide);
        assertThat(state().roll().voters()).containsExactly(NODE1, SELF, NODE4);
    }

    @Test
    void aNewMachineMayHaveTheNameOfTheOldOne() {
        isGone(NODE2);
        assertThat(((Answer.Refused) change(replace(NODE2, NODE2))).sentence()).contains("cannot replace itself");
        assertThat(change(replace(NODE2, NODE2, "10.0.0.9"))).isInstanceOf(Answer.Done.class);
        assertThat(state().node(NODE2).isAwaited()).isTrue();
        assertThat(ask(changes::decide)).as("it keeps its vote").isEmpty();
        assertThat(state().roll().addresses()).containsEntry(NODE2, List.of("10.0.0.9"));
    }

    @Test
    void aNodeThatIsThereTakesThePlaceOfAnother() {
        members = new Members(NAMED, WORD);
        changes = new NodeChanges(members.known);
        isGone(NODE2);
        assertThat(((Answer.Refused) change(replace(NODE2, NODE4))).sentence()).contains("there is no node node4");
        assertThat(((Answer.Refused) change(replace(NODE2, NODE1, "10.0.0.1"))).sentence())
                .contains("is already a node of this cluster");
        NodeRecord before = state().node(NODE1);
        assertThat(change(replace(NODE2, NODE1))).isInstanceOf(Answer.Done.class);
        assertThat(state().node(NODE1)).isEqualTo(before);
        assertThat(state().nodes()).containsOnlyKeys(NODE1, SELF);
        assertThat(state().configuration().toString()).contains("node=\"node1\"");
    }

    @Test
    void aNodeBecomesAWitnessAndANodeAgain() {
        assertThat(change(new Witness(NODE2, true))).isInstanceOf(Answer.Refused.class);
        isGone(NODE2);
        assertThat(change(new Witness(NODE2, true))).isInstanceOf(Answer.Done.class);
        TreeSet<String> offered = new TreeSet<>(List.of(WORD, "ocf:heartbeat:Dummy", Capabilities.WATCHDOG + "9000"));
        comes(NODE2);
        members.apply(new Entry.Agents(NODE2, life(NODE2), offered, 100));
        assertThat(state().node(NODE2).agents()).containsExactlyInAnyOrder(WORD, Capabilities.WITNESS);
        assertThat(state().node(NODE2).witness()).isTrue();

        isGone(NODE2);
        assertThat(state().node(NODE2).life()).as("it ran nothing").isEqualTo(Life.DOWN);
        assertThat(change(new Witness(NODE2, false))).isInstanceOf(Answer.Done.class);
        comes(NODE2);
        members.apply(new Entry.Agents(NODE2, life(NODE2), offered, 100));
        assertThat(state().node(NODE2).agents()).isEqualTo(offered);
    }

    @Test
    void aRefusalIsRepeatedOnlyWhileTheNodeMayStillGoDown() {
        assertThat(((Answer.Refused) change(new Witness(NODE2, true))).code()).isEqualTo(Requests.NOT_NOW);
        isGone(NODE2);

        Verb.RemoveNode unknown = new Verb.RemoveNode(NODE4, "root", "test");
        assertThat(List.of(
                        change(new Witness(NODE4, true)),
                        change(replace(NODE2, NODE2)),
                        answer(ask(() -> changes.remove(1, unknown)))))
                .allSatisfy(
                        answer -> assertThat(((Answer.Refused) answer).code()).isEqualTo(107));
    }

    private void says(NodeId node, String... words) {
        TreeSet<String> offered = new TreeSet<>(List.of(words));
        offered.add(WORD);
        members.apply(new Entry.Agents(node, life(node), offered, 100));
    }

    @Test
    void whileTimesChangeTheLongestCount() {
        String watchdog = Capabilities.WATCHDOG + 21_000; // 10 s, two deadtimes of 3 s, and 5 s
        Pace slow = new Pace(1000, 10_000);
        for (NodeId node : List.of(NODE1, NODE2, SELF)) {
            says(node, watchdog, Capabilities.word(new Pace(500, 3000)));
        }
        assertThat(change(slow)).isInstanceOf(Answer.Done.class);
        assertThat(NodesChanges.certainlyOffMillis(state(), NODE1)).hasValue(35_000);
        assertThat(((Answer.Refused) change(new Pace(500, 3000))).sentence())
                .contains("node1 has not applied the last change");

        for (NodeId node : List.of(NODE1, NODE2, SELF)) {
            says(node, Capabilities.WATCHDOG + 35_000, Capabilities.word(slow));
        }
        assertThat(NodesChanges.certainlyOffMillis(state(), NODE1)).hasValue(35_000);
        assertThat(NodesChanges.inStep(state())).isTrue();
        assertThat(change(new Pace(500, 3000))).isInstanceOf(Answer.Done.class);
        assertThat(NodesChanges.certainlyOffMillis(state(), NODE1))
                .as("it may still go by the old ones")
                .hasValue(35_000);
    }

    @Test
    void aNameThatIsTakenStaysWhereItIs() {
        NodeRecord before = state().node(NODE2);
        assertThat(((Answer.Refused) answer(add(NODE2))).sentence()).contains("is already a node of this cluster");
        assertThat(state().node(NODE2)).isEqualTo(before);
    }

    @Test
    void anEntrySaysWhoseVotesCount() {
        Entry voters = new Entry.Voters(1, new TreeSet<>(List.of(NODE1, SELF)), 100);
        assertThat(EntryCodec.votersAfter(EntryCodec.encode(voters))).contains(List.of(NODE1, SELF));
        assertThat(EntryCodec.votersAfter(EntryCodec.encode(new Entry.Barrier(1, SELF, 100))))
                .isEmpty();
    }

    @Test
    void aRegisteredWorkerIsNotAnnouncedAsNew() {
        members = new Members(NAMED, LogLevel.WORD + LogLevel.NEWEST);
        changes = new NodeChanges(members.known);
        NodesChange add = new NodesChange.AddWorkers(List.of(NODE4), true);

        assertThat(change(add).toString()).contains("node4 may join", "--new");
        assertThat(change(add).toString()).contains("node4 is already a worker").doesNotContain("--new");
    }

    @Test
    void aRefusedWorkerIsNotRetried() {
        Verb.ChangeNodes request =
                new Verb.ChangeNodes(new NodesChange.AddWorkers(List.of(NODE1), false), "root", "test");
        assertThat(answer(ask(() -> changes.change(1, request))))
                .isInstanceOfSatisfying(
                        Answer.Refused.class,
                        refused -> assertThat(refused.code()).isEqualTo(78));
    }

    @Test
    void aNameThatDiffersFromAnotherOnlyInCaseIsRefused() {
        members = new Members(NAMED, LogLevel.WORD + LogLevel.NEWEST);
        changes = new NodeChanges(members.known);
        NodeId upper = new NodeId("NODE1");
        isGone(NODE2);

        assertThat(List.of(
                        answer(add(upper)),
                        change(new NodesChange.AddWorkers(List.of(upper), false)),
                        change(new NodesChange.AddWorkers(List.of(NODE4, new NodeId("Node4")), false)),
                        change(replace(NODE2, upper, "10.0.0.4"))))
                .allSatisfy(answer -> assertThat(answer)
                        .isInstanceOfSatisfying(
                                Answer.Refused.class,
                                refused -> assertThat(refused.sentence()).contains("only in letter case")));

        assertThat(state().nodes()).containsOnlyKeys(NODE1, NODE2, SELF);
        assertThat(change(replace(NODE2, new NodeId("NODE2"), "10.0.0.4"))).isInstanceOf(Answer.Done.class);
    }
}
