package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.api.model.NodeId;
import org.systole.cib.change.NodesChange.Pace;
import org.systole.core.state.codec.StateCodec;

/** The words are spelled out here, because released versions have stored them. */
class CapabilitiesTest {
    private static final List<String> STORED = List.of(
            "stonith:fence_scsi",
            "systole:witness",
            "systole:pace:500/3000",
            "systole:zone:Europe/Berlin",
            "systole:watchdog:21000",
            "systole:watchdog-fed-alone",
            "systole:unfences:a",
            "systole:on-target:b",
            "systole:unreadable:c",
            "systole:off-only:d",
            "systole:restart-due:Java",
            "systole:sbd:boot1:disk",
            "systole:mailbox:boot1:slot",
            "systole:unrecorded:web",
            "systole:unrecorded-claim:address:db",
            "systole:of-a-later-version:1");

    private static NodeRecord afterSnapshot(SortedSet<String> words) {
        NodeId id = new NodeId("n1");
        StateBuilder cluster = StateBuilder.cluster("n1")
                .joined("n1")
                .apply(new Entry.Agents(id, StateBuilder.life("n1", 1, 1), words, 1));
        return StateCodec.decode(StateCodec.encode(cluster.state())).node(id);
    }

    @Test
    void storedWordsAreDecoded() {
        NodeRecord node = afterSnapshot(new TreeSet<>(STORED));
        Capabilities decoded = node.capabilities();

        assertThat(decoded.hasDriver("fence_scsi")).isTrue();
        assertThat(decoded.witness()).isTrue();
        assertThat(decoded.feedsAlone()).isTrue();
        assertThat(decoded.pace()).contains(new Pace(500, 3000));
        assertThat(decoded.zone()).contains("Europe/Berlin");
        assertThat(decoded.updatedProducts()).containsExactly("Java");
        assertThat(decoded.unrecorded()).containsExactly("web");
        assertThat(node.certainlyOffMillis()).hasValue(21_000);
        assertThat(node.armedMailboxes()).containsExactly("disk", "slot");
    }

    @ParameterizedTest
    @CsvSource({"a, UNFENCES", "b, ON_TARGET", "c, CANNOT_BE_READ", "d, OFF_ONLY"})
    void eachTraitHasItsPrefix(String driver, Trait expected) {
        Capabilities decoded = Capabilities.of(new TreeSet<>(STORED));

        assertThat(Trait.values())
                .filteredOn(trait -> decoded.hasTrait(trait, driver))
                .containsExactly(expected);
    }

    @Test
    void unknownAndMalformedWordsSurviveASnapshot() {
        Random random = new Random(1);
        List<String> endings = List.of("", "/", ":", "x", "-1", "0/0", "99999999999999999999");
        for (int round = 0; round < 200; round++) {
            SortedSet<String> words = new TreeSet<>();
            for (String word : STORED) {
                words.add(word.substring(0, word.length() - random.nextInt(10))
                        + endings.get(random.nextInt(endings.size())));
            }
            assertThat(afterSnapshot(words).agents()).isEqualTo(words);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "drained, DRAINED",
        "'fenced: was lost', FENCED",
        "has not joined since the last voter was restarted, PEER_RESTARTED",
        "'is to be fenced: drained', OTHER",
        "'', OTHER"
    })
    void storedReasonsAreDecoded(String why, StateCause expected) {
        assertThat(StateCause.of(why)).isEqualTo(expected);
    }
}
