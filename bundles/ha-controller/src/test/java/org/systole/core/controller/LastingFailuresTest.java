package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.ResourceId;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.machine.LastingFailures;
import org.systole.core.state.machine.Reprobe;

class LastingFailuresTest {
    private static final ResourceId WEB = new ResourceId("web");

    private static CoordinatedCluster cluster(String onFail, int level) {
        return new CoordinatedCluster(
                        CoordinatedCluster.options("stonith-enabled=false") + """
                                <nodes/><resources><primitive id='web' class='ocf' provider='x' type='Y'>
                                <operations><op id='o' name='monitor' interval='10s' on-fail='%s'/></operations>
                                </primitive></resources>
                                <constraints><rsc_location id='l' rsc='web' node='node1' score='100'/></constraints>
                                """.formatted(onFail),
                        Members.NODES,
                        level)
                .settle();
    }

    private static void crashAndProbeAgain(CoordinatedCluster cluster) {
        cluster.members.monitor("web", NODE1, 7);
        cluster.settle();
        cluster.members.apply(
                new Reprobe(NODE1, Members.life(NODE1), cluster.members.known.position.index()).entry(101));
    }

    private static boolean exist(CoordinatedCluster cluster) {
        return LastingFailures.exist(cluster.state(), cluster.state().node(NODE1), WEB);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop", "block", "standby"})
    void theResponseLastsUntilACleanup(String onFail) {
        CoordinatedCluster cluster = cluster(onFail, LogLevel.NEWEST);
        crashAndProbeAgain(cluster);
        cluster.operations.clear();
        cluster.settle();

        assertThat(exist(cluster)).isTrue();
        assertThat(cluster.operations).isEmpty();

        cluster.members.apply(new Entry.CleanUp(WEB, Optional.empty(), 101));
        assertThat(exist(cluster.settle())).isFalse();
    }

    @Test
    void aRecoveredFailureDoesNotLast() {
        CoordinatedCluster cluster = cluster("restart", LogLevel.NEWEST);
        crashAndProbeAgain(cluster);

        assertThat(cluster.state().node(NODE1).resources().get(WEB).history()).isEmpty();
    }

    @Test
    void anEarlierLevelDiscardsTheRecord() {
        CoordinatedCluster cluster = cluster("block", LogLevel.LASTING_FAILURES - 1);
        crashAndProbeAgain(cluster);

        assertThat(exist(cluster)).isFalse();
    }
}
