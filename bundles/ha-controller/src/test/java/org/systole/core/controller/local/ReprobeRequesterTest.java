package org.systole.core.controller.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.SELF;

import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.CoordinatedCluster;
import org.systole.core.state.Entry;
import org.systole.core.state.operation.Known;

class ReprobeRequesterTest {
    private final CoordinatedCluster cluster = new CoordinatedCluster(
                    "<resources>" + CoordinatedCluster.DEVICE + CoordinatedCluster.service("web")
                            + "</resources><constraints><rsc_location id='l' rsc='web' node='node3' score='9'/></constraints>")
            .settle();
    private final ReprobeRequester requester = new ReprobeRequester(cluster.members.known);

    private Known web() {
        return cluster.state().node(SELF).resources().get(new ResourceId("web")).known();
    }

    @Test
    void aRequestTakesEffectOnce() {
        assertThat(requester.advance()).isFalse();
        Entry request = cluster.members.submitted().get(0);
        assertThat(requester.advance()).isTrue();
        assertThat(web()).isEqualTo(Known.UNKNOWN);

        cluster.settle().members.apply(request);

        assertThat(web()).isEqualTo(Known.STARTED);
    }
}
