package org.systole.core.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;

class PacketSizesTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final byte[] BEAT = "beat".getBytes(StandardCharsets.US_ASCII);

    private final PacketSizes a = new PacketSizes();
    private final PacketSizes b = new PacketSizes();
    private long now;

    /** Both say something twice a second; what a says comes to b only if its size passes. */
    private void live(int seconds, IntPredicate passes) {
        for (long end = now + seconds * 1000L; now < end; now += 500) {
            byte[] ofA = a.complete(BEAT, 1500, 1372, now);
            if (passes.test(ofA.length)) {
                b.heard(A, ofA, now);
            }
            a.heard(B, b.complete(BEAT, 1500, 1372, now), now);
        }
    }

    @Test
    void noticesThatLargePacketsAreLostAndThatTheyComeAgain() {
        live(20, size -> true);
        assertThat(b.lost(now)).isEmpty();

        live(10, size -> size < 1000);
        assertThat(b.lost(now)).isEqualTo(Map.of(A, 1500));
        assertThat(a.lost(now)).isEmpty();

        live(5, size -> true);
        assertThat(b.lost(now)).isEmpty();
    }

    @Test
    void doesNotMissWhatWasSentToOthersWhileTheSenderRested() {
        for (int rollCall = 0; rollCall < 5; rollCall++) {
            live(1, size -> size < 1000);
            assertThat(b.lost(now)).isEmpty();
            b.forget(A::equals);
            live(3, size -> false);
        }
    }

    @Test
    void doesNotTakeAFewSecondsWithoutAnyPacketForIt() {
        live(4, size -> true);
        live(4, size -> false);
        live(1, size -> size < 1000);

        assertThat(b.lost(now)).isEmpty();
    }

    @Test
    void doesNotTakeSilenceOrAHeartbeatWithoutAMarkForIt() {
        live(5, size -> true);
        live(30, size -> false);
        assertThat(b.lost(now)).isEmpty();
        live(1, size -> size < 1000);
        assertThat(b.lost(now)).isEmpty();

        b.heard(A, BEAT, now);
        b.heard(A, new byte[100], now);
        assertThat(b.lost(now)).isEmpty();
    }
}
