package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.CoordinatedCluster.options;
import static org.systole.core.controller.CoordinatedCluster.service;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.Members.SELF;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that a fabric device fenced before it ever joined may not have rebooted when it comes. */
class UnfencingAfterStartupFencingTest {
    private static final String FABRIC = "<primitive id='power' class='stonith' type='z'><meta_attributes id='m'>"
            + "<nvpair id='p' name='provides' value='unfencing'/></meta_attributes></primitive>";

    private static CoordinatedCluster withoutNode1() {
        String resources = "<resources>" + FABRIC + service("web") + "</resources>";
        CoordinatedCluster cluster = new CoordinatedCluster(options() + resources, List.of(NODE2, SELF));
        cluster.confirmFencings().after(30).confirmFencings();
        assertThat(cluster.operations).contains("off node1");
        assertThat(cluster.running()).hasSize(1);
        return cluster;
    }

    @Test
    void itIsUnfencedOnlyWhenWhatItStillRanHasStopped() {
        CoordinatedCluster cluster = withoutNode1();

        cluster.joins(NODE1, "web").confirmFencings();

        assertThat(cluster.operations).containsSubsequence("stop web on node1", "on node1");
        assertThat(cluster.running()).hasSize(1);
    }

    @Test
    void clearingTheFencingHistoryDoesNotUnfenceItEarlier() {
        CoordinatedCluster cluster = withoutNode1().clearFencingHistory();

        cluster.joins(NODE1, "web").confirmFencings();

        assertThat(cluster.operations).containsSubsequence("stop web on node1", "on node1");
    }

    @Test
    void itIsUnfencedWhenItRunsNothing() {
        CoordinatedCluster cluster = withoutNode1();

        cluster.joins(NODE1).confirmFencings();

        assertThat(cluster.operations).contains("on node1").noneMatch(operation -> operation.startsWith("stop web"));
    }
}
