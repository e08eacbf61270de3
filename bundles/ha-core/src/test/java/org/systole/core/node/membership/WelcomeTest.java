package org.systole.core.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.NodesChange.Replace;
import org.systole.core.command.Invitations;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.machine.Applier;

/** What a machine is told that takes the place of b, which is down. */
class WelcomeTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");
    private static final Replace PLACE = new Replace(B, C, List.of(), false);

    private final List<Verb> asked = new ArrayList<>();
    private ClusterState state = ClusterState.empty();
    private long index;

    private void after(Entry entry) {
        Applier.Applied applied = Applier.apply(state, new Position(1, ++index), entry);
        assertThat(applied.verdict().accepted())
                .as(applied.verdict().toString())
                .isTrue();
        state = applied.state();
    }

    @BeforeEach
    void found() throws Xml.Malformed {
        Element cib = Xml.parse(
                "test",
                "<cib><configuration><crm_config><cluster_property_set id='o'><nvpair id='f' name='stonith-enabled'"
                        + " value='false'/></cluster_property_set></crm_config></configuration></cib>");
        after(new Entry.Barrier(1, A, 100));
        after(new Entry.Seed("id", cib, List.of(A, B), 100));
        after(new Entry.Lost(1, B, Optional.empty(), "never seen", 100));
    }

    private Welcome welcome(Optional<Replace> place) {
        NodeSettings settings = new NodeSettings(
                A,
                List.of(A, B),
                Path.of("/nonexistent"),
                Duration.ofMillis(500),
                Duration.ofSeconds(3),
                Duration.ofSeconds(10),
                new NodeSettings.Transport.Unicast("", List.of("127.0.0.1"), 3333),
                new KeyRing(1, new TreeMap<>(java.util.Map.of(1, new byte[] {1}))));
        NodeSnapshot now = new NodeSnapshot(
                A,
                state,
                new View(1, new TreeMap<>()),
                new Leadership(1, Optional.of(A), true),
                true,
                Optional.empty(),
                List.of(),
                100,
                new Votes(1, 1));
        return new Welcome(
                settings,
                () -> now,
                (verb, patience) -> {
                    asked.add(verb);
                    return CompletableFuture.completedFuture(new Answer.Done("done"));
                },
                () -> List.of("10.0.0.1"),
                place,
                Invitations.NONE);
    }

    @Test
    void onlyTheMachineThatIsMeantComes() {
        Welcome welcome = welcome(Optional.of(PLACE));
        assertThat(welcome.objection(C, LogLevel.NEWEST)).isEmpty();
        assertThat(welcome.objection(new NodeId("x"), LogLevel.NEWEST).orElseThrow())
                .contains("this invitation is for c, as a replacement for b, but this machine is named x");
        assertThat(welcome(Optional.empty()).objection(A, LogLevel.NEWEST).orElseThrow())
                .contains("the cluster already has a node a", "systole replace a");
        assertThat(welcome(Optional.of(new Replace(B, B, List.of(), false))).objection(B, LogLevel.NEWEST))
                .as("new hardware under the old name")
                .isEmpty();
    }

    @Test
    void whoWasCutOffComesOnceMore() {
        assertThat(welcome(Optional.of(PLACE)).add(C, List.of("10.0.0.3"), false))
                .isEmpty();
        Verb.ChangeNodes first = (Verb.ChangeNodes) asked.get(0);
        assertThat(first.change()).isEqualTo(new Replace(B, C, List.of("10.0.0.3"), false));
        after(new Entry.ChangeNodes(first.change(), "root", "test", 100));

        assertThat(welcome(Optional.of(PLACE)).add(C, List.of("10.0.0.4"), false))
                .isEmpty();
        assertThat(asked.get(1)).isEqualTo(new Verb.AddNode(C, List.of("10.0.0.4"), "root", "systole join"));
        after(new Entry.AddNode(C, List.of("10.0.0.4"), false, "root", "test", 100));
        assertThat(state.nodes()).containsOnlyKeys(A, C);
    }
}
