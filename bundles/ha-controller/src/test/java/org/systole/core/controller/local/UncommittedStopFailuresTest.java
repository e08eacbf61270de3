package org.systole.core.controller.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.SELF;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.Members;
import org.systole.core.controller.event.Event;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.OperationRecord.Ended;

class UncommittedStopFailuresTest {
    private final Members members = new Members("<crm_config/><nodes/><resources/><constraints/>");
    private final UncommittedStopFailures failures = new UncommittedStopFailures(members.known);

    private int reported(String operation, int rc) {
        Intent intent = new Intent(operation, new ResourceId("web"), SELF, Members.life(SELF), 1000, 0, "", 100);
        return failures.judge(intent, new Event.Execution(false, Ended.DONE, rc, "", 1))
                .rc();
    }

    private void failWithoutQuorum() {
        members.see(List.of(SELF));
        reported("stop", 4);
        members.see(Members.NODES);
    }

    @Test
    void theNextProbeAndStopCarryTheFailureOnce() {
        failWithoutQuorum();

        assertThat(reported("monitor", 7)).isEqualTo(1);
        assertThat(reported("stop", 0)).isEqualTo(4);
        assertThat(reported("monitor", 7)).isEqualTo(7);
    }

    @Test
    void aServiceThatIsFoundRunningIsAdopted() {
        failWithoutQuorum();

        assertThat(reported("monitor", 0)).isZero();
        assertThat(reported("stop", 0)).isZero();
    }

    @Test
    void aCleanupBeforeTheStopEndsIt() {
        failWithoutQuorum();
        reported("monitor", 7);

        assertThat(reported("monitor", 7)).isEqualTo(7);
        assertThat(reported("stop", 0)).isZero();
    }

    @Test
    void aFailureWithQuorumIsLeftToTheRaftLog() {
        reported("stop", 1);

        assertThat(reported("monitor", 7)).isEqualTo(7);
    }
}
