package org.systole.core.node.crash;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Xml;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.registry.CallTarget;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.machine.Applier;

class FencingAlternativesTest {
    private static final NodeId SELF = new NodeId("n1");
    private static final NodeId TARGET = new NodeId("n2");
    private static final String DEVICE = """
            <primitive id='%1$s' class='stonith' type='%2$s'><instance_attributes id='%1$s-a'>
            <nvpair id='%1$s-h' name='pcmk_host_list' value='n2'/></instance_attributes></primitive>""";

    private ClusterState state = ClusterState.empty();
    private long index;

    private void apply(Entry entry) {
        Applier.Applied applied = Applier.apply(state, new Position(1, ++index), entry);
        assertThat(applied.verdict().accepted()).as(applied.verdict().text()).isTrue();
        state = applied.state();
    }

    private void loseTarget(String otherType) throws Xml.Malformed {
        String cib = "<cib epoch='1'><configuration><crm_config/><nodes/><resources>" + DEVICE.formatted("bad", "site")
                + DEVICE.formatted("other", otherType) + "</resources><constraints/></configuration><status/></cib>";
        List<NodeId> nodes = List.of(SELF, TARGET, new NodeId("n3"));
        apply(new Entry.Barrier(1, SELF, 100));
        apply(new Entry.Seed("11111111-2222-3333-4444-555555555555", Xml.parse("test", cib), nodes, 100));
        nodes.forEach(node -> apply(new Entry.Joined(1, node, new Incarnation("u" + node, "boot", 1), 100)));
        apply(new Entry.Lost(1, TARGET, state.node(TARGET).incarnation(), "is gone", 100));
    }

    private void attempt(String device, long at) {
        Incarnation executor = state.node(SELF).incarnation().orElseThrow();
        apply(new Entry.FenceIntent(
                1,
                new FencingOrder(
                        TARGET,
                        state.node(TARGET).incarnation(),
                        "off",
                        List.of(device),
                        SELF,
                        executor,
                        9,
                        "",
                        "",
                        at)));
    }

    private boolean hasAlternative() {
        return FencingAlternatives.exist(state, SELF, new CallTarget("fencing driver", "site", "off", "bad"));
    }

    @Test
    void anotherDriverIsAnAlternativeUntilItHasFailed() throws Xml.Malformed {
        loseTarget("apc");
        assertThat(hasAlternative()).as("without an attempt in the Raft log").isFalse();
        for (String device : List.of("bad", "other")) {
            attempt(device, 100);
            assertThat(hasAlternative()).isEqualTo(device.equals("bad"));
            apply(new Entry.FenceResult(
                    TARGET, state.fencings().get(TARGET).id(), SELF, Fencing.Outcome.FAILED, "", 100));
        }
        attempt("bad", 101);
        assertThat(hasAlternative()).isFalse();
    }

    @Test
    void theOnlyDriverIsAlwaysUsed() throws Xml.Malformed {
        loseTarget("site");
        attempt("bad", 100);
        assertThat(hasAlternative()).isFalse();
    }

    @Test
    void anAlternativeThatNoNodeTriesStopsCounting() throws Xml.Malformed {
        loseTarget("apc");
        attempt("bad", 100 + FencingAlternatives.LIMIT.toSeconds());
        assertThat(hasAlternative()).isFalse();
    }
}
