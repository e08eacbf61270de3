package org.systole.core.node.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.patch.CibPatch;
import org.systole.cib.view.resource.Definition;
import org.systole.core.command.LocalAgents.Call;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.node.rpc.Requester;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.OperationRecord.Ended;

/** An operator cannot start by hand what runs, or may be started, on another node. */
class StartByHandTest {
    private static final NodeId HERE = new NodeId("here");
    private static final NodeId THERE = new NodeId("there");
    private static final ResourceId WEB = new ResourceId("web");

    private ClusterState state = ClusterState.empty();
    private long index;

    StartByHandTest() throws Xml.Malformed {
        apply(new Entry.Barrier(1, HERE, 100));
        apply(new Entry.Seed("id", Xml.parse("test", """
                        <cib epoch="1"><configuration><crm_config/><nodes/><resources>
                        <primitive id="web" class="ocf" provider="x" type="Y"><meta_attributes id="m">
                        <nvpair id="n" name="target-role" value="Stopped"/></meta_attributes></primitive>
                        </resources><constraints/></configuration><status/></cib>
                        """), List.of(HERE, THERE), 100));
        for (NodeId node : List.of(HERE, THERE)) {
            apply(new Entry.Joined(1, node, life(node), 100));
            apply(new Entry.Agents(
                    node, life(node), new TreeSet<>(List.of("ocf:x:Y", LogLevel.WORD + LogLevel.NEWEST)), 100));
            probed(node, 7);
        }
    }

    private static Incarnation life(NodeId node) {
        return new Incarnation("uuid-" + node, "boot", 1);
    }

    private void apply(Entry entry) {
        state = Applier.apply(state, new Position(1, ++index), entry).state();
    }

    private void probed(NodeId node, int rc) {
        apply(new Entry.Intents(1, List.of(new Intent("monitor", WEB, node, life(node), 1000, 7, "", 100)), 100));
        apply(new Entry.Results(
                node,
                life(node),
                List.of(new Entry.Result(WEB, "monitor", 0, new IntentId(index, 0), false, Ended.DONE, rc, "", "", 1)),
                101));
    }

    private StartByHand start() {
        Requester cluster = new Requester((verb, patience) -> {
            Verb.SetTransientAttribute a = (Verb.SetTransientAttribute) verb;
            apply(new Entry.SetAttribute(a.node(), a.name(), a.value(), 102));
            return CompletableFuture.completedFuture(new Answer.Done("done"));
        });
        Call call = new Call(
                Operation.START,
                WEB,
                new Definition("ocf:x:Y", new TreeMap<>()),
                new TreeMap<>(),
                0,
                Duration.ofSeconds(1),
                true);
        return new StartByHand(
                call,
                () -> new NodeSnapshot(
                        HERE,
                        state,
                        new View(1, new TreeMap<>()),
                        Leadership.NONE,
                        true,
                        Optional.empty(),
                        List.of(),
                        102,
                        new Votes(1, 1)),
                cluster);
    }

    @Test
    void itMayWhereItRunsNowhere() {
        StartByHand start = start();
        assertThat(start.refusal()).isEmpty();
        start.end();
        assertThat(state.node(HERE).attributes()).isEmpty();
    }

    @Test
    void itMustNotWhileItRunsElsewhere() {
        probed(THERE, 0);
        assertThat(start().refusal())
                .hasValueSatisfying(why -> assertThat(why).contains("there", "must stop there first"));
    }

    @Test
    void itMustNotWhileTheOtherNodeMayHaveIt() {
        apply(new Entry.Lost(1, THERE, Optional.of(life(THERE)), "a test", 102));
        assertThat(start().refusal()).hasValueSatisfying(why -> assertThat(why).contains("fenced"));
    }

    /** The earlier probe has found it stopped here, but no probe would follow the start. */
    @Test
    void aStartOutsideTheScopeIsRefused() throws Xml.Malformed {
        Element location = Xml.parse(
                "test", "<rsc_location id='l' rsc='web' node='there' score='1' resource-discovery='exclusive'/>");
        Element before = state.configurationDocument();
        Element after = before.mapChildren(configuration -> configuration.mapChildren(
                section -> section.name().equals("constraints") ? section.and(location) : section));
        apply(new Entry.Configure(CibPatch.between(before, after), "ana", "cibadmin", "test", 102));
        assertThat(start().refusal())
                .hasValueSatisfying(why -> assertThat(why).contains("here is not in the scope of web"));
    }

    @Test
    void ofTwoOperatorsOneIsRefused() {
        apply(new Entry.SetAttribute(THERE, "systole:private:by-hand-web", Optional.of("1"), 102));
        assertThat(start().refusal()).contains("the same manual operation is in progress on there");
    }
}
