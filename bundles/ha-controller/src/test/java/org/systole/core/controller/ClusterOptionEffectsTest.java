package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.CoordinatedCluster.options;
import static org.systole.core.controller.CoordinatedCluster.service;
import static org.systole.core.controller.Members.NODE1;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the options for placement and recovery make a cluster do. */
class ClusterOptionEffectsTest {
    private static final String WEB = "<resources>" + service("web") + "</resources>";
    private static final String AT_HOME =
            WEB + "<constraints><rsc_location id='home' rsc='web' node='node1' score='100'/></constraints>";

    @Test
    void stopAllResourcesStopsEverything() {
        CoordinatedCluster cluster = new CoordinatedCluster(options() + AT_HOME).settle();
        assertThat(cluster.running()).containsExactly("web on node1");

        cluster.replace(options("stop-all-resources=true"));

        assertThat(cluster.running()).isEmpty();
    }

    @Test
    void anAsymmetricClusterRunsOnlyWhatIsAllowedSomewhere() {
        String two = AT_HOME.replace("</resources>", service("mail") + "</resources>");

        assertThat(new CoordinatedCluster(options() + two).settle().running()).hasSize(2);
        assertThat(new CoordinatedCluster(options("symmetric-cluster=false") + two)
                        .settle()
                        .running())
                .containsExactly("web on node1");
    }

    @ParameterizedTest
    @CsvSource({"true, web on node2", "false, web on node1"})
    void aFailedStartIsRetriedInPlaceUnlessItIsFatal(String fatal, String place) {
        CoordinatedCluster cluster = new CoordinatedCluster(options("start-failure-is-fatal=" + fatal) + AT_HOME);
        cluster.failOnce.add("start web on node1");

        assertThat(cluster.settle().running()).containsExactly(place);
    }

    @Test
    void resourcesAreProbedAndStartEvenIfProbesAreDisabled() {
        CoordinatedCluster cluster = new CoordinatedCluster(options("enable-startup-probes=false") + AT_HOME).settle();

        assertThat(cluster.running()).containsExactly("web on node1");
        assertThat(cluster.probes()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"stop-removed-resources=true, 0", "stop-removed-resources=false, 1", "stop-orphan-resources=no, 1"})
    void aDeletedResourceIsStoppedUnlessTheOptionSaysOtherwise(String option, int running) {
        CoordinatedCluster cluster = new CoordinatedCluster(options(option) + WEB + "<constraints/>").settle();

        cluster.replace("<resources/>");

        assertThat(cluster.running()).hasSize(running);
    }

    @ParameterizedTest
    @CsvSource({"default, web on node1", "utilization, web on node2", "minimal, web on node2", "balanced, web on node2"
    })
    void utilizationCountsOnlyWithAPlacementStrategy(String strategy, String place) {
        String cpus = "<utilization id='%1$s-u'><nvpair id='%1$s-c' name='cpu' value='2'/></utilization>";
        String nodes = "<nodes><node id='2' uname='node2'>" + cpus.formatted("node2") + "</node></nodes>";
        String resources = AT_HOME.replace("type='Y'/>", "type='Y'>" + cpus.formatted("web") + "</primitive>");

        CoordinatedCluster cluster =
                new CoordinatedCluster(options("placement-strategy=" + strategy) + nodes + resources).settle();

        assertThat(cluster.running()).containsExactly(place);
    }

    @ParameterizedTest
    @CsvSource({
        "red, node-health-strategy=none, web on node1",
        "red, node-health-strategy=migrate-on-red, web on node2",
        "yellow, node-health-strategy=migrate-on-red, web on node1",
        "yellow, node-health-strategy=only-green, web on node2",
        "red, node-health-strategy=progressive node-health-red=-50, web on node1",
        "yellow, node-health-strategy=progressive node-health-yellow=-200, web on node2",
        "green, node-health-strategy=progressive node-health-green=-200, web on node2",
        "green, node-health-strategy=progressive node-health-base=-200, ''"
    })
    void nodeHealthDecidesThePlace(String colour, String options, String place) {
        CoordinatedCluster cluster = new CoordinatedCluster(options(options.split(" ", -1)) + AT_HOME);

        cluster.attribute(NODE1, "#health-disk", colour).settle();

        assertThat(cluster.running()).isEqualTo(place.isEmpty() ? List.of() : List.of(place));
    }

    @ParameterizedTest
    @CsvSource({"east, 1", "west, 0"})
    void rulesSeeTheClusterName(String name, int running) {
        String notInTheWest = "<constraints><rsc_location id='l' rsc='web'><rule id='r' score='-INFINITY'>"
                + "<expression id='e' attribute='#cluster-name' operation='eq' value='west'/>"
                + "</rule></rsc_location></constraints>";

        CoordinatedCluster cluster = new CoordinatedCluster(options("cluster-name=" + name) + WEB + notInTheWest);

        assertThat(cluster.settle().running()).hasSize(running);
    }
}
