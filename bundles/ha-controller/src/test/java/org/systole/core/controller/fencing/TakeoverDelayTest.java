package org.systole.core.controller.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.OneOfTwo.NODE1;
import static org.systole.core.controller.OneOfTwo.NODE2;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.core.controller.OneOfTwo;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.machine.Applier;

/** The service runs on node2. */
class TakeoverDelayTest {
    private ClusterState state = new OneOfTwo(NODE1, OneOfTwo.ON).state;

    private void apply(Entry entry) {
        state = Applier.apply(state, Position.NONE, entry).state();
    }

    private List<Long> seconds(Map<String, String> parameters, boolean node2HasNetwork) {
        Device device = new Device("power", "z", new TreeMap<>(parameters), new TreeMap<>(), new TreeSet<>());
        TakeoverDelay delay = new TakeoverDelay(state, node -> List.of(device));
        return List.of(
                delay.of(state.node(NODE1), true).toSeconds(),
                delay.of(state.node(NODE2), node2HasNetwork).toSeconds());
    }

    @Test
    void theActiveNodeIsPreferredUnlessItHasNoNetwork() {
        assertThat(seconds(Map.of(), true)).containsExactly(10L, 0L);
        assertThat(seconds(Map.of(), false)).containsExactly(10L, 20L);
    }

    @Test
    void deviceDelaysProtectTheirTargetAndLengthenTheHeadStart() {
        assertThat(seconds(Map.of("pcmk_delay_base", "node1:30s;node2:0s"), true))
                .containsExactly(0L, 30L);
        assertThat(seconds(Map.of("pcmk_delay_base", "5", "pcmk_delay_max", "25"), true))
                .containsExactly(25L, 5L);
    }

    @Test
    void aNodeInStandbyWaitsLongestEvenIfItIsProtected() {
        apply(new Entry.SetAttribute(NODE1, "standby", Optional.of("on"), 100));
        assertThat(seconds(Map.of("pcmk_delay_base", "node1:15s"), false)).containsExactly(45L, 30L);
    }
}
