package org.systole.cib.view.resource;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.RandomConfigurations;
import org.systole.cib.Samples;
import org.systole.cib.view.Configuration;

class ResourceCacheTest {
    private static List<Object> describe(Configuration view) {
        List<Object> facts = new ArrayList<>(view.warnings());
        view.resources().stream().flatMap(Resource::all).forEach(resource -> {
            facts.add(List.of(resource.id(), resource.parent(), resource.meta()));
            if (resource instanceof Primitive p) {
                facts.add(List.of(p.agent(), p.parameters(), p.requires(), p.unique(), p.recurring()));
                facts.add(p.operation("stop", Duration.ZERO));
            }
        });
        return facts;
    }

    /** Nothing has been read from the elements of a copy. */
    private static Element copy(Element element) {
        return element.mapChildren(ResourceCacheTest::copy);
    }

    @Test
    void aViewAfterChangesIsTheSameAsANewOne() {
        for (int seed = 0; seed < 60; seed++) {
            RandomConfigurations random = new RandomConfigurations(seed);
            Element cib = random.first();
            for (int change = 0; change < 20; change++) {
                cib = random.next(cib);
                Instant now = Instant.parse(change % 2 == 0 ? "2019-01-01T00:00:00Z" : "2021-01-01T00:00:00Z");
                assertThat(describe(Configuration.of(cib, now)))
                        .as("seed %d, change %d", seed, change)
                        .isEqualTo(describe(Configuration.of(copy(cib), now)));
            }
        }
    }

    @Test
    void viewsShareTheResourcesThatHaveNotChanged() {
        Element before =
                Samples.resources("<primitive id='a' class='lsb' type='x'/><primitive id='b' class='lsb' type='x'/>");
        Element configuration = before.childOrEmpty("configuration");
        Element after = before.replacing(configuration.replacing(configuration
                .childOrEmpty("resources")
                .mapChildren(r -> r.id().equals("b") ? r.with("type", "y") : r)));

        Configuration view = Configuration.of(after);

        assertThat(view.sharesPrimitive(new ResourceId("a"), Configuration.of(before)))
                .isTrue();
        assertThat(view.sharesPrimitive(new ResourceId("b"), Configuration.of(before)))
                .isFalse();
    }
}
