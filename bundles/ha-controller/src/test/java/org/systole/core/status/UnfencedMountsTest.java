package org.systole.core.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.core.controller.CoordinatedCluster;
import org.systole.core.controller.Members;
import org.systole.core.model.Problem;

class UnfencedMountsTest {
    private static final String EXT4 = "device=/dev/sdb fstype=ext4";

    private Members cluster;

    private void mountOnNode1(boolean fencing, String parameters) {
        cluster = new Members(
                CoordinatedCluster.options("stonith-enabled=" + fencing)
                        + "<resources><group id='shop'>"
                        + "<primitive id='disk' class='ocf' provider='heartbeat' type='Filesystem'>"
                        + "<instance_attributes id='i'>"
                        + parameters.replaceAll("([a-z]+)=(\\S+)", "<nvpair id='$1' name='$1' value='$2'/>")
                        + "</instance_attributes></primitive></group></resources>",
                "ocf:heartbeat:Filesystem");
        for (NodeId node : Members.NODES) {
            cluster.intend("monitor", "disk", node, 7);
            cluster.end(node, node.equals(Members.NODE1) ? 0 : 7);
        }
    }

    private List<Problem> ifLost(NodeId node, String... destinations) {
        return UnfencedMounts.ifLost(
                cluster.known.state, cluster.known.state.node(node), Map.of("shop", List.of(destinations)));
    }

    @ParameterizedTest
    @CsvSource({
        "device=/dev/sdb fstype=xfs, true",
        "device=LABEL=data, true",
        "device=/dev/sdb fstype=gfs2 options=lockproto=lock_nolock, true",
        "device=/dev/sdb fstype=gfs2, false",
        "device=/dev/sr0 fstype=iso9660, false",
        "device=filer:/export fstype=nfs, false",
        "device=//filer/share fstype=cifs, false",
        "device=/srv options=bind, false",
        "device=tmpfs fstype=tmpfs, false"
    })
    void onlyALocalFileSystemIsAtRisk(String parameters, boolean atRisk) {
        mountOnNode1(false, parameters);
        assertThat(ifLost(Members.NODE1, "node2")).hasSize(atRisk ? 1 : 0);
    }

    @Test
    void theRiskNeedsDisabledFencingAndAMoveAwayFromTheLostNode() {
        mountOnNode1(false, EXT4);
        assertThat(ifLost(Members.NODE1, "node2")).extracting(Problem::id).containsExactly("unfenced-mount:disk");
        assertThat(ifLost(Members.NODE1)).as("it may run nowhere else").isEmpty();
        assertThat(ifLost(Members.NODE2, "node3")).as("node1 unmounts it").isEmpty();

        mountOnNode1(true, EXT4);
        assertThat(ifLost(Members.NODE1, "node2")).isEmpty();
    }
}
