package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.OneOfTwo.NODE1;
import static org.systole.core.controller.OneOfTwo.NODE2;
import static org.systole.core.controller.OneOfTwo.ON;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.cib.CibRequest;
import org.systole.core.controller.event.Event;
import org.systole.core.request.Verb;

class TakeoverInMaintenanceTest {
    private final OneOfTwo node = new OneOfTwo(NODE1, ON, "maintenance-mode=true").losePeer();

    private static Event setOptions(String... options) {
        CibRequest request = new CibRequest(
                CibRequest.Operation.REPLACE,
                "",
                Optional.of(Members.xml(CoordinatedCluster.options(options))),
                "root",
                "test",
                "");
        return new Event.Asked(1, new Verb.ChangeConfiguration(request, "root"));
    }

    private static Event fence(String action) {
        return new Event.Asked(1, new Verb.Fence(NODE2, action, "test", "root"));
    }

    @Test
    void onlyAChangeThatEndsMaintenanceModeStartsIt() {
        assertThat(node.tell(setOptions(ON, "maintenance-mode=true", "batch-limit=3"))
                        .after(20)
                        .steps)
                .isEmpty();
        assertThat(node.tell(setOptions(ON, "maintenance-mode=false")).after(20).stepNames())
                .containsExactly("PowerOff");
    }

    @Test
    void aFencingRequestStartsIt() {
        assertThat(node.tell(fence("on")).after(20).steps).isEmpty();
        assertThat(node.tell(fence("reboot")).after(20).stepNames()).containsExactly("PowerOff");
    }

    @Test
    void theRequestEndsWhenThePeerReturns() {
        assertThat(node.tell(fence("reboot")).see(true).see(false).after(60).stepNames())
                .containsExactly("PowerOff", "Cancel");
    }

    @Test
    void aRestartedNodeDoesNotTakeOver() {
        assertThat(node.reboot().tell(fence("reboot")).after(60).steps).isEmpty();
    }
}
