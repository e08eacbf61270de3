package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.systole.itests.cluster.ClusterUnderTest.SOON;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.testbed.Bed;

/** What plans say is what a cluster does, judged by the files and calls of agents and by the power strip. */
@Tag("cluster")
@Tag("gate")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class CarriedOutIT {
    private static final String LAMPS =
            """
            <clone id="lamps"><meta_attributes id="lamps-m"><nvpair id="lamps-p" name="promotable" value="true"/>
            <nvpair id="lamps-n" name="notify" value="true"/><nvpair id="lamps-x" name="clone-max" value="2"/>
            </meta_attributes><primitive id="lamp" class="ocf" provider="test" type="Errand"><operations>
            <op id="lamp-p" name="monitor" interval="1s" timeout="20s" role="Promoted" on-fail="demote"/>
            </operations></primitive></clone>
            """;

    private static final String ROAMERS =
            """
            <clone id="roamers"><meta_attributes id="roamers-m"><nvpair id="roamers-x" name="clone-max" value="1"/>
            </meta_attributes><primitive id="roamer" class="ocf" provider="test" type="Errand">
            <meta_attributes id="roamer-m"><nvpair id="roamer-g" name="allow-migrate" value="true"/></meta_attributes>
            </primitive></clone>
            """;

    private static String likes(String id, String resource, String node, String more) {
        return "<rsc_location id='" + id + "' rsc='" + resource + "' node='" + node + "' " + more + "/>";
    }

    @Test
    void whatPlansSayIsWhatNodesDo() throws IOException {
        assumeTrue(Bed.obstacle().isEmpty(), () -> "skipped: " + Bed.obstacle().orElseThrow());
        try (Errands errands = Errands.start("carried-out")) {
            errands.create(
                    "found", "node5", "restart", "<op id='found-s' name='monitor' interval='2s' role='Stopped'/>");
            errands.create(ROAMERS, likes("r-5", "roamers", "node5", "score='5000'"));
            whatWasStartedByHandIsStopped(errands);
            whatIsPredictedIsDone(errands);
            aCopyMigrates(errands);
            failuresAreAnsweredAsConfigured(errands);
            aPromotedCopyIsDemotedAndTheOthersAreTold(errands);
            aNodeIsLeftOrFenced(errands);
            aNodeIsSwitchedOnByADeviceThatIsAddedAndByOneThatChanges(errands);
        }
    }

    private static void whatWasStartedByHandIsStopped(Errands errands) {
        errands.awaitOn("found", "node5");
        errands.startByHand("found", "node3");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(errands.calls("node3", "found")).contains("stop"));
        errands.awaitOn("found", "node5");
    }

    /**
     * The running cluster, the document saved from it and a dry run speak of the same plan, which is then carried out.
     */
    private static void whatIsPredictedIsDone(Errands errands) {
        // A prediction holds only while nothing else changes.
        await().atMost(SOON).untilAsserted(() -> assertThat(errands.ask("crm_mon", "-1"))
                .contains("Online: [ node1 node2 node3 node4 node5 ]"));
        errands.ask("crm_resource", "--wait");
        String saved = "/var/lib/systole/saved.xml";
        await().atMost(SOON)
                .untilAsserted(
                        () -> { // results of monitors may come in between
                            errands.ask("sh", "-c", "cibadmin -Q > " + saved);
                            assertThat(errands.ask("crm_simulate", "-x", saved, "-S", "-d", "node5"))
                                    .contains("found", "node5")
                                    .isEqualTo(errands.ask("crm_simulate", "-L", "-S", "-d", "node5"));
                        });

        String said = errands.ask("crm_standby", "-N", "node5", "-v", "on", "--dry-run");
        Matcher place = Pattern.compile("found: node5 -> (node\\d)").matcher(said);
        assertThat(place.find()).as(said).isTrue();
        errands.ask("crm_standby", "-N", "node5", "-v", "on");
        errands.awaitOn("found", place.group(1));
        errands.ask("crm_standby", "-N", "node5", "-D");
        errands.awaitOn("found", "node5");
    }

    private static void aCopyMigrates(Errands errands) {
        errands.awaitOn("roamer", "node5");
        errands.create("", likes("r-4", "roamers", "node4", "score='10000'"));
        // the stop that ended an earlier journey may come late
        await().atMost(SOON).untilAsserted(() -> assertThat(errands.order("roamer"))
                .endsWith("node5 migrate_to", "node4 migrate_from", "node5 stop"));
        errands.awaitOn("roamer", "node4");
    }

    private static void failuresAreAnsweredAsConfigured(Errands errands) {
        for (String answer : new String[] {"ignore", "block", "stop", "restart"}) {
            errands.create(answer, "node5", answer, "");
        }
        for (String answer : new String[] {"ignore", "block", "stop", "restart"}) {
            errands.awaitOn(answer, "node5");
            errands.breakOn(answer, "node5");
        }
        errands.awaitLooks("ignore", "node5");
        errands.awaitLooks("block", "node5");
        await().atMost(SOON).untilAsserted(() -> assertThat(errands.order("restart"))
                .containsExactly("node5 start", "node5 stop", "node5 start"));
        errands.awaitOn("stop");
        assertThat(errands.order("stop")).containsExactly("node5 start", "node5 stop");
        assertThat(errands.order("ignore")).containsExactly("node5 start");

        // what is ignored still does as it is told, and what is blocked does not
        for (String answer : new String[] {"block", "ignore"}) {
            errands.ask("crm_resource", "-r", answer, "--meta", "-p", "target-role", "-v", "Stopped");
        }
        errands.awaitOn("ignore");
        assertThat(errands.order("block")).containsExactly("node5 start");
    }

    private static void aPromotedCopyIsDemotedAndTheOthersAreTold(Errands errands) {
        errands.create(
                LAMPS,
                likes("lamps-4", "lamps", "node4", "score='5000'")
                        + likes("lamps-5", "lamps", "node5", "score='5000'")
                        + likes("lamps-p5", "lamps", "node5", "role='Promoted' score='100'"));
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(errands.file("node5", "lamp")).hasContent("promoted"));
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(errands.calls("node4", "lamp")).contains("notify post promote node5"));
        int before = errands.order("lamp").size();
        errands.breakOn("lamp", "node5");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(errands.order("lamp").stream().skip(before))
                        .containsSubsequence(
                                "node4 notify pre demote node5", "node5 demote", "node4 notify post demote node5"));
        assertThat(errands.order("lamp").stream().skip(before)).doesNotContain("node5 stop");
    }

    private static void aNodeIsSwitchedOnByADeviceThatIsAddedAndByOneThatChanges(Errands errands) {
        errands.create(access("one"), "");
        errands.awaitContent("node5", "access-one", "given");
        errands.create(access("two"), "");
        errands.awaitContent("node5", "access-two", "given");
        errands.awaitContent("node5", "access-one", "given");
    }

    /** A device that gives node5 access to disks. */
    private static String access(String disks) {
        return "<primitive id='access' class='stonith' type='fence_access'><instance_attributes id='access-a'>"
                + "<nvpair id='access-h' name='pcmk_host_list' value='node5'/><nvpair id='access-d' name='devices' value='"
                + disks + "'/></instance_attributes></primitive>";
    }

    private static void aNodeIsLeftOrFenced(Errands errands) {
        errands.create("standby", "node5", "standby", "");
        errands.awaitOn("standby", "node5");
        errands.breakOn("standby", "node5");
        await().atMost(SOON).untilAsserted(() -> assertThat(errands.where("found"))
                .as("all that can leaves the node")
                .hasSize(1)
                .doesNotContain("node5"));
        assertThat(errands.ask("crm_mon", "-1"))
                .contains("Node node5: standby (on-fail)", "FAILED node5 (disabled, blocked)");
        assertThat(errands.bed().powerEvents()).noneMatch(e -> !e.on());

        errands.create("fence", "node4", "fence", "");
        errands.awaitOn("fence", "node4");
        errands.breakOn("fence", "node4");
        await().atMost(SOON).untilAsserted(() -> assertThat(errands.bed().powerEvents())
                .anyMatch(e -> !e.on() && e.node().equals("node4")));
        assertThat(errands.calls("node4", "fence")).doesNotContain("stop");
    }
}
