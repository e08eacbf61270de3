package org.systole.core.state.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.StateBuilder;

/** Earlier versions accepted and stored configurations beyond today's limit of nesting. */
class DeepConfigurationTest {
    @Test
    void aLogAndASnapshotWithDeepNestingStillOpen() {
        Element rule = Element.of("rule", "id", "r");
        for (int level = 0; level < 300; level++) {
            rule = Element.of("rule", "id", "r" + level).and(rule);
        }
        Element constraints = Element.of("constraints")
                .and(Element.of("rsc_location", "id", "l", "rsc", "web").and(rule));
        Element cib = StateBuilder.cib();
        Element deep = cib.replacing(cib.childOrEmpty("configuration").replacing(constraints));
        NodeId node = new NodeId("n1");

        ClusterState state = new StateBuilder()
                .apply(new Entry.Barrier(StateBuilder.TERM, node, 100))
                .apply(new Entry.Seed("11111111-2222-3333-4444-555555555555", deep, List.of(node), 100))
                .state();

        assertThat(StateCodec.decode(StateCodec.encode(state)).configuration().descendants())
                .filteredOn(element -> element.name().equals("rule"))
                .hasSize(301);
    }
}
