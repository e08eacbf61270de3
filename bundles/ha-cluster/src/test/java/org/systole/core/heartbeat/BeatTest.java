package org.systole.core.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;

class BeatTest {
    private static final Beat BEAT = new Beat(
            new NodeId("node1"),
            "10.0.0.1",
            new TreeMap<>(Map.of(
                    new NodeId("node2"), new Beat.Heard(17, false),
                    new NodeId("node3"), new Beat.Heard(1_000_000, true))),
            false);

    @Test
    void saysWhatWasMeant() {
        assertThat(Beat.parse(BEAT.encode())).contains(BEAT);
        assertThat(BEAT.others().get(new NodeId("node3")).age()).isEqualTo(Beat.LONG_AGO);
    }

    @Test
    void whatALaterVersionAddsIsNotRead() {
        byte[] longer = Arrays.copyOf(BEAT.encode(), 300);
        longer[0] = 3;

        assertThat(Beat.parse(longer)).contains(BEAT);
    }

    @Test
    void aSenderOfTheFirstVersionWantsToHearAll() {
        byte[] first = Arrays.copyOf(BEAT.encode(), BEAT.encode().length - 1);
        first[0] = 1;

        assertThat(Beat.parse(first)).contains(new Beat(BEAT.from(), BEAT.home(), BEAT.others(), true));
    }

    @Test
    void whatIsNoHeartbeatIsNone() {
        Random random = new Random(7);
        byte[] good = BEAT.encode();
        for (int length = 0; length < good.length; length++) {
            assertThat(Beat.parse(Arrays.copyOf(good, length))).isEmpty();
        }
        for (int i = 0; i < 20_000; i++) {
            byte[] bad = i % 2 == 0 ? good.clone() : new byte[random.nextInt(60)];
            for (int change = 0; change <= random.nextInt(4) && bad.length > 0; change++) {
                bad[random.nextInt(bad.length)] = (byte) random.nextInt();
            }
            Beat.parse(bad)
                    .ifPresent(beat -> assertThat(Beat.parse(beat.encode())).contains(beat));
        }
    }
}
