package org.systole.itests.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.simulator.cluster.Setup;

class OpenFaultsTest {
    private static OpenFaults ofVoters(int voters) {
        return new OpenFaults(new Setup(1, new TreeMap<>(Map.of("real", "power", "voters", String.valueOf(voters)))));
    }

    private static void add(OpenFaults faults, FaultKind kind, int node, int peer) {
        faults.add(new Fault(kind, node, peer, Optional.empty()), 0, () -> {});
    }

    @Test
    void aBrokenLinkExcusesNothingWhileAThirdNodeRelays() {
        OpenFaults faults = ofVoters(3);
        add(faults, FaultKind.LINK, 1, 2);
        assertThat(faults.leaveQuorum()).isTrue();
        assertThat(faults.isSuspect(Setup.node(1))).isFalse();

        add(faults, FaultKind.POWER_CUT, 3, 0);
        assertThat(faults.leaveQuorum()).isFalse();
        assertThat(faults.isSuspect(Setup.node(1))).isTrue();
    }

    @Test
    void aNodeMayBeFencedUntilItIsRepairedAndAMemberAgain() throws IOException {
        OpenFaults faults = ofVoters(3);
        add(faults, FaultKind.KILL, 2, 0);
        faults.acquit(Setup.node(2));
        faults.repair(Setup.node(2));
        assertThat(faults.isSuspect(Setup.node(2))).isTrue();
        assertThat(faults.isSuspect(Setup.node(1))).isFalse();

        faults.acquit(Setup.node(2));
        assertThat(faults.isSuspect(Setup.node(2))).isFalse();
    }

    @Test
    void oneOfAPairMustTakeOverUnlessItHasRebootedToo() throws IOException {
        OpenFaults faults = ofVoters(2);
        add(faults, FaultKind.POWER_CUT, 1, 0);
        assertThat(faults.leaveQuorum()).isTrue();

        add(faults, FaultKind.RESET, 2, 0);
        faults.repair(Setup.node(2));
        assertThat(faults.leaveQuorum()).isFalse();
    }
}
