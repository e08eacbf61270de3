package org.systole.core.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.core.heartbeat.Detector.Loss;

/** Who is condemned, and which network is said to be lost; the random part names its seed. */
class DetectorTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final Set<Integer> ALL = Wires.ALL;

    private static Wires calm(int nodes, Set<Integer> physical) {
        Wires wires = new Wires(nodes, physical, 1);
        wires.run(15_000);
        assertThat(wires.condemned()).isEmpty();
        assertThat(wires.judged.values()).allSatisfy(j -> {
            assertThat(j.losses()).isEmpty();
        });
        return wires;
    }

    @Test
    void aMachineWithoutPowerIsCondemnedByAllWithinLessThanASecond() {
        Wires wires = calm(5, ALL);
        wires.off.add(N2);

        wires.run(400);
        assertThat(wires.condemned()).isEmpty();
        wires.run(400);
        assertThat(wires.judged.values())
                .allSatisfy(j -> assertThat(j.condemned()).containsExactly(N2));
    }

    /** A cluster in which n2 has lost its links to all nodes but n1. */
    private static Wires bridged(int nodes) {
        Wires wires = calm(nodes, ALL);
        for (NodeId other : wires.names.subList(2, nodes)) {
            for (int network = 0; network < Wires.NETWORKS; network++) {
                wires.cut.addAll(List.of("n2>" + other + "/" + network, other + ">n2/" + network));
            }
        }
        return wires;
    }

    private static void noneIsCondemnedFor(Wires wires, long millis) {
        for (long end = wires.now + millis; wires.now < end; ) {
            wires.run(50);
            assertThat(wires.condemned()).as("at %d ms", wires.now).isEmpty();
        }
    }

    @Test
    void aNodeThatOneMemberStillHearsIsLeftToTheRelay() {
        noneIsCondemnedFor(bridged(5), 5000);
    }

    @ParameterizedTest
    @CsvSource({"5, n2", "5, n1", "9, n2", "9, n1"})
    void aPauseAtEitherEndOfTheLastLinkCondemnsNoNode(int nodes, String paused) {
        for (int pause = 300; pause < 2800; pause += 350) {
            Wires wires = bridged(nodes);
            noneIsCondemnedFor(wires, 2500);

            wires.paused.add(new NodeId(paused));
            noneIsCondemnedFor(wires, pause);
            wires.paused.clear();
            noneIsCondemnedFor(wires, 1000);
        }
    }

    @Test
    void aRelayedNodeThatLosesPowerIsStillCondemnedWithinASecond() {
        Wires wires = bridged(5);
        wires.run(2500);
        wires.off.add(N2);

        wires.run(1000);

        assertThat(wires.condemned()).containsExactly(N2);
    }

    @Test
    void onlyWhoIsPhysicalIsCondemnedEarly() {
        Wires wires = calm(5, Set.of(1, 3));
        wires.off.add(N2);

        wires.run(2900);

        assertThat(wires.condemned()).isEmpty();
    }

    @Test
    void whoseKernelAnswersIsNot() {
        Wires wires = calm(5, ALL);
        wires.paused.add(N2);

        wires.run(2900);

        assertThat(wires.condemned()).isEmpty();
    }

    @Test
    void aNodeThatStoodStillForAMomentHasLostNoNetwork() {
        for (int pause = 1000; pause < 2500; pause += 150) {
            Wires wires = calm(5, ALL);
            wires.paused.add(N2);
            wires.run(pause);
            wires.paused.clear();
            wires.run(1000);
            assertThat(wires.judged.values())
                    .as("after %d ms", pause)
                    .allSatisfy(j -> assertThat(j.losses()).isEmpty());
        }
    }

    @Test
    void twoOfTwoAreNoMajority() {
        Wires wires = calm(2, ALL);
        wires.off.add(N2);

        wires.run(2900);

        assertThat(wires.condemned()).isEmpty();
    }

    @Test
    void whenTwoFallSilentTogetherItMayBeTheNetwork() {
        Wires wires = calm(5, ALL);
        wires.off.addAll(Set.of(N2, N3));

        wires.run(2900);

        assertThat(wires.condemned()).isEmpty();
    }

    @Test
    void aCableThatIsPulledCondemnsNobodyAndIsNamedByBothEnds() {
        Wires wires = calm(3, ALL);
        wires.cable(N2, 1, true, true, false);

        wires.run(2000);

        assertThat(wires.condemned()).isEmpty();
        assertThat(wires.judged.get(N1).losses()).containsExactly(new Loss(N2, 1));
        assertThat(wires.judged.get(N2).losses()).containsExactly(new Loss(N1, 1), new Loss(N3, 1));

        wires.cable(N2, 1, true, true, true);
        wires.run(6000);
        assertThat(wires.judged.values()).allSatisfy(j -> assertThat(j.losses()).isEmpty());
    }

    /** With one network left, silence is only that network's: the ordinary limit counts. */
    @Test
    void whoHadOneNetworkLeftIsNotCondemnedEarly() {
        Wires wires = calm(3, ALL);
        wires.cable(N2, 1, true, true, false);
        wires.run(5000);
        wires.off.add(N2);

        wires.run(2900);

        assertThat(wires.condemned()).isEmpty();
    }

    @Test
    void theFirstNetworkIsGoneAroundAlsoWhenOnlyOneDirectionIsLost() {
        Wires wires = calm(3, ALL);
        wires.cable(N2, 0, true, false, false);

        wires.run(2000);

        assertThat(wires.judged.get(N1).losses()).containsExactly(new Loss(N2, 0));
        assertThat(wires.judged.get(N2).losses()).containsExactly(new Loss(N1, 0), new Loss(N3, 0));
        assertThat(wires.judged.get(N3).losses()).containsExactly(new Loss(N2, 0));
    }

    /** A way around a lost network stays open. */
    @Test
    void anotherDeadtimeForgetsNothing() {
        Wires wires = calm(3, ALL);
        wires.cable(N2, 0, true, true, false);
        wires.run(2000);
        wires.names.forEach(name -> wires.detectors.get(name).deadtime(10_000));
        for (int look = 0; look < 20; look++) {
            wires.run(100);
            assertThat(wires.judged.get(N1).losses()).containsExactly(new Loss(N2, 0));
            assertThat(wires.condemned()).isEmpty();
        }
    }

    /** Pauses, pulled cables, one-way losses and power cuts at random: nobody is condemned whom others could reach. */
    @ParameterizedTest
    @CsvSource({"3, 40", "8, 12"})
    @Tag("extended")
    void whoeverCanBeReachedIsNeverCondemned(int fewest, int seeds) {
        int condemned = 0;
        for (long seed = 0; seed < seeds; seed++) {
            Wires wires = new Wires(fewest + (int) (seed % 3), ALL, seed);
            wires.run(12_000);
            for (int step = 0; step < 60; step++) {
                strike(wires);
                if (wires.random.nextInt(10) == 0) {
                    watch(wires, 9000, seed); // so that a large cluster comes to rest
                }
                condemned += watch(wires, 600, seed);
            }
        }
        assertThat(condemned).as("some were condemned, so the test can fail").isPositive();
    }

    /** @return how often somebody was seen condemned */
    private static int watch(Wires wires, long millis, long seed) {
        int condemned = 0;
        for (long end = wires.now + millis; wires.now < end; ) {
            wires.run(50);
            condemned += wires.condemned().size();
            assertThat(wires.condemned())
                    .as("seed %d at %d ms; cut %s", seed, wires.now, wires.cut)
                    .allMatch(wires::isUnreachable);
        }
        return condemned;
    }

    private static void strike(Wires wires) {
        NodeId victim = wires.names.get(wires.random.nextInt(wires.names.size()));
        boolean both = wires.random.nextInt(3) > 0;
        int network = wires.random.nextInt(Wires.NETWORKS);
        long time = 100 + wires.random.nextInt(4000);
        switch (wires.random.nextInt(8)) {
            case 0 -> {
                wires.off.add(victim);
                wires.after(time, () -> wires.off.remove(victim));
            }
            case 1, 2 -> {
                wires.paused.add(victim);
                wires.after(time, () -> wires.paused.remove(victim));
            }
            case 3, 4 -> {
                wires.cable(victim, network, true, both, false);
                wires.after(time, () -> wires.cable(victim, network, true, true, true));
            }
            default -> {
                // nothing happens, so that the nodes learn that all is well
            }
        }
    }
}
