package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;

class RelayFrameTest {
    private static List<NodeId> path(Random random) {
        return IntStream.range(0, 2 + random.nextInt(6))
                .mapToObj(i -> new NodeId("node" + i + "-" + random.nextInt(1000)))
                .toList();
    }

    private static RelayFrame frame(Random random) {
        byte[] payload = new byte[random.nextInt(300) + 2];
        random.nextBytes(payload);
        return switch (random.nextInt(3)) {
            case 0 -> new RelayFrame.Request(path(random));
            case 1 -> new RelayFrame.Offer(List.of(path(random), path(random)));
            default ->
                new RelayFrame.Data(
                        path(random), random.nextBoolean(), ByteBuffer.wrap(payload, 1, payload.length - 2));
        };
    }

    private static Optional<RelayFrame> parse(byte[] bytes) {
        return RelayFrame.parse(bytes, 0, bytes.length);
    }

    @Test
    void everyFrameIsReadBack() {
        Random random = new Random(1);
        for (int round = 0; round < 300; round++) {
            RelayFrame frame = frame(random);

            assertThat(parse(frame.encode())).contains(frame);
        }
    }

    @Test
    void damagedBytesAreIgnoredOrReadAsAValidFrame() {
        Random random = new Random(2);
        int ignored = 0;
        for (int round = 0; round < 2000; round++) {
            byte[] bytes = frame(random).encode();
            bytes[random.nextInt(Math.min(bytes.length, 40))] = (byte) random.nextInt();
            Optional<RelayFrame> read = RelayFrame.parse(bytes, 0, random.nextInt(bytes.length + 1));

            read.ifPresent(frame -> assertThat(parse(frame.encode())).contains(frame));
            ignored += read.isEmpty() ? 1 : 0;
        }
        assertThat(ignored).isBetween(1, 1999);
    }

    @Test
    void aPathWithALoopIsIgnored() {
        List<NodeId> loop = List.of(new NodeId("a"), new NodeId("b"), new NodeId("a"), new NodeId("c"));

        assertThat(parse(new RelayFrame.Data(loop, true, ByteBuffer.allocate(1)).encode()))
                .isEmpty();
    }
}
