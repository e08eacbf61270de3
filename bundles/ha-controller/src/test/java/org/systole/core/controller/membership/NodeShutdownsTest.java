package org.systole.core.controller.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.CoordinatedCluster.DEVICE;
import static org.systole.core.controller.CoordinatedCluster.options;
import static org.systole.core.controller.CoordinatedCluster.service;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.Members.SELF;
import static org.systole.core.controller.SteppedCluster.meta;
import static org.systole.core.controller.SteppedCluster.primitive;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.CoordinatedCluster;
import org.systole.core.controller.Members;
import org.systole.core.model.Incarnation;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.Admission;
import org.systole.core.state.machine.Belonging;
import org.systole.core.state.operation.Intent;

class NodeShutdownsTest {
    private static final ResourceId DB = new ResourceId("db");
    private static final String UNMANAGED = primitive("db", meta("m", "is-managed", "false"));
    private static final String MANAGED = primitive("db", meta("m", "is-managed", "true"));

    private final CoordinatedCluster cluster = new CoordinatedCluster(resources(service("web") + service("db"))
                    + "<constraints><rsc_location id='l' rsc='web' node='node1' score='9'/>"
                    + "<rsc_location id='k' rsc='db' node='node1' score='9'/></constraints>")
            .settle();

    private static String resources(String xml) {
        return "<resources>" + DEVICE + xml + "</resources>";
    }

    private boolean shutDown() {
        cluster.attribute(NODE1, NodeRecord.SHUTDOWN, "100").settle().runFor(3);
        return cluster.state().node(NODE1).drained(Members.life(NODE1));
    }

    private void leaveUnmanaged() {
        cluster.replace(resources(service("web") + UNMANAGED));
        assertThat(shutDown()).isTrue();
        cluster.cutOff(NODE1);
    }

    @ParameterizedTest
    @CsvSource({"is-managed,false", "maintenance,true"})
    void theManagedResourcesMoveAndTheOthersStay(String name, String value) {
        cluster.replace(resources(service("web") + primitive("db", meta("m", name, value))));

        assertThat(shutDown()).isTrue();
        cluster.cutOff(NODE1).restartCoordinator().runFor(60);

        assertThat(cluster.running()).containsExactly("db on node1", "web on node3");
        assertThat(cluster.fencings()).isEmpty();
        assertThat(cluster.problems()).singleElement().asString().contains("node1 has shut down and left db running");
    }

    @Test
    void aNodeInMaintenanceLeavesEverythingRunning() {
        cluster.attribute(NODE1, "maintenance", "true");

        assertThat(shutDown()).isTrue();

        assertThat(cluster.cutOff(NODE1).runFor(60).running()).containsExactly("db on node1", "web on node1");
        assertThat(cluster.fencings()).isEmpty();
        assertThat(cluster.problems()).anyMatch(text -> text.contains("left db, web running"));
    }

    @Test
    void whatAnUnmanagedResourceDependsOnStaysToo() {
        cluster.replace(resources("<group id='g'>" + service("web") + UNMANAGED + "</group>"));

        assertThat(shutDown()).isTrue();

        assertThat(cluster.cutOff(NODE1).runFor(60).running()).containsExactly("db on node1", "web on node1");
        assertThat(cluster.fencings()).isEmpty();
        assertThat(cluster.problems()).anyMatch(text -> text.contains("left db, web running"));
    }

    @Test
    void aResourceThatAFailureHasBlockedStays() {
        String stop = "<operations><op id='s' name='stop' interval='0' on-fail='block'/></operations>";
        cluster.replace(resources(service("web") + primitive("db", stop)));
        cluster.failing.add("stop db");

        assertThat(shutDown()).isTrue();

        assertThat(cluster.cutOff(NODE1).runFor(60).running()).containsExactly("db on node1", "web on node3");
        assertThat(cluster.fencings()).isEmpty();
    }

    @Test
    void aFailedStopOfAManagedResourceStillEndsInAFencing() {
        cluster.replace(resources(service("web") + UNMANAGED));
        cluster.failing.add("stop web");

        assertThat(shutDown()).isFalse();
        assertThat(cluster.fencings()).hasSize(1);
    }

