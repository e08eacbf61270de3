package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.NodesChange;
import org.systole.core.request.Answer;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;

/** Rebuilt voters have not heard the worker io1, which may still run what its scope allows. */
class UnjoinedWorkerScopeTest {
    private static final NodeId WORKER = new NodeId("io1");

    private final CoordinatedCluster cluster = new CoordinatedCluster(CoordinatedCluster.options("stonith-enabled=true")
                    + "<nodes><node id='node1' uname='node1'/><node id='node2' uname='node2'/>"
                    + "<node id='node3' uname='node3'/></nodes>"
                    + "<resources>" + CoordinatedCluster.DEVICE + "</resources><constraints/>")
            .runFor(200);

    UnjoinedWorkerScopeTest() {
        NodesChange added = new NodesChange.AddWorkers(List.of(WORKER), true);
        cluster.members.apply(new Entry.ChangeNodes(added, "root", "test", cluster.members.known.at()));
    }

    /** @param scope one node; empty for all */
    private void create(String id, String scope) {
        String location = "<rsc_location id='scope' rsc='%s' node='%s' score='1' resource-discovery='exclusive'/>"
                .formatted(id, scope);
        Element configuration = cluster.state().configuration();
        Element resources = configuration.childOrEmpty("resources");
        if (resources.children().stream().noneMatch(resource -> resource.id().equals(id))) {
            resources = resources.and(Members.xml(CoordinatedCluster.service(id)));
        }
        Element constraints = Members.xml("<constraints>" + (scope.isEmpty() ? "" : location) + "</constraints>");
        replace(Xml.compact(configuration.replacing(resources).replacing(constraints)));
    }

    private void replace(String section) {
        assertThat(cluster.replace(section)).isInstanceOf(Answer.Done.class);
    }

    private void assertThatItStartsOnlyAfterTheFencing(String id) {
        assertThat(cluster.runFor(60).running()).isEmpty();
        assertThat(cluster.confirmFencings().runFor(5).running()).containsExactly(id + " on node1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"disk", "renamed"})
    void aResourceThatIsDeletedAndCreatedWithAnotherScopeWaits(String id) {
        create("disk", "io1");
        replace("<constraints/>");
        replace("<resources>" + CoordinatedCluster.DEVICE + "</resources>");
        create(id, "node1");

        assertThatItStartsOnlyAfterTheFencing(id);
    }

    @Test
    void aResourceThatGetsItsFirstScopeWaits() {
        create("disk", "");
        create("disk", "node1");

        assertThatItStartsOnlyAfterTheFencing("disk");
    }

    @Test
    void aScopeThatChangesAfterTheWorkerWasDeclaredLostWaits() {
        create("disk", "io1");
        assertThat(cluster.runFor(60).state().node(WORKER).life()).isEqualTo(Life.UNCLEAN);
        create("disk", "node1");

        assertThatItStartsOnlyAfterTheFencing("disk");
    }

    @Test
    void changesOutsideItsScopeAndOfFenceDevicesDelayNothing() {
        create("disk", "node2");
        replace("<resources>" + CoordinatedCluster.DEVICE.replace("power", "other") + CoordinatedCluster.service("disk")
                + "</resources>");
        create("disk", "node1");

        assertThat(cluster.runFor(5).running()).contains("disk on node1");
    }
}
