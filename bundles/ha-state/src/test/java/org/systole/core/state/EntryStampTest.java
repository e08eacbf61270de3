package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.state.codec.EntryCodec;

class EntryStampTest {
    private static final NodeId NODE = new NodeId("n1");
    private static final List<Entry> ENTRIES = List.of(
            new Entry.ProveDevices(7),
            new Entry.Voters(3, new TreeSet<>(List.of(NODE)), 7),
            new Entry.Lost(3, NODE, Optional.empty(), " ms=\"1\" mono=\"2\" silent=\"3\"", 7));

    @Test
    void isReadBackAndLeavesTheEntryAsItIs() {
        Random random = new Random(1);
        for (int i = 0; i < 300; i++) {
            Entry entry = ENTRIES.get(i % ENTRIES.size());
            long millis = random.nextLong(1L << 50);
            long monotonic = random.nextLong(-(1L << 44), 1L << 44);
            long silent = random.nextBoolean() ? 0 : random.nextLong(1L << 50);

            byte[] stamped =
                    EntryStamp.withTime(EntryStamp.withSilence(EntryCodec.encode(entry), silent), millis, monotonic);

            assertThat(EntryStamp.of(stamped, entry))
                    .isEqualTo(new EntryStamp(millis, OptionalLong.of(monotonic), silent));
            assertThat(EntryCodec.decode(stamped)).isEqualTo(entry);
            assertThat(EntryCodec.votersAfter(stamped).isPresent()).isEqualTo(entry instanceof Entry.Voters);
        }
    }

    @Test
    void anEntryWithoutOneHasItsTimeInSeconds() {
        assertThat(ENTRIES)
                .map(entry -> EntryStamp.of(EntryCodec.encode(entry), entry))
                .containsOnly(new EntryStamp(7000, OptionalLong.empty(), 0));
    }
}
