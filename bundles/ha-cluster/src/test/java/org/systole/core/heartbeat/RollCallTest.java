package org.systole.core.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.core.heartbeat.Detector.Loss;

/** Large clusters, in which n1, n2 and n3 are the lookouts and the others have come to rest. */
class RollCallTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N6 = new NodeId("n6");
    private static final NodeId N7 = new NodeId("n7");

    private static Wires atRest(int nodes) {
        Wires wires = new Wires(nodes, Wires.ALL, 1);
        wires.run(10_000);
        assertThat(wires.judged.get(N6).spared()).hasSize(nodes - 4).doesNotContain(N1, N2);
        assertThat(wires.judged.get(N1).spared()).isEmpty();
        return wires;
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 16, 32})
    @Tag("extended")
    void eachNodeAddsAsManyHeartbeatsAsAnyBeforeIt(int nodes) {
        Wires wires = atRest(nodes);
        long before = wires.frames;
        int seconds = 2 * nodes;

        for (int second = 0; second < seconds; second++) {
            wires.run(1000);
            assertThat(wires.judged.values())
                    .allSatisfy(j -> assertThat(j.losses()).isEmpty());
        }

        // To and from three lookouts ten times a second, and the roll calls; from all to all it were 70, 150 and 310.
        assertThat((wires.frames - before) / Wires.NETWORKS / seconds / nodes).isBetween(40L, 65L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n7"})
    void aMachineWithoutPowerIsCondemnedByAllWithinASecond(String name) {
        Wires wires = atRest(16);
        wires.off.add(new NodeId(name));

        wires.run(400);
        assertThat(wires.condemned()).isEmpty();
        wires.run(600);
        assertThat(wires.judged.values())
                .allSatisfy(j -> assertThat(j.condemned()).containsExactly(new NodeId(name)));
    }

    @Test
    void whoTheLookoutsKnowToBeIrregularGetsMoreTime() {
        Wires wires = atRest(16);
        Set<String> pause = Set.of("n7>n1/0", "n7>n1/1", "n7>n2/0", "n7>n2/1");
        wires.cut.addAll(pause);
        wires.run(800);
        wires.cut.removeAll(pause);
        wires.run(6000);
        wires.off.add(N7);

        wires.run(1300);
        assertThat(wires.judged.get(N6).gone()).containsExactly(N7);
        assertThat(wires.condemned()).isEmpty();
        wires.run(1000);
        assertThat(wires.condemned()).containsExactly(N7);
    }

    @Test
    void allGoAroundAPulledCableAndComeToRestWhenItIsBack() {
        Wires wires = atRest(9);
        wires.cable(N7, 0, true, true, false);

        wires.run(2000);
        assertThat(wires.condemned()).isEmpty();
        assertThat(wires.judged.get(N6).losses()).containsExactly(new Detector.Loss(N7, 0));
        assertThat(wires.judged.get(N7).losses()).hasSize(8);

        wires.cable(N7, 0, true, true, true);
        wires.run(7000);
        assertThat(wires.judged.values()).allSatisfy(j -> assertThat(j.losses()).isEmpty());
        assertThat(wires.judged.get(N6).spared()).contains(N7);
    }

    @Test
    void whatFailsBetweenTwoThatAreNoLookoutsShowsAtTheNextRollCall() {
        Wires wires = atRest(9);
        wires.cut.add("n7>n6/0");

        wires.run(9000 + 2000);

        assertThat(wires.judged.get(N6).losses()).containsExactly(new Loss(N7, 0));
        assertThat(wires.judged.get(N7).losses()).containsExactly(new Loss(N6, 0));
    }

    @Test
    void doubtsFromElsewhereAreHeardByAll() {
        Wires wires = atRest(9);
        wires.detectors.get(N7).doubts(true);

        wires.run(500);

        assertThat(wires.judged.values()).allSatisfy(j -> assertThat(j.spared()).isEmpty());
        assertThat(wires.detectors.get(N6).rests(N7)).isFalse();
    }
}
