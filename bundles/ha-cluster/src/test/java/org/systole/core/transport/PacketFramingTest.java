package org.systole.core.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.ObjectMessage;
import org.jgroups.protocols.FD_SOCK2.FdHeader;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.ByteArrayDataInputStream;
import org.jgroups.util.UUID;
import org.jgroups.util.Util;
import org.junit.jupiter.api.Test;

class PacketFramingTest {
    private static final byte[] PAYLOAD = {1, 2, 3};

    private static List<ByteBuffer> payloads(byte[] packet) {
        return PacketFraming.payloads(packet, 0, packet.length);
    }

    @Test
    void findsThePayloadsWithEveryKindOfAddress() throws Exception {
        for (Address to : Arrays.asList(
                null, new UUID(3, 4), Packets.member(), new IpAddress("127.0.0.1", 1), new IpAddress("::1", 1))) {
            Message message = Packets.message(to, PAYLOAD);

            assertThat(payloads(Packets.single(message))).containsExactly(ByteBuffer.wrap(PAYLOAD));
            assertThat(payloads(Packets.list(message, message))).hasSize(2).containsOnly(ByteBuffer.wrap(PAYLOAD));
        }
    }

    @Test
    void refusesOtherMessageTypesAndHeaders() {
        assertThat(payloads(Packets.single(new ObjectMessage(null, "text")))).isEmpty();
        assertThat(payloads(Packets.single(new BytesMessage(null, PAYLOAD).putHeader((short) 1, new FdHeader()))))
                .isEmpty();
    }

    @Test
    void aDamagedPacketIsRefusedOrReadAsJGroupsReadsIt() throws Exception {
        Random random = new Random(1);
        byte[] valid = Packets.single(Packets.message(new UUID(3, 4), PAYLOAD));
        int accepted = 0;
        for (int round = 0; round < 5000; round++) {
            byte[] packet = Packets.damaged(valid, random);
            for (ByteBuffer payload : payloads(packet)) {
                Message expected = Util.readMessage(new ByteArrayDataInputStream(packet, 3, packet.length - 3));
                assertThat(payload).isEqualTo(ByteBuffer.wrap(expected.getArray()));
                accepted++;
            }
        }
        assertThat(accepted).isBetween(500, 2500);
    }
}