    @Test
    void neitherACleanupNorARemovalReleasesTheResource() {
        leaveUnmanaged();
        cluster.members.apply(new Entry.CleanUp(DB, Optional.of(NODE1), 100));

        Intent start = new Intent("start", DB, NODE2, Members.life(NODE2), 1000, 0, "", 100);
        assertThat(Admission.refusal(cluster.state(), start)).get().asString().contains("active on node1");
        assertThat(Belonging.mustStay(cluster.state(), NODE1)).isPresent();
    }

    @Test
    void aResourceThatIsManagedAgainIsRecoveredAfterAFencing() {
        leaveUnmanaged();
        cluster.replace(resources(service("web") + MANAGED));
        assertThat(cluster.runFor(29).fencings()).isEmpty();
        assertThat(cluster.operations).noneMatch(done -> done.matches("start db on node[23]"));

        assertThat(cluster.runFor(2).fencings()).hasSize(1);
        assertThat(cluster.confirmFencings().operations).anyMatch(done -> done.matches("start db on node[23]"));
    }

    @Test
    void aResourceThatFailedWhileUnmanagedIsRecoveredToo() {
        cluster.replace(resources(service("web") + UNMANAGED));
        cluster.failOnce.add("monitor db on node1");
        cluster.members.apply(new Entry.CleanUp(DB, Optional.of(NODE1), 100));
        cluster.settle();
        assertThat(shutDown()).isTrue();
        assertThat(cluster.state().node(NODE1).resources().get(DB).known().failed())
                .isTrue();
        assertThat(cluster.cutOff(NODE1).runFor(60).fencings()).isEmpty();

        cluster.replace(resources(service("web") + MANAGED));

        assertThat(cluster.runFor(31).fencings()).hasSize(1);
        assertThat(cluster.confirmFencings().operations).anyMatch(done -> done.matches("start db on node[23]"));
    }

    @ParameterizedTest
    @CsvSource({"1", "2"})
    void aCloneInstanceThatWasLeftRunningCountsTowardsCloneMax(int max) {
        String clone = "<clone id='c'>" + meta("n", "clone-max", String.valueOf(max)) + "%s</clone>";
        CoordinatedCluster clones = new CoordinatedCluster(resources(clone.formatted(service("db")))
                        + "<constraints><rsc_location id='k' rsc='c' node='node1' score='9'/></constraints>")
                .settle();
        clones.replace(resources(clone.formatted(UNMANAGED)));
        clones.attribute(NODE1, NodeRecord.SHUTDOWN, "100").settle().runFor(3);
        assertThat(clones.state().node(NODE1).hasLeftResources()).isTrue();

        clones.cutOff(NODE1).replace(resources(clone.formatted(MANAGED)));

        assertThat(clones.runFor(29).running()).hasSize(max).contains("db on node1");
        assertThat(clones.runFor(2).fencings()).hasSize(1);
        assertThat(clones.confirmFencings().operations)
                .filteredOn(done -> done.startsWith("start db"))
                .hasSize(max + 1);
    }

    @Test
    void withoutFencingItWaitsForAConfirmation() {
        cluster.replace(options("stonith-enabled=false"));
        leaveUnmanaged();
        cluster.replace(resources(service("web") + MANAGED));
        assertThat(cluster.runFor(60).operations).noneMatch(done -> done.matches("start db on node[23]"));

        cluster.members.apply(new Entry.ConfirmDown(NODE1, "root", 200));

        assertThat(cluster.settle().operations).anyMatch(done -> done.matches("start db on node[23]"));
    }

    @Test
    void aRestartedNodeAdoptsTheResource() {
        leaveUnmanaged();
        cluster.replace(resources(service("web") + MANAGED));
        Incarnation restarted = new Incarnation("uuid-node1", "boot", 2);
        cluster.members.see(List.of(NODE2, SELF));
        cluster.members.see(NODE1, restarted);
        cluster.settle();
        cluster.members.apply(
                new Entry.Agents(NODE1, restarted, cluster.state().node(NODE2).agents(), 100));

        assertThat(cluster.runFor(60).running()).containsExactly("db on node1", "web on node1");
        assertThat(cluster.operations).filteredOn(done -> done.contains(" db ")).containsExactly("start db on node1");
        assertThat(cluster.problems()).isEmpty();
    }
}
