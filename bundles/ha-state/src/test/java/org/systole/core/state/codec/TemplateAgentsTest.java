package org.systole.core.state.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Xml;
import org.systole.core.model.Incarnation;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.StateBuilder;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.OperationRecord;

/** A node that gets a template unit has to probe its instances again. */
class TemplateAgentsTest {
    private static final NodeId NODE = new NodeId("n1");
    private static final ResourceId DB = new ResourceId("db");
    private static final String CIB = """
            <cib epoch="1"><configuration><crm_config/><nodes/><resources>
            <primitive id="db" class="systemd" type="db@main"/>
            </resources><constraints/></configuration><status/></cib>
            """;

    private static NodeRecord afterTheTemplateCame(int level) throws Xml.Malformed {
        StateBuilder cluster = new StateBuilder()
                .apply(new Entry.Barrier(StateBuilder.TERM, NODE, 100))
                .apply(new Entry.Seed(
                        "11111111-2222-3333-4444-555555555555", Xml.parse("test", CIB), List.of(NODE), 100))
                .joined("n1")
                .knowing(level)
                .intent("monitor", "db", "n1");
        Incarnation life = cluster.node("n1").incarnation().orElseThrow();
        Entry.Result agentMissing = new Entry.Result(
                DB,
                "monitor",
                0,
                cluster.node("n1").resources().get(DB).pending().orElseThrow().id(),
                true,
                OperationRecord.Ended.NOT_INSTALLED,
                5,
                "agent missing",
                "",
                1);
        cluster.apply(new Entry.Results(NODE, life, List.of(agentMissing), 100));
        assertThat(cluster.known("db", "n1")).isEqualTo(Known.STOPPED);

        cluster.apply(new Entry.Agents(NODE, life, new TreeSet<>(List.of("systemd:db@", LogLevel.WORD + level)), 100));
        return cluster.node("n1");
    }

    @Test
    void aProbeThatFoundNoAgentIsForgotten() throws Exception {
        assertThat(afterTheTemplateCame(LogLevel.NEWEST).resources()).doesNotContainKey(DB);
    }

    @Test
    void itIsKeptWhileOlderNodesApplyTheSameLog() throws Exception {
        assertThat(afterTheTemplateCame(3).resources()).containsKey(DB);
    }
}
