package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Xml;
import org.systole.core.state.operation.ResourceRecord;

/** Admission examines only these nodes, so none may be missing. */
class NodesOfResourceTest {
    private static final ResourceId SCOPED = new ResourceId("scoped");
    private static final ResourceId FREE = new ResourceId("free");

    /** The scope has d and b, and e, which the state lacks. Only a has a record. */
    private static ClusterState state() throws Xml.Malformed {
        ClusterState state = ClusterState.empty().assuming(Xml.parse("test", """
                <configuration><crm_config/><nodes>
                <node id="1" uname="a"/><node id="2" uname="b"/><node id="3" uname="c"/><node id="4" uname="d"/>
                <node id="5" uname="e"/></nodes><resources>
                <primitive id="scoped" class="lsb" type="x"/><primitive id="free" class="lsb" type="x"/>
                </resources><constraints>
                <rsc_location id="l1" rsc="scoped" node="d" score="0" resource-discovery="exclusive"/>
                <rsc_location id="l2" rsc="scoped" node="b" score="0" resource-discovery="exclusive"/>
                <rsc_location id="l3" rsc="scoped" node="e" score="0" resource-discovery="exclusive"/>
                </constraints></configuration>
                """));
        for (String name : List.of("d", "c", "b", "a")) {
            state = state.withNode(NodeRecord.unseen(new NodeId(name)));
        }
        return state.withNode(state.node(new NodeId("a")).with(SCOPED, ResourceRecord.unheard("lsb:x")));
    }

    private static Stream<String> names(List<NodeRecord> nodes) {
        return nodes.stream().map(node -> node.node().value());
    }

    @Test
    void aRecordCountsOutsideTheScope() throws Xml.Malformed {
        assertThat(names(state().nodesWithRecordOf(SCOPED))).containsExactly("a");
        assertThat(names(state().nodesConcerning(SCOPED, List.of()))).containsExactly("a", "b", "d");
        assertThat(names(state().nodesConcerning(SCOPED, List.of(new NodeId("c")))))
                .containsExactly("a", "b", "c", "d");
    }

    @Test
    void withoutAScopeEveryNodeIsConcerned() throws Xml.Malformed {
        assertThat(state().nodesWithRecordOf(FREE)).isEmpty();
        assertThat(names(state().nodesConcerning(FREE, List.of()))).containsExactly("a", "b", "c", "d");
    }
}
