package org.systole.core.node.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.SharedConfiguration;
import org.systole.api.model.NodeId;
import org.systole.cib.Xml;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.registry.Offers;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.machine.Applier;

class LocalSharedFilesTest {
    private static final NodeId SELF = new NodeId("n1");
    private static final Incarnation LIFE = new Incarnation("uuid", "boot", 1);
    private static final Path FILE = Path.of("/etc/shared.conf");

    private ClusterState state = ClusterState.empty();
    private long index;

    private static final class ReadingAgent implements ResourceAgent, SharedConfiguration {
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
            return Optional.of(new Declaration(FILE, Path.of("/run/shared.conf"), "systole pvfs2 apply"));
        }
    }

    @Test
    void aWitnessNeedsNoFileAlthoughItHasTheAgent() throws Exception {
        Offers<ResourceAgent> agents = new Offers<>("Agent", ResourceAgent.TYPE);
        agents.add(new ReadingAgent(), Map.of(ResourceAgent.TYPE, "ocf:x:Y"));
        String cib = "<cib><configuration><crm_config/><nodes/><resources>"
                + "<primitive id='r' class='ocf' provider='x' type='Y'/>"
                + "</resources><constraints/></configuration></cib>";
        apply(new Entry.Barrier(1, SELF, 100));
        apply(new Entry.Seed("id", Xml.parse("test", cib), List.of(SELF), 100));
        apply(new Entry.Joined(1, SELF, LIFE, 100));
        LocalSharedFiles files = new LocalSharedFiles(
                this::snapshot, agents, new SharedFileInstaller(), (verb, limit) -> new CompletableFuture<>());

        offer(Capabilities.WITNESS);
        assertThat(files.readers(FILE)).isEmpty();

        offer("ocf:x:Y");
        assertThat(files.readers(FILE)).singleElement().matches(SharedFileDeclarations.Use::needed);
    }

    private void offer(String word) {
        apply(new Entry.Agents(
                SELF, LIFE, new TreeSet<>(List.of(Capabilities.SPOKEN, word, LogLevel.WORD + LogLevel.NEWEST)), 100));
    }

    private void apply(Entry entry) {
        state = Applier.apply(state, new Position(1, ++index), entry).state();
    }

    private NodeSnapshot snapshot() {
        View view = new View(1, new TreeMap<>(Map.of(SELF, LIFE)));
        return new NodeSnapshot(
                SELF, state, view, Leadership.NONE, true, Optional.empty(), List.of(), 100, new Votes(1, 1));
    }
}
