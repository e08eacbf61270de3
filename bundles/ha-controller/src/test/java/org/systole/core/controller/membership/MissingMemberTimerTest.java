package org.systole.core.controller.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.Members.NODES;
import static org.systole.core.controller.Members.SELF;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.controller.Members;

class MissingMemberTimerTest {
    private static final long GRACE = MissingMemberTimer.GRACE_PERIOD.toMillis();
    private static final List<NodeId> WITHOUT_NODE2 = List.of(NODE1, SELF);

    private final Members members = new Members("<crm_config/><nodes/><resources/><constraints/>");
    private final MissingMemberTimer timer = new MissingMemberTimer(members.known);

    private boolean expiresAfter(long millis, List<NodeId> view) {
        members.see(view);
        timer.update();
        members.known.nowMillis += millis;
        timer.update();
        return timer.hasExpired();
    }

    @Test
    void expiresWhenAMemberHasBeenMissingForTheGracePeriod() {
        assertThat(expiresAfter(GRACE, NODES)).isFalse();
        assertThat(expiresAfter(GRACE - 1, WITHOUT_NODE2)).isFalse();
        assertThat(expiresAfter(1, WITHOUT_NODE2)).isTrue();
    }

    @Test
    void restartsWhenTheMemberReturns() {
        assertThat(expiresAfter(GRACE, WITHOUT_NODE2)).isTrue();
        assertThat(expiresAfter(0, NODES)).isFalse();
        assertThat(expiresAfter(GRACE - 1, WITHOUT_NODE2)).isFalse();
    }

    @Test
    void stopsWhenTheLogRecordsTheLoss() {
        assertThat(expiresAfter(GRACE, WITHOUT_NODE2)).isTrue();
        members.lost(NODE2);
        assertThat(expiresAfter(GRACE, WITHOUT_NODE2)).isFalse();
    }
}
