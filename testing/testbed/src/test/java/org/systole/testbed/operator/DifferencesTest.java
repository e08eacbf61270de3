package org.systole.testbed.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class DifferencesTest {
    private final SortedMap<String, List<String>> there = new TreeMap<>();

    private List<String> with(Expected... expected) {
        return Differences.between(List.of(expected), there);
    }

    private static Expected group(String... nodes) {
        return new Expected("g", List.of("address", "mount"), new TreeSet<>(List.of(nodes)));
    }

    @Test
    void findsNothingWhereAllIsInOnePermittedPlace() {
        there.put("a", List.of("mount", "address"));
        there.put("b", List.of());

        assertThat(with(group("a", "b"))).isEmpty();
    }

    @Test
    void findsWhatIsMissingTooMuchTwiceSpreadOrInTheWrongPlace() {
        there.put("a", List.of("address"));
        there.put("b", List.of());
        assertThat(with(group("a", "b"))).containsExactly("mount of g is nowhere; it should be on one of [a, b]");

        there.put("b", List.of("mount"));
        assertThat(with(group("a", "b"))).containsExactly("g is spread over [a, b]");

        there.put("b", List.of());
        there.put("a", List.of("address", "mount", "old address"));
        assertThat(with(group("a"))).containsExactly("old address is on a, where nothing that is configured wants it");
        assertThat(with(group("b"))).hasSize(3).anyMatch(line -> line.contains("is on a; it should be on one of [b]"));

        there.put("a", List.of("address", "mount", "mount"));
        assertThat(with(group("a"))).hasSize(1);
    }

    @Test
    void wantsNothingOfAGroupThatMayRunNowhere() {
        there.put("a", List.of("address"));

        assertThat(with(group())).hasSize(1);
        there.put("a", List.of());
        assertThat(with(group())).isEmpty();
    }
}
