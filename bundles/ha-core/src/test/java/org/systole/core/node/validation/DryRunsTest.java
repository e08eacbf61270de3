package org.systole.core.node.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.machine.Applier;

class DryRunsTest {
    private static final NodeId SELF = new NodeId("n1");
    private static final NodeId PEER = new NodeId("n2");

    private static Answer confirmationWithoutQuorum(boolean twoNode) {
        Element cib = CheckedCluster.xml("<cib><configuration><crm_config><cluster_property_set id='o'>"
                + "<nvpair id='t' name='two-node' value='" + twoNode + "'/>"
                + "</cluster_property_set></crm_config></configuration></cib>");
        Entry seed = new Entry.Seed("id", cib, List.of(SELF, PEER), 100, LogLevel.NEWEST);
        ClusterState state =
                Applier.apply(ClusterState.empty(), new Position(1, 1), seed).state();
        View view = new View(1, new TreeMap<>());
        NodeSnapshot now = new NodeSnapshot(
                SELF, state, view, Leadership.NONE, false, Optional.empty(), List.of(), 100, new Votes(1, 2));
        return new DryRuns(null).answer(now, new Verb.ConfirmDown(PEER, "root")).join();
    }

    @Test
    void withoutQuorumOnlyTwoNodeModeAcceptsAConfirmation() {
        assertThat(confirmationWithoutQuorum(true)).isInstanceOf(Answer.Done.class);
        assertThat(confirmationWithoutQuorum(false)).isInstanceOf(Answer.Refused.class);
    }
}
