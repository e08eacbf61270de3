package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.itests.fixture.TestCluster.LONG_LIMIT;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.MarkerResources;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Programs;

/** What plans say is what a cluster does, judged by the files and calls of agents and by the power strip. */
@Tag("cluster")
@Tag("gate")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class CarriedOutIT {
    private static final String LAMPS = """
            <clone id="lamps"><meta_attributes id="lamps-m"><nvpair id="lamps-p" name="promotable" value="true"/>
            <nvpair id="lamps-n" name="notify" value="true"/><nvpair id="lamps-x" name="clone-max" value="2"/>
            </meta_attributes><primitive id="lamp" class="ocf" provider="test" type="Marker"><operations>
            <op id="lamp-p" name="monitor" interval="1s" timeout="20s" role="Promoted" on-fail="demote"/>
            </operations></primitive></clone>
            """;

    private static final String ROAMERS = """
            <clone id="roamers"><meta_attributes id="roamers-m"><nvpair id="roamers-x" name="clone-max" value="1"/>
            </meta_attributes><primitive id="roamer" class="ocf" provider="test" type="Marker">
            <meta_attributes id="roamer-m"><nvpair id="roamer-g" name="allow-migrate" value="true"/></meta_attributes>
            </primitive></clone>
            """;

    private TestCluster cluster;
    private MarkerResources markers;

    /** Adds both in one change, so that nothing starts on another node first. */
    private void create(String resources, String constraints) {
        String both = "<configuration><resources>" + resources + "</resources><constraints>" + constraints
                + "</constraints></configuration>";
        await().atMost(LONG_LIMIT).untilAsserted(() -> {
            Programs.Ended created = cluster.bed().exec("node1", "cibadmin", "-M", "-c", "-X", both);
            assertThat(created.exit()).as(created.text()).isZero();
        });
    }

    /** A resource that prefers this node, with a monitor each second and these other operations. */
    private void create(String id, String node, String onFail, String operations) {
        create(
                "<primitive id='" + id + "' class='ocf' provider='test' type='Marker'><operations><op id='" + id
                        + "-m' name='monitor' interval='1s' timeout='20s' on-fail='" + onFail + "'/>" + operations
                        + "</operations></primitive>",
                likes(id + "-l", id, node, "score='5000'"));
    }

    private void awaitAccess(String file) {
        await().atMost(LONG_LIMIT)
                .untilAsserted(() -> assertThat(cluster.bed().inside("node3", "/var/lib/systole/" + file))
                        .content()
                        .isEqualToIgnoringNewLines("given"));
    }

    private static String likes(String id, String resource, String node, String more) {
        return "<rsc_location id='" + id + "' rsc='" + resource + "' node='" + node + "' " + more + "/>";
    }

    @Test
    void whatPlansSayIsWhatNodesDo() throws IOException {
        ClusterSpec spec = MarkerResources.withAgent(ClusterSpec.ofExample(3).withoutObservers());
        try (TestCluster started = TestCluster.start("carried-out", spec)) {
            cluster = started;
            markers = new MarkerResources(cluster, "node1");
            create("found", "node3", "restart", "<op id='found-s' name='monitor' interval='2s' role='Stopped'/>");
            create(ROAMERS, likes("r-3", "roamers", "node3", "score='5000'"));
            whatWasStartedByHandIsStopped();
            whatIsPredictedIsDone();
            aCopyMigrates();
            failuresAreAnsweredAsConfigured();
            aPromotedCopyIsDemotedAndTheOthersAreTold();
            aNodeIsLeftOrFenced();
            aNodeIsSwitchedOnByADeviceThatIsAddedAndByOneThatChanges();
        }
    }

    private void whatWasStartedByHandIsStopped() throws IOException {
        markers.awaitOn("found", "node3");
        markers.startManually("found", "node1");
        await().atMost(LONG_LIMIT)
                .untilAsserted(() -> assertThat(markers.calls("node1", "found")).contains("stop"));
        markers.awaitOn("found", "node3");
    }

    /**
     * The running cluster, the document saved from it and a dry run speak of the same plan, which is then carried out.
     */
    private void whatIsPredictedIsDone() {
        // A prediction holds only while nothing else changes.
        await().atMost(LONG_LIMIT)
                .untilAsserted(() ->
                        assertThat(cluster.require("node1", "crm_mon -1")).contains("Online: [ node1 node2 node3 ]"));
        cluster.require("node1", "crm_resource --wait");
        String saved = "/var/lib/systole/saved.xml";
        await().atMost(LONG_LIMIT)
                .untilAsserted(
                        () -> { // results of monitors may come in between
                            cluster.require("node1", "cibadmin -Q > " + saved);
                            assertThat(cluster.require("node1", "crm_simulate -x " + saved + " -S -d node3"))
                                    .contains("found", "node3")
                                    .isEqualTo(cluster.require("node1", "crm_simulate -L -S -d node3"));
                        });

        String said = cluster.require("node1", "crm_standby -N node3 -v on --dry-run");
        Matcher place = Pattern.compile("found: node3 -> (node\\d)").matcher(said);
        assertThat(place.find()).as(said).isTrue();
        cluster.require("node1", "crm_standby -N node3 -v on");
        markers.awaitOn("found", place.group(1));
        cluster.require("node1", "crm_standby -N node3 -D");
        markers.awaitOn("found", "node3");
    }

    private void aCopyMigrates() {
        markers.awaitOn("roamer", "node3");
        create("", likes("r-2", "roamers", "node2", "score='10000'"));
        // the stop that ended an earlier journey may come late
        await().atMost(LONG_LIMIT)
                .untilAsserted(() -> assertThat(markers.order("roamer"))
                        .endsWith("node3 migrate_to", "node2 migrate_from", "node3 stop"));
        markers.awaitOn("roamer", "node2");
    }

    private void failuresAreAnsweredAsConfigured() throws IOException {
        for (String answer : new String[] {"ignore", "block", "stop", "restart"}) {
            create(answer, "node3", answer, "");
        }
        for (String answer : new String[] {"ignore", "block", "stop", "restart"}) {
            markers.awaitOn(answer, "node3");
            markers.breakOn(answer, "node3");
        }
        markers.awaitMonitors("ignore", "node3");
        markers.awaitMonitors("block", "node3");
        await().atMost(LONG_LIMIT)
                .untilAsserted(() -> assertThat(markers.order("restart"))
                        .containsExactly("node3 start", "node3 stop", "node3 start"));
        markers.awaitOn("stop");
        assertThat(markers.order("stop")).containsExactly("node3 start", "node3 stop");
        assertThat(markers.order("ignore")).containsExactly("node3 start");

        // what is ignored still does as it is told, and what is blocked does not
        for (String answer : new String[] {"block", "ignore"}) {
            cluster.require("node1", "crm_resource -r " + answer + " --meta -p target-role -v Stopped");
        }
        markers.awaitOn("ignore");
        assertThat(markers.order("block")).containsExactly("node3 start");
    }

    private void aPromotedCopyIsDemotedAndTheOthersAreTold() throws IOException {
        create(
                LAMPS,
                likes("lamps-2", "lamps", "node2", "score='5000'")
                        + likes("lamps-3", "lamps", "node3", "score='5000'")
                        + likes("lamps-p3", "lamps", "node3", "role='Promoted' score='100'"));
        await().atMost(LONG_LIMIT)
                .untilAsserted(() -> assertThat(markers.file("node3", "lamp")).hasContent("promoted"));
        await().atMost(LONG_LIMIT)
                .untilAsserted(() -> assertThat(markers.calls("node2", "lamp")).contains("notify post promote node3"));
        int before = markers.order("lamp").size();
        markers.breakOn("lamp", "node3");
        await().atMost(LONG_LIMIT)
                .untilAsserted(() -> assertThat(markers.order("lamp").stream().skip(before))
                        .containsSubsequence(
                                "node2 notify pre demote node3", "node3 demote", "node2 notify post demote node3"));
        assertThat(markers.order("lamp").stream().skip(before)).doesNotContain("node3 stop");
    }

    private void aNodeIsSwitchedOnByADeviceThatIsAddedAndByOneThatChanges() {
        create(access("one"), "");
        awaitAccess("access-one");
        create(access("two"), "");
        awaitAccess("access-two");
        awaitAccess("access-one");
    }

    /** A device that gives node3 access to disks. */
    private static String access(String disks) {
        return "<primitive id='access' class='stonith' type='fence_access'><instance_attributes id='access-a'>"
                + "<nvpair id='access-h' name='pcmk_host_list' value='node3'/><nvpair id='access-d' name='devices' value='"
                + disks + "'/></instance_attributes></primitive>";
    }

    private void aNodeIsLeftOrFenced() throws IOException {
        create("standby", "node3", "standby", "");
        markers.awaitOn("standby", "node3");
        markers.breakOn("standby", "node3");
        await().atMost(LONG_LIMIT)
                .untilAsserted(() -> assertThat(markers.where("found"))
                        .as("all that can leaves the node")
                        .hasSize(1)
                        .doesNotContain("node3"));
        assertThat(cluster.require("node1", "crm_mon -1"))
                .contains("Node node3: standby (on-fail)", "FAILED node3 (disabled, blocked)");
        assertThat(cluster.bed().powerEvents()).noneMatch(e -> !e.on());

        create("fence", "node2", "fence", "");
        markers.awaitOn("fence", "node2");
        markers.breakOn("fence", "node2");
        await().atMost(LONG_LIMIT)
                .untilAsserted(() -> assertThat(cluster.bed().powerEvents())
                        .anyMatch(e -> !e.on() && e.node().equals("node2")));
        assertThat(markers.calls("node2", "fence")).doesNotContain("stop");
    }
}
