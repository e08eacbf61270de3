package org.systole.simulator.generate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.simulator.cluster.Setup;
import org.systole.simulator.search.Run;
import org.systole.simulator.story.Story;

class SizedConfigurationTest {
    @Test
    void growsToExactSizesWithoutRepeatingAName() {
        for (long seed = 1; seed <= 5; seed++) {
            SizedConfiguration configuration = new SizedConfiguration(seed);
            List<String> small = configuration.growTo(12);
            List<String> added = configuration.growTo(600);

            assertThat(primitives(small.stream())).hasSize(12);
            assertThat(primitives(Stream.concat(small.stream(), added.stream())))
                    .hasSize(600)
                    .doesNotHaveDuplicates();
            assertThat(added).noneMatch(line -> line.contains("property set"));
        }
    }

    @Test
    void aClusterAcceptsSeveralDrawsTogether() {
        List<String> lines = Stream.concat(
                        Stream.of("stonith create power simulated pcmk_host_check=none"),
                        new SizedConfiguration(1).growTo(20).stream())
                .toList();

        Run.Outcome outcome = Run.of(new Story(new Setup(1, new TreeMap<>()), lines, List.of()), Optional.empty());

        assertThat(outcome.violations()).isEmpty();
    }

    private static List<String> primitives(Stream<String> lines) {
        return lines.filter(line -> line.startsWith("resource create "))
                .map(line -> line.split(" ", -1)[2])
                .toList();
    }
}
