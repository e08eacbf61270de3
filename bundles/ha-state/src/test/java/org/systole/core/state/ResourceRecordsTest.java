package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.ResourceRecord;

class ResourceRecordsTest {
    private static ResourceFacts configured(String... ids) {
        return ResourceFacts.of(Element.of("configuration")
                .and(Element.of("resources")
                        .withChildren(List.of(ids).stream()
                                .map(id -> Element.of("primitive", "id", id, "class", "lsb", "type", "x"))
                                .toList())));
    }

    @Test
    void isWhatAPlainMapWouldBeAndKnowsWhatHasChanged() {
        ResourceFacts facts = configured();
        for (int seed = 0; seed < 8; seed++) {
            Random random = new Random(seed);
            SortedMap<ResourceId, ResourceRecord> plain = new TreeMap<>();
            ResourceRecords paged = ResourceRecords.of(plain);
            for (int round = 0; round < 80; round++) {
                SortedMap<ResourceId, ResourceRecord> plainBefore = new TreeMap<>(plain);
                ResourceRecords before = paged;
                SortedSet<ResourceId> touched = new TreeSet<>();
                for (int change = random.nextInt(100); change > 0; change--) {
                    ResourceId id = new ResourceId("r" + random.nextInt(3 + 60 * seed));
                    touched.add(id);
                    if (round > 30 || random.nextInt(4) == 0) {
                        plain.remove(id);
                        paged = paged.without(id);
                    } else {
                        plain.put(
                                id,
                                ResourceRecord.unheard("lsb:x")
                                        .withKnown(random.nextInt(9) == 0 ? Known.SENT : Known.STOPPED));
                        paged = paged.with(id, plain.get(id));
                    }
                }
                paged = round % 17 == 0 ? ResourceRecords.of(plain) : paged;
                touched.removeIf(id -> plain.get(id) == plainBefore.get(id));
                assertThat(List.copyOf(paged.entrySet())).as("seed %d", seed).isEqualTo(List.copyOf(plain.entrySet()));
                assertThat(plainBefore).as("seed %d", seed).isEqualTo(before);
                assertThat(paged.changedSince(before)).as("seed %d", seed).isEqualTo(touched);
                assertThat(List.copyOf(paged.unusual(Unusual.MIGRATING, facts).keySet()))
                        .isEqualTo(plain.keySet().stream()
                                .filter(id -> plain.get(id).known() == Known.SENT)
                                .toList());
            }
        }
    }

    @Test
    void whatIsUnusualFollowsTheConfiguration() {
        ResourceId web = new ResourceId("web");
        ResourceRecords records = ResourceRecords.of(new TreeMap<>()).with(web, ResourceRecord.unheard("lsb:x"));
        assertThat(records.unusual(Unusual.UNCONFIGURED, configured("web"))).isEmpty();
        assertThat(records.unusual(Unusual.UNCONFIGURED, configured("db"))).containsOnlyKeys(web);
    }

    @Test
    void hasEndsAndRangesOverSeveralPages() {
        SortedMap<ResourceId, ResourceRecord> plain = new TreeMap<>();
        IntStream.range(0, 200).forEach(i -> plain.put(new ResourceId("r" + i), ResourceRecord.unheard("lsb:x")));
        ResourceRecords paged = ResourceRecords.of(plain);
        ResourceId middle = new ResourceId("r150");
        assertThat(paged.headMap(middle)).isEqualTo(plain.headMap(middle));
        assertThat(paged.tailMap(middle)).isEqualTo(plain.tailMap(middle));
        assertThat(paged.subMap(paged.firstKey(), paged.lastKey())).hasSize(199);
    }
}
