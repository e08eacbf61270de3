package org.systole.core.node.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.SharedConfiguration;
import org.systole.api.model.NodeId;
import org.systole.cib.Xml;
import org.systole.cib.view.Configuration;
import org.systole.core.registry.Offers;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;

class SharedFileDeclarationsTest {
    private static final class FailingAgent implements ResourceAgent, SharedConfiguration {
        @Override
        public Metadata metadata() {
            return new Metadata("test", List.of(), Map.of());
        }

        @Override
        public Result run(Request request) {
            return Result.ok();
        }

        @Override
        public Optional<Declaration> sharedFile(Request request) {
            throw new IllegalArgumentException("a bug");
        }
    }

    @Test
    void anAgentThatCannotNameItsFileIsAProblem() throws Exception {
        Offers<ResourceAgent> agents = new Offers<>("Agent", ResourceAgent.TYPE);
        agents.add(new FailingAgent(), Map.of(ResourceAgent.TYPE, "ocf:x:Y"));
        Configuration configuration = Configuration.of(Xml.parse(
                "test",
                "<cib><configuration><resources><primitive id='r' class='ocf' provider='x' type='Y'/></resources>"
                        + "</configuration></cib>"));

        SharedFileDeclarations.Found found = new SharedFileDeclarations(
                        configuration,
                        NodeRecord.unseen(new NodeId("n1")),
                        ClusterState.empty().evaluationTime(0))
                .ask(agents);

        assertThat(found.uses()).isEmpty();
        assertThat(found.problems()).singleElement().asString().contains("ocf:x:Y", "n1", "not compared");
    }
}
