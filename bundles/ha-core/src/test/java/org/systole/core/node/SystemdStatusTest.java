package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.core.node.SystemdStatus.Phase;

class SystemdStatusTest {
    private final SystemdStatus status = new SystemdStatus(Duration.ofSeconds(10));

    private List<String> pending(Phase phase, int seconds) {
        return status.pending(phase, "detail", Duration.ofSeconds(seconds));
    }

    @Test
    void theStartEndsWhenTheNodeHasJoinedOrWaitedInVain() {
        assertThat(pending(Phase.NO_QUORUM, 9)).containsExactly("STATUS=No quorum; detail");
        assertThat(pending(Phase.JOINING, 39)).containsExactly("STATUS=Joining; detail");
        assertThat(pending(Phase.ONLINE, 1)).contains("READY=1");
        assertThat(pending(Phase.NO_QUORUM, 10)).contains("READY=1");
        assertThat(pending(Phase.JOINING, 40)).contains("READY=1");
    }

    @Test
    void aNotificationIsRepeatedUntilItIsDelivered() {
        List<String> first = pending(Phase.ONLINE, 1);
        assertThat(pending(Phase.ONLINE, 2)).isEqualTo(first);
        status.delivered(first);
        assertThat(pending(Phase.ONLINE, 3)).isEmpty();
        assertThat(pending(Phase.NO_QUORUM, 4)).containsExactly("STATUS=No quorum; detail", "READY=1");
    }
}
