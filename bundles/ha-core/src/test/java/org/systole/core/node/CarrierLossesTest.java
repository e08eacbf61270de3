package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.core.node.ServiceNetworkCheck.Link;
import org.systole.core.node.ServiceNetworkCheck.State;

class CarrierLossesTest {
    private static final ResourceId ADDRESS = new ResourceId("address");
    private static final Map<ResourceId, String> LOST = Map.of(ADDRESS, "eth0");

    private final CarrierLosses losses = new CarrierLosses();

    private Map<ResourceId, String> at(int second, State state, ResourceId... published) {
        return losses.update(Map.of(ADDRESS, new Link("eth0", state)), Set.of(published), Duration.ofSeconds(second));
    }

    @Test
    void repeatedRenegotiationsAreNoLoss() {
        for (int second = 0; second < 12; second++) {
            assertThat(at(second, second % 4 == 3 ? State.UP : State.NO_CARRIER))
                    .isEmpty();
        }
    }

    @Test
    void aLossCountsAfterThreeSecondsAndEndsAtOnce() {
        assertThat(at(0, State.NO_CARRIER)).isEmpty();
        assertThat(at(3, State.NO_CARRIER)).isEqualTo(LOST);
        assertThat(at(4, State.UP, ADDRESS)).isEmpty();
    }

    @Test
    void aRestartedProcessKeepsItsReport() {
        assertThat(at(0, State.NO_CARRIER, ADDRESS)).isEqualTo(LOST);
    }

    @Test
    void aMissingDeviceIsNoLoss() {
        at(0, State.MISSING);
        assertThat(at(60, State.MISSING)).isEmpty();
    }
}
