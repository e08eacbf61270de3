package org.systole.core.controller.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.cib.view.RebootTurn;
import org.systole.core.controller.CoordinatedCluster;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Fencing;
import org.systole.core.state.LogLevel;

/** node1 reports that it has only the workers' key. The simulator's stories have real workers. */
class WorkerUnfencingTest {
    private static final String UNFENCES = Capabilities.word(Trait.UNFENCES, "z");
    private static final String ON_TARGET = Capabilities.word(Trait.ON_TARGET, "z");

    private static CoordinatedCluster cluster(String name, String value, String... words) {
        return new CoordinatedCluster("<resources><primitive id='disk' class='stonith' type='z'>"
                        + "<instance_attributes id='i'><nvpair id='p' name='" + name + "' value='" + value + "'/>"
                        + "</instance_attributes></primitive></resources>")
                .offers(NODE1, LogLevel.NEWEST, words);
    }

    private static CoordinatedCluster restricted(String name, String value) {
        return cluster(name, value, UNFENCES, ON_TARGET, Capabilities.WORKERS_KEY);
    }

    private static boolean isStandby(CoordinatedCluster cluster) {
        return RebootTurn.isStandby(cluster.state().node(NODE1).attributes());
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3cr3t", "lrm://"})
    void aWorkerIsNotOrderedToUseASecretThatItLacksUntilItHasTheClusterKey(String value) {
        CoordinatedCluster cluster = restricted("password", value).settle();

        assertThat(cluster.fencings()).extracting(Fencing::target).doesNotContain(NODE1);
        assertThat(cluster.problems()).anyMatch(text -> text.contains("node1 cannot be unfenced if disk has a secret"));
        assertThat(isStandby(cluster)).isTrue();

        cluster.offers(NODE1, LogLevel.NEWEST, UNFENCES, ON_TARGET).confirmFencings();

        assertThat(cluster.operations).contains("on node1");
        assertThat(isStandby(cluster)).isFalse();
        assertThat(cluster.problems()).noneMatch(text -> text.contains("unfenced"));
    }

    @Test
    void onlyAChangeThatAddsSuchASecretIsRefused() {
        ClusterState harmless = restricted("password_file", "/etc/disk").state();
        ClusterState blocked = restricted("password", "s3cr3t").state();
        ClusterState byVoter = cluster("password", "s3cr3t", UNFENCES, Capabilities.WORKERS_KEY)
                .state();

        assertThat(WorkerUnfencing.refusal(harmless, () -> blocked))
                .get()
                .asString()
                .contains("node1", "disk", "cluster key")
                .doesNotContain("s3cr3t");
        assertThat(WorkerUnfencing.refusal(blocked, () -> blocked)).isEmpty();
        assertThat(WorkerUnfencing.refusal(blocked, () -> harmless)).isEmpty();
        assertThat(WorkerUnfencing.refusal(harmless, () -> byVoter)).isEmpty();
    }
}
