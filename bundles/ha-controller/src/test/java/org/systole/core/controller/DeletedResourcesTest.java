package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.RemovedResources;
import org.systole.core.state.codec.StateCodec;

/** A resource that is deleted while it runs keeps its place in the order of stops, and its stop's settings. */
class DeletedResourcesTest {
    private static final String DISK = "<primitive id='disk' class='ocf' provider='x' type='Y'><operations>"
            + "<op id='s' name='stop' interval='0' timeout='5min' on-fail='block'/></operations></primitive>";
    private static final String DB = "<primitive id='db' class='ocf' provider='x' type='Y'/>";

    private final CoordinatedCluster cluster = new CoordinatedCluster("<nodes/>" + resources(DISK + DB)
                    + "<constraints><rsc_location id='l' rsc='g' node='node1' score='100'/></constraints>")
            .settle();

    private static String resources(String members) {
        return "<resources>" + CoordinatedCluster.DEVICE + "<group id='g'>" + members + "</group></resources>";
    }

    private void replaceMembers(String members) {
        cluster.operations.clear();
        cluster.request(resources(members));
        cluster.settle();
    }

    @Test
    void itsDependentRestartsAroundItsStopWhichKeepsItsTimeout() {
        cluster.delayed.add("stop");
        replaceMembers(DB);
        assertThat(StateCodec.decode(StateCodec.encode(cluster.state()))
                        .removed()
                        .of("disk"))
                .isPresent()
                .isEqualTo(cluster.state().removed().of("disk"));

        cluster.members.end(Members.NODE1, 0);
        cluster.settle();
        assertThat(cluster.state()
                        .node(Members.NODE1)
                        .resources()
                        .get(new ResourceId("disk"))
                        .pending())
                .hasValueSatisfying(
                        stop -> assertThat(stop.intent().timeoutMillis()).isEqualTo(300_000));
        assertThat(cluster.operations).doesNotContain("start db on node1");

        cluster.members.end(Members.NODE1, 0);
        assertThat(cluster.settle().operations).endsWith("start db on node1");
        assertThat(cluster.state().removed()).isEqualTo(RemovedResources.NONE);
    }

    private static String withParameter(String id, String name) {
        return "<primitive id='" + id + "' class='ocf' provider='x' type='Y'><instance_attributes id='" + id
                + "-i'><nvpair id='" + id + "-p' name='" + name + "' value='/x'/></instance_attributes></primitive>";
    }

    @ParameterizedTest
    @ValueSource(strings = {"device", "link"})
    void aRenamedPrerequisiteStopsBeforeItsNewNameStarts(String parameter) {
        replaceMembers(withParameter("old", parameter) + DB);

        replaceMembers(withParameter("new", parameter) + DB);

        assertThat(cluster.operations)
                .containsExactly("stop db on node1", "stop old on node1", "start new on node1", "start db on node1");
    }

    @Test
    void aNewNameDoesNotStartWhileTheOldOneIsBlocked() {
        String blocking = "<operations><op id='b' name='stop' interval='0' on-fail='block'/></operations></primitive>";
        replaceMembers(withParameter("old", "link").replace("</primitive>", blocking));
        cluster.failing.add("stop old");

        replaceMembers(withParameter("new", "link"));

        assertThat(cluster.runFor(30).operations).containsExactly("stop old on node1");
    }

    private static String db(boolean managed) {
        String pair = "<nvpair id='v' name='is-managed' value='" + managed + "'/>";
        return DB.replace("/>", "><meta_attributes id='m'>" + pair + "</meta_attributes></primitive>");
    }

    @Test
    void itWaitsForAnUnmanagedDependent() {
        replaceMembers(db(false));
        assertThat(cluster.operations).isEmpty();

        replaceMembers(db(true));
        assertThat(cluster.operations).containsExactly("stop db on node1", "stop disk on node1", "start db on node1");
    }

    @Test
    void itsFailedStopFencesNoNode() {
        cluster.failing.add("stop disk");
        replaceMembers(DB);

        assertThat(cluster.runFor(30).fencings()).isEmpty();
        assertThat(cluster.operations).containsOnlyOnce("stop disk on node1");
    }
}
