package org.systole.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.transport.LostNetwork;
import org.systole.core.worker.WorkerProtocol.Condition;

class WorkerConditionsTest {
    private static final NodeId SELF = new NodeId("a");

    private final WorkerConditions conditions = new WorkerConditions(SELF, List.of("eth0", "eth1"));

    @Test
    void aFailedSwitchIsOneLossForAllVotersAndWorkersInTheView() {
        List<NodeId> workers =
                IntStream.range(10, 40).mapToObj(n -> new NodeId("io" + n)).toList();
        workers.forEach(worker -> conditions.report(worker, new Condition(List.of(), List.of("a1", "b0"))));
        conditions.update(workers.subList(1, 30), () -> List.of("", "a1"));

        LostNetwork amongVoters = new LostNetwork(SELF, "eth1", false, new TreeSet<>(Set.of(new NodeId("b"))), true);
        assertThat(conditions.lostNetworks(List.of(amongVoters)))
                .extracting(LostNetwork::sentence)
                .singleElement()
                .asString()
                .startsWith("eth1 has lost the connection between a and b")
                .contains("io[11-39]");
    }

    @Test
    void aWorkerThatHasNotReportedIsNotKnownToHaveAnyKey() {
        NodeId silent = new NodeId("io1");
        NodeId current = new NodeId("io2");
        conditions.report(current, new Condition(List.of("old", "new"), List.of()));

        assertThat(conditions.withoutAnyOf(List.of("new"), Stream.of(silent, current)))
                .containsExactly(silent);
    }
}
