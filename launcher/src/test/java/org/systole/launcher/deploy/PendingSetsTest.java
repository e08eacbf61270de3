package org.systole.launcher.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.systole.boot.NodePlugins.Origin;
import org.systole.launcher.deploy.PendingSets.Item;

class PendingSetsTest {
    private final PendingSets sets = new PendingSets();
    private final Item agent = item("agent", "2");
    private final Item library = item("library", "2");
    private final Item other = item("other", "1");

    private static Item item(String name, String version) {
        return new Item(name, Optional.of(TestJars.file("deploy/" + name + ".jar", Origin.LOCAL, version)));
    }

    private void fail(Optional<Item> culprit, Failure failure) {
        sets.failed(sets.due(), culprit, failure);
    }

    @Test
    void aSetFailsAsAWholeAndIsTriedAgainWhenItsFaultyFileIsReplaced() {
        sets.update(Set.of(agent, library));
        fail(Optional.of(agent), Failure.of("it threw"));
        assertThat(sets.due()).isEmpty();
        assertThat(sets.failure(library).orElseThrow().cause()).endsWith("failed to start: it threw");

        Item corrected = item("agent", "3");
        sets.update(Set.of(corrected, library));

        assertThat(sets.due()).containsExactlyInAnyOrder(corrected, library);
        assertThat(sets.isCombined(sets.due())).isFalse();
    }

    @Test
    void aFailedSetJoinsTheNextOneButDoesNotHoldItBack() {
        sets.update(Set.of(agent));
        fail(Optional.of(agent), Failure.of("it threw"));
        sets.update(Set.of(agent, other));
        assertThat(sets.due()).containsExactlyInAnyOrder(agent, other);

        fail(Optional.empty(), Failure.refused("it would break web"));

        assertThat(sets.due()).containsExactly(other);
        assertThat(sets.failure(agent)).contains(Failure.of("it threw"));
    }

    @Test
    void aSetThatNeedsAnEarlierOneReportsWhyBothFailTogether() {
        sets.update(Set.of(library));
        fail(Optional.empty(), Failure.refused("the old agent needs the old library"));
        sets.update(Set.of(library, agent));
        fail(Optional.empty(), Failure.refused("it would break web"));

        fail(Optional.of(agent), Failure.unresolved("it needs the package lib"));

        assertThat(sets.due()).isEmpty();
        assertThat(sets.failure(agent)).contains(Failure.refused("it would break web"));
    }
}
