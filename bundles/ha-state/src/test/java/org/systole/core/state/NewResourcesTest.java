package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.patch.CibPatch;
import org.systole.core.replay.RuleChange;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.operation.Known;

class NewResourcesTest {
    private static final ResourceId ID = new ResourceId("new");
    private final StateBuilder cluster =
            StateBuilder.cluster("n1", "n2").joined("n1").joined("n2").knowing(LogLevel.NEWEST);

    /** Replaces all resources; without a type, there are none. */
    private void configure(String... types) {
        Element before = cluster.state().configurationDocument();
        Element resources = Element.of("resources")
                .withChildren(Stream.of(types)
                        .map(type ->
                                Element.of("primitive", "id", "new", "class", "ocf", "provider", "x", "type", type))
                        .toList());
        Element after = before.with(
                        "epoch", String.valueOf(cluster.state().version().epoch() + 1))
                .replacing(cluster.state().configuration().replacing(resources));
        cluster.apply(new Entry.Configure(CibPatch.between(before, after), "", "", "", 100));
    }

    private void failProbe() {
        cluster.intent("monitor", "new", "n1").result("new", "n1", 1);
    }

    private boolean starts() {
        return cluster.intent("start", "new", "n2").last().accepted();
    }

    @BeforeEach
    void create() {
        configure("Y");
    }

    @Test
    void aFailedFirstProbeLeavesNothingToStopAndBlocksEveryStart() {
        failProbe();
        cluster.absent("new", "n2");

        assertThat(cluster.node("n1").idle()).isTrue();
        assertThat(starts()).isFalse();
        assertThat(StateCodec.decode(StateCodec.encode(cluster.state()))
                        .newResources()
                        .problems())
                .singleElement()
                .asString()
                .contains("first probe failed on n1");
    }

    @Test
    void aCleanupProbesAgain() {
        failProbe();
        cluster.apply(new Entry.CleanUp(ID, Optional.empty(), 100)).absent("new", "n2");
        assertThat(starts()).isFalse();

        cluster.absent("new", "n1");

        assertThat(starts()).isTrue();
        assertThat(cluster.state().newResources().contains(ID)).isFalse();
    }

    @Test
    void aCorrectionProbesAgain() {
        failProbe();
        configure("Z");

        assertThat(cluster.known("new", "n1")).isEqualTo(Known.UNHEARD);
        assertThat(cluster.state().newResources().problems()).isEmpty();
    }

    @Test
    void deletingItDuringTheProbeLeavesNothingToStop() {
        cluster.intent("monitor", "new", "n2").result("new", "n2", 1);
        cluster.intent("monitor", "new", "n1");
        configure();
        cluster.result("new", "n1", 1);

        assertThat(cluster.node("n1").resources()).isEmpty();
        assertThat(cluster.state().newResources().problems()).isEmpty();
    }

    @Test
    void anAdoptedResourceIsRecoveredAsUsualAlsoAfterAChange() {
        cluster.absent("new", "n2").intent("monitor", "new", "n1").result("new", "n1", 0);
        configure("Z");
        cluster.apply(new Entry.CleanUp(ID, Optional.empty(), 100));
        failProbe();

        assertThat(cluster.known("new", "n1").failed()).isTrue();
    }

    @Test
    void besideAnEarlierVersionTheProbeFailsAsThatExpects() {
        cluster.knowing(RuleChange.NEW_RESOURCES.level() - 1);
        failProbe();

        assertThat(cluster.known("new", "n1").failed()).isTrue();
    }

    @Test
    void anotherInstanceDoesNotHideAFailedProbe() {
        cluster.intent("monitor", "new:0", "n1").result("new:0", "n1", 1);
        cluster.absent("new:1", "n1").absent("new:0", "n2");

        assertThat(cluster.node("n1").idle()).isTrue();
        assertThat(cluster.intent("start", "new:0", "n2").last().accepted()).isFalse();
    }

    @Test
    void aRetryKeepsTheProblemUntilTheProbeSucceeds() {
        failProbe();

        cluster.apply(new Entry.CleanUp(ID, Optional.of(new NodeId("n1")), 100));
        assertThat(cluster.state().newResources().problems()).hasSize(1);

        cluster.absent("new", "n1");
        assertThat(cluster.state().newResources().problems()).isEmpty();
    }
}
