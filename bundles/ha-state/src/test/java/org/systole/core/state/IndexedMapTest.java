package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class IndexedMapTest {
    /** "Aa" and "BB" have the same hash code. */
    private static String key(Random random) {
        return (random.nextBoolean() ? "Aa" : "BB") + random.nextInt(70);
    }

    @Test
    void behavesLikeATreeMapAndKeepsEarlierVersions() {
        Random random = new Random(1);
        SortedMap<String, Integer> plain = new TreeMap<>();
        IndexedMap<String, Integer> indexed = IndexedMap.of(plain);
        for (int round = 0; round < 1200; round++) {
            SortedMap<String, Integer> plainBefore = new TreeMap<>(plain);
            IndexedMap<String, Integer> before = indexed;
            String key = key(random);
            if (round > 500 || random.nextInt(5) == 0) {
                plain.remove(key);
                indexed = indexed.without(key);
            } else {
                plain.put(key, round);
                indexed = indexed.with(key, round);
            }
            assertAlike(before, plainBefore);
            assertAlike(indexed, plain);
            String other = key(random);
            assertThat(indexed.get(other)).isEqualTo(plain.get(other));
            assertAlike(indexed.headMap(other), plain.headMap(other));
            assertAlike(indexed.tailMap(other), plain.tailMap(other));
            assertAlike(indexed.subMap("Aa0", other), plain.subMap("Aa0", other));
        }
    }

    private static void assertAlike(SortedMap<String, Integer> indexed, SortedMap<String, Integer> plain) {
        assertThat(List.copyOf(indexed.entrySet())).isEqualTo(List.copyOf(plain.entrySet()));
        assertThat(List.copyOf(indexed.keySet())).isEqualTo(List.copyOf(plain.keySet()));
        assertThat(List.copyOf(indexed.values())).isEqualTo(List.copyOf(plain.values()));
        assertThat(plain.equals(indexed)).as("finds every key").isTrue();
        assertThat(indexed.firstEntry()).isEqualTo(plain.firstEntry());
        assertThat(indexed.lastEntry()).isEqualTo(plain.lastEntry());
    }

    @Test
    void cannotBeChanged() {
        SortedMap<String, Integer> source = new TreeMap<>(Map.of("a", 1));
        IndexedMap<String, Integer> indexed = IndexedMap.of(source);
        source.put("a", 2);
        List<Runnable> changes = List.of(
                () -> indexed.put("a", 3),
                () -> indexed.remove("a"),
                () -> indexed.keySet().clear(),
                () -> indexed.values().clear(),
                () -> indexed.replaceAll((_, value) -> value + 1));
        changes.forEach(change -> assertThatThrownBy(change::run).isInstanceOf(UnsupportedOperationException.class));
        assertThat(indexed).isEqualTo(Map.of("a", 1));
    }
}
