package org.systole.core.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SlicesTest {
    private final Slices sender = new Slices();
    private final Slices receiver = new Slices();

    private Optional<byte[]> take(String from, byte[] slice) {
        assertThat(Slices.isSlice(slice, 0, slice.length)).isTrue();
        return receiver.join(from, slice, 0, slice.length);
    }

    @Test
    void joinsWhatComesInAnyOrderTwiceAndMixedWithOthers() {
        Random random = new Random(3);
        for (int round = 0; round < 200; round++) {
            byte[] one = new byte[1 + random.nextInt(65_000)];
            random.nextBytes(one);
            List<byte[]> slices = new ArrayList<>(sender.cut(one, 0, one.length, Slices.LENGTH));
            assertThat(slices).allMatch(slice -> slice.length <= Slices.LENGTH);
            Collections.shuffle(slices, random);
            for (int i = 0; i < slices.size() - 1; i++) {
                assertThat(take("a", slices.get(i))).isEmpty();
                assertThat(take("a", slices.get(i))).isEmpty();
                assertThat(slices.size() == 1 || take("b", slices.get(i)).isEmpty())
                        .isTrue();
            }
            assertThat(take("a", slices.get(slices.size() - 1))).hasValue(one);
        }
    }

    @Test
    void takesAnythingWithoutAnException() {
        Random random = new Random(4);
        for (int i = 0; i < 5000; i++) {
            byte[] bytes = new byte[10 + random.nextInt(20)];
            random.nextBytes(bytes);
            System.arraycopy(new byte[] {'S', 'Y', 2}, 0, bytes, 0, 3);
            receiver.join("x", bytes, 0, bytes.length);
        }
        byte[] whole = new byte[3000];
        List<byte[]> slices = sender.cut(whole, 0, whole.length, Slices.LENGTH);
        take("a", slices.get(0));
        take("a", slices.get(1));
        assertThat(take("a", slices.get(2))).hasValue(whole);
    }

    @Test
    void anOversizedSliceIsNotKept() {
        byte[] slice =
                Arrays.copyOf(new Slices().cut(new byte[1], 0, 1, Slices.LENGTH).get(0), 60_000);

        assertThat(new Slices().join("sender", slice, 0, slice.length)).isEmpty();
    }
}
