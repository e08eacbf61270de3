package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.cib.change.RebootTurnChanges;
import org.systole.cib.view.RebootTurn;
import org.systole.cib.view.ReturningServices;
import org.systole.core.state.report.SharedFileProblems;

/** Two sticky services read one shared file on node1, and the reboot of node2 has displaced one of them. */
class ReturnAfterRebootTest {
    private static final String FILE = SharedFileProblems.ATTRIBUTE + "/etc/app.conf";
    private static final String CONFIGURATION = CoordinatedCluster.options("stonith-enabled=false")
            + "<nodes><node id='node1' uname='node1'/><node id='node2' uname='node2'/>"
            + "<node id='node3' uname='node3'/></nodes>"
            + "<resources>" + CoordinatedCluster.service("web") + CoordinatedCluster.service("db") + "</resources>"
            + "<constraints><rsc_location id='web-home' rsc='web' node='node1' score='1'/>"
            + "<rsc_location id='db-home' rsc='db' node='node1' score='1'/></constraints>"
            + "<rsc_defaults><meta_attributes id='defaults'>"
            + "<nvpair id='sticky' name='resource-stickiness' value='200'/></meta_attributes></rsc_defaults>";

    private final CoordinatedCluster cluster = new CoordinatedCluster(CONFIGURATION).runFor(30);

    private RebootTurnChanges turns() {
        return new RebootTurnChanges(cluster.state().configuration(), "root");
    }

    @ParameterizedTest
    @CsvSource({"v1, node2", "v2, node1", "unknown, node1"})
    void aServiceReturnsOnlyToTheSameVersionOfItsSharedFile(String installed, String place) {
        cluster.attribute(new NodeId("node1"), FILE, "true|v1|db=v1,web=v1|apply")
                .attribute(new NodeId("node2"), FILE, "true|" + installed + "||apply");
        RebootTurn turn = new RebootTurn(
                "node2", RebootTurn.Phase.REBOOTING, "voters", "boot", "1", Instant.ofEpochSecond(9000), "");

        cluster.request(turns().store(turn, List.of("web")));
        cluster.request(turns().release("node2", "it has returned"));

        assertThat(cluster.runFor(10).running()).containsExactly("db on node1", "web on " + place);
        assertThat(ReturningServices.due(cluster.state().configuration())).isEmpty();
    }
}
