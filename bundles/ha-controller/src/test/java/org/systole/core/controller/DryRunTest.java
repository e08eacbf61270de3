package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.change.NodesChange;
import org.systole.core.controller.forecast.Forecaster;
import org.systole.core.request.Verb;
import org.systole.core.state.Entry;

class DryRunTest {
    @Test
    void absentWorkersDoNotCountAgainstTheQuorum() {
        Members cluster = new Members("<crm_config/><nodes/><resources/><constraints/>");
        List<NodeId> workers = List.of(new NodeId("w1"), new NodeId("w2"), new NodeId("w3"));
        cluster.apply(new Entry.ChangeNodes(new NodesChange.AddWorkers(workers, true), "root", "test", 100));
        assertThat(cluster.known.state.roll().workers()).hasSize(3);
        assertThat(cluster.known.state.roll().called())
                .as("the log names the voters")
                .isFalse();

        assertThat(new Forecaster(cluster.known.state, cluster.known.view, 100)
                        .refusal(new Verb.Drain(Members.NODE1, "test")))
                .isEmpty();
    }
}
