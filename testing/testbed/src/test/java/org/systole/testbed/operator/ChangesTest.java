package org.systole.testbed.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.testbed.operator.ConfigurationTest.SUPPLIES;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ChangesTest {
    private final Configuration first = ConfigurationTest.first();

    private List<Change> draw(long seed, int count, boolean mayLoseNode) {
        Changes changes = new Changes(new Random(seed), SUPPLIES);
        List<Change> drawn = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            drawn.add(changes.next(first, mayLoseNode));
        }
        return drawn;
    }

    @Test
    void drawsTheSameFromTheSameSeed() {
        assertThat(draw(7, 50, true)).isEqualTo(draw(7, 50, true)).isNotEqualTo(draw(8, 50, true));
    }

    @Test
    void drawsEveryKindThatMakesSenseInACalmCluster() {
        Set<Change.Kind> drawn = EnumSet.noneOf(Change.Kind.class);
        draw(1, 2000, true).forEach(change -> drawn.add(change.kind()));

        assertThat(EnumSet.complementOf(EnumSet.copyOf(drawn)))
                .as("nothing is disabled, deleted, in standby or mistyped yet")
                .containsExactlyInAnyOrder(
                        Change.Kind.ENABLE, Change.Kind.ADD_AGAIN, Change.Kind.ONLINE, Change.Kind.CORRECT);
    }

    @Test
    void losesNoNodeWhereItMayNot() {
        assertThat(draw(1, 2000, false))
                .extracting(Change::kind)
                .doesNotContain(Change.Kind.CUT_POWER, Change.Kind.KILL_NODE_PROCESS);
    }

    /** What a resource is told is seen in the kernel, or keeps it from starting. */
    @ParameterizedTest
    @EnumSource(
            value = Change.Kind.class,
            names = {"PARAMETER", "PLACE", "MISTYPE"})
    void aValueMakesADifferenceThatCanBeSeen(Change.Kind kind) {
        Changes changes = new Changes(new Random(3), SUPPLIES);
        Soundness soundness = new Soundness(SUPPLIES);
        for (int i = 0; i < 300; i++) {
            Change change = changes.of(kind, first).orElseThrow();
            List<String> command = change.commands().get(0);
            Configuration then = with(change.target(), command.get(4), command.get(6));

            assertThat(Expected.of(then, soundness)).as(change.toString()).isNotEqualTo(Expected.of(first, soundness));
            assertThat(soundness.isSound(then.resource(change.target()).orElseThrow(), then))
                    .as(change.toString())
                    .isEqualTo(kind != Change.Kind.MISTYPE);
        }
    }

    @Test
    void whatWasMistypedIsCorrected() {
        Changes changes = new Changes(new Random(4), SUPPLIES);
        Soundness soundness = new Soundness(SUPPLIES);
        for (int i = 0; i < 300; i++) {
            Change slip = changes.of(Change.Kind.MISTYPE, first).orElseThrow();
            List<String> typed = slip.commands().get(0);
            Configuration wrong = with(slip.target(), typed.get(4), typed.get(6));
            Change correction = changes.of(Change.Kind.CORRECT, wrong).orElseThrow();

            assertThat(correction.target()).isEqualTo(slip.target());
            assertThat(correction.commands().get(0).get(4)).isEqualTo(typed.get(4));
            assertThat(correction.commands().get(1)).contains("--cleanup");
        }
    }

    private Configuration with(String id, String parameter, String value) {
        List<Resource> resources = new ArrayList<>();
        for (Resource resource : first.resources()) {
            SortedMap<String, String> parameters = new TreeMap<>(resource.parameters());
            if (resource.id().equals(id)) {
                parameters.put(parameter, value);
            }
            resources.add(new Resource(
                    resource.id(), resource.group(), resource.type(), parameters, resource.meta(), resource.banned()));
        }
        return new Configuration(resources, first.nodes(), first.online(), first.standby(), first.options());
    }
}
