package org.systole.core.controller.planning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.CoordinatedCluster.options;
import static org.systole.core.controller.CoordinatedCluster.service;
import static org.systole.core.controller.Members.NODE1;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.CoordinatedCluster;
import org.systole.core.state.Entry;

/** Plans that undo each other come to an end, and restarts with another cause pin nothing. */
class PlacementCyclesTest {
    private static final String BETWEEN_TWO = """
            <rsc_location id='home' rsc='db' node='node1' score='50'/>
            <rsc_order id='after-disk' first='disk' then='db'/>
            <rsc_colocation id='with-disk' rsc='app' with-rsc='disk' score='INFINITY'/>
            <rsc_colocation id='near-db' rsc='app' with-rsc='db' score='500'/>
            """;
    private static final String STICKY = "<rsc_defaults><meta_attributes id='d'>"
            + "<nvpair id='d-s' name='resource-stickiness' value='100'/></meta_attributes></rsc_defaults>";
    private static final String WEB = "<resources>" + service("web") + "</resources>";

    private static String cpus(String owner, int count) {
        return "<utilization id='%1$s-u'><nvpair id='%1$s-c' name='cpu' value='%2$d'/></utilization>"
                .formatted(owner, count);
    }

    private static String nodes(int cpus) {
        return IntStream.rangeClosed(1, 3)
                .mapToObj(n -> "<node id='%1$d' uname='node%1$d'>%2$s</node>".formatted(n, cpus("node" + n, cpus)))
                .collect(Collectors.joining("", "<nodes>", "</nodes>"));
    }

    private static String needingOneCpu(String id) {
        return service(id).replace("/>", ">" + cpus(id, 1) + "</primitive>");
    }

    private static String constraints(String content) {
        return "<constraints>" + content + "</constraints>";
    }

    /** Three resources want to be together, but a node has room for two. Each start changes who gives way. */
    private static CoordinatedCluster cycling() {
        String resources =
                "<resources>" + needingOneCpu("disk") + needingOneCpu("db") + needingOneCpu("app") + "</resources>";
        return new CoordinatedCluster(options("placement-strategy=utilization")
                        + nodes(2)
                        + resources
                        + constraints(BETWEEN_TWO)
                        + STICKY)
                .settle();
    }

    @Test
    void aCycleEndsAndIsReported() {
        CoordinatedCluster cluster = cycling();

        assertThat(cluster.running()).containsExactly("app on node2", "db on node1", "disk on node2");
        assertThat(cluster.problems()).anyMatch(problem -> problem.startsWith("db is pinned"));
        assertThat(cluster.remedies()).anyMatch(remedy -> remedy.contains("different priorities"));
    }

    @Test
    void aPinOutlastsTheCoordinator() {
        CoordinatedCluster cluster = cycling();
        cluster.operations.clear();

        cluster.restartCoordinator();

        assertThat(cluster.operations).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"node2, -INFINITY", "node3, INFINITY"})
    void aPinnedResourceFollowsABanOrAMove(String node, String score) {
        CoordinatedCluster cluster = cycling();

        cluster.replace(constraints(
                BETWEEN_TWO + "<rsc_location id='cli' rsc='disk' node='%s' score='%s'/>".formatted(node, score)));

        assertThat(cluster.running()).anyMatch(place -> place.matches("disk on node[13]"));
    }

    @Test
    void theRemedyRemovesThePin() {
        CoordinatedCluster cluster = cycling();

        cluster.replace(nodes(3));

        assertThat(cluster.problems()).isEmpty();
        assertThat(cluster.running()).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"standby, on, false", "fail-count-db#monitor_10000, 1, false", "weather, fine, true"})
    void aPinEndsWithAnAttributeThatAffectsPlacement(String attribute, String value, boolean stays) {
        CoordinatedCluster cluster = cycling();
        cluster.delayed.addAll(List.of("start", "stop"));

        cluster.attribute(NODE1, attribute, value).settle();

        assertThat(cluster.problems().stream().anyMatch(problem -> problem.contains("pinned")))
                .isEqualTo(stays);
    }

    @Test
    void movesWithPausesBetweenThemPinNothing() {
        String home = "<rsc_location id='home' rsc='web' node='node1' score='100'/>";
        String night = "<rsc_location id='night' rsc='web'><rule id='r' score='-INFINITY' boolean-op='and'>"
                + "<expression id='r-n' attribute='#uname' operation='eq' value='node1'/>"
                + "<date_expression id='r-d' operation='date_spec'><date_spec id='r-s' minutes='30-59'/>"
                + "</date_expression></rule></rsc_location>";
        CoordinatedCluster cluster = new CoordinatedCluster(options() + WEB + constraints(home + night)).settle();

        for (int halfHour = 0; halfHour < 8; halfHour++) {
            cluster.after(1800);
        }

        assertThat(cluster.operations).filteredOn("start web on node1"::equals).hasSize(5);
        assertThat(cluster.problems()).isEmpty();
    }

    /** Each change arrives while a stop is pending, so that the cluster is never idle. */
    @ParameterizedTest
    @CsvSource({"standby, on, off", "link, down, up", "fail-count-web#monitor_10000, INFINITY, 0"})
    void aFlappingAttributePinsNothing(String attribute, String bad, String good) {
        String home = "<rsc_location id='home' rsc='web' node='node1' score='100'/>";
        String link = "<rsc_location id='link' rsc='web'><rule id='r' score='-500'>"
                + "<expression id='r-e' attribute='link' operation='eq' value='down'/></rule></rsc_location>";
        CoordinatedCluster cluster = new CoordinatedCluster(options() + WEB + constraints(home + link)).settle();

        for (int flap = 0; flap < 5; flap++) {
            cluster.delayed.add("stop");
            cluster.attribute(NODE1, attribute, bad).settle();
            cluster.delayed.set(0, "start");
            cluster.attribute(NODE1, attribute, good).settle();
            cluster.delayed.clear();
        }

        assertThat(cluster.settle().operations)
                .filteredOn("stop web on node1"::equals)
                .hasSize(5);
        assertThat(cluster.problems()).isEmpty();
    }

    /** Each refresh finds a second copy of a prerequisite, while a promotion keeps the cluster busy. */
    @Test
    void restartsAfterRefreshesPinNothing() {
        String slow = "<clone id='slow'><meta_attributes id='m'><nvpair id='m-p' name='promotable' value='true'/>"
                + "</meta_attributes>" + service("big") + "</clone>";
        String resources = "<resources>" + service("db") + service("web") + slow + "</resources>";
        String rules = "<rsc_order id='o' first='db' then='web'/>"
                + "<rsc_location id='home' rsc='db' node='node2' score='100'/>"
                + "<rsc_location id='front' rsc='web' node='node1' score='100'/>";
        CoordinatedCluster cluster = new CoordinatedCluster(options() + resources + constraints(rules)).settle();
        cluster.delayed.add("promote");
        cluster.attribute(NODE1, "master-big", "5").settle();

        for (int refresh = 0; refresh < 3; refresh++) {
            cluster.appears(NODE1, "db").members.apply(new Entry.CleanUp(new ResourceId("db"), Optional.empty(), 100));
            cluster.settle();
        }

        assertThat(cluster.operations).filteredOn("stop web on node1"::equals).hasSize(3);
        assertThat(cluster.problems()).isEmpty();
    }
}
