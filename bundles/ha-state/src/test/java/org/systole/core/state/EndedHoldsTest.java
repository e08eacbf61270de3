package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.patch.CibPatch;
import org.systole.core.model.Incarnation;
import org.systole.core.state.machine.MovesByHand;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.OperationRecord.Ended;

class EndedHoldsTest {
    private StateBuilder cluster = running(StateBuilder.cluster("n1", "n2", "n3"), LogLevel.NEWEST);

    private static StateBuilder running(StateBuilder seeded, int level) {
        return seeded.joined("n1")
                .joined("n2")
                .joined("n3")
                .knowing(level)
                .absent("web", "n1", "n2", "n3")
                .started("web", "n1");
    }

    private void maintenance(String node, boolean on) {
        cluster.apply(new Entry.SetAttribute(new NodeId(node), "maintenance", Optional.of("" + on), 100));
    }

    @Test
    void theEndOfTheHoldCausesAProbeOnAllNodes() {
        maintenance("n1", true);
        assertThat(cluster.known("web", "n2")).isEqualTo(Known.STOPPED);

        maintenance("n1", false);

        assertThat(cluster.known("web", "n1")).isEqualTo(Known.UNKNOWN);
        assertThat(cluster.known("web", "n2")).isEqualTo(Known.UNHEARD);
    }

    @Test
    void aResourceMayHaveMovedUntilItIsFound() {
        maintenance("n1", true);
        maintenance("n1", false);
        cluster.restored().absent("web", "n1");
        assertThat(mayHaveMovedTo("n2")).isTrue();

        cluster.intent("monitor", "web", "n3").result("web", "n3", 0);

        assertThat(mayHaveMovedTo("n2")).isFalse();
    }

    @Test
    void aResourceHasNotMovedToANodeThatLackedItsSoftware() {
        cluster.intent("monitor", "web", "n2").result("web", "n2", 5);

        maintenance("n1", true);
        maintenance("n1", false);

        assertThat(mayHaveMovedTo("n2")).isFalse();
        assertThat(mayHaveMovedTo("n3")).isTrue();
    }

    @Test
    void aDeletedResourceLeavesNoRecordWhereItWasStopped() {
        maintenance("n2", true);
        maintenance("n2", false);

        Element before = cluster.state().configurationDocument();
        Element after = before.replacing(before.childOrEmpty("configuration").replacing(Element.of("resources")));
        cluster.apply(new Entry.Configure(CibPatch.between(before, after), "", "", "", 100));

        assertThat(cluster.node("n2").resources()).isEmpty();
    }

    private boolean mayHaveMovedTo(String node) {
        return MovesByHand.mayHaveArrived(cluster.state(), cluster.node(node), new ResourceId("web"));
    }

    @Test
    void theHoldOfAnotherNodeConcernsOnlyThatNode() {
        maintenance("n2", true);
        maintenance("n2", false);

        assertThat(cluster.known("web", "n2")).isEqualTo(Known.UNHEARD);
        assertThat(cluster.known("web", "n3")).isEqualTo(Known.STOPPED);
    }

    @Test
    void aFailedProbeOnANodeThatStaysInMaintenanceBlocksNothing() {
        maintenance("n1", true);
        maintenance("n2", true);
        maintenance("n1", false);

        cluster.restored().intent("monitor", "web", "n2").result("web", "n2", 1);
        cluster.intent("monitor", "web", "n3").result("web", "n3", 1);

        assertThat(cluster.known("web", "n2")).isEqualTo(Known.STOPPED);
        assertThat(cluster.known("web", "n3")).isEqualTo(Known.FAILED_PROMOTED);
    }

    @Test
    void aLastingFailureOutlastsTheProbeOfANodeWithoutTheAgent() {
        cluster.intent("stop", "web", "n2").result("web", "n2", 1);
        cluster.intent("stop", "web", "n2").result("web", "n2", 0);
        NodeRecord before = cluster.node("n2");
        maintenance("n1", true);
        maintenance("n1", false);
        assertThat(cluster.known("web", "n2")).isEqualTo(Known.UNKNOWN);
        cluster.intent("monitor", "web", "n1").result("web", "n1", 0);

        Incarnation life = before.incarnation().orElseThrow();
        ResourceId web = new ResourceId("web");
        cluster.apply(new Entry.Agents(before.node(), life, StateBuilder.published(), 100));
        cluster.restored().intent("monitor", "web", "n2");
        IntentId probe =
                cluster.node("n2").resources().get(web).pending().orElseThrow().id();
        Entry.Result notRun = new Entry.Result(web, "monitor", 0, probe, true, Ended.NOT_INSTALLED, 5, "", "", 0);
        cluster.apply(new Entry.Results(before.node(), life, List.of(notRun), 100));

        assertThat(cluster.known("web", "n2")).isEqualTo(Known.STOPPED);
        assertThat(cluster.node("n2").resources().get(web).history())
                .isEqualTo(before.resources().get(web).history());
    }

    @Test
    void aFailedProbeDoesNotReplaceALastingFailure() {
        cluster.intent("stop", "web", "n2").result("web", "n2", 1);
        cluster.intent("stop", "web", "n2").result("web", "n2", 0);
        maintenance("n1", true);
        maintenance("n1", false);

        cluster.intent("monitor", "web", "n2").result("web", "n2", 1);

        assertThat(cluster.node("n2").resources().get(new ResourceId("web")).history())
                .extractingByKeys("web_last_failure_0", "web_last_0")
                .extracting(OperationRecord::operation)
                .containsExactly("stop", "monitor");
    }

    @Test
    void aProbeInProgressIsRepeatedUnlessItFindsTheResource() {
        maintenance("n1", true);
        cluster.intent("monitor", "web", "n2").intent("monitor", "web", "n3");
        maintenance("n1", false);

        cluster.restored().result("web", "n2", 7).result("web", "n3", 0);

        assertThat(cluster.known("web", "n2")).isEqualTo(Known.UNHEARD);
        assertThat(cluster.known("web", "n3")).isEqualTo(Known.STARTED);
        assertThat(cluster.absent("web", "n2").known("web", "n2")).isEqualTo(Known.STOPPED);
    }

    @Test
    void nothingIsDiscardedBesideAnEarlierRelease() {
        cluster = running(StateBuilder.ofEarlierVersion("n1", "n2", "n3"), LogLevel.OLDEST_PEER);

        maintenance("n1", true);
        maintenance("n1", false);

        assertThat(cluster.known("web", "n2")).isEqualTo(Known.STOPPED);
    }
}
