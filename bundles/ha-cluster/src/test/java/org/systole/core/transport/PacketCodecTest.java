package org.systole.core.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.jgroups.Address;
import org.junit.jupiter.api.Test;
import org.systole.core.transport.encryption.EpochNotice;
import org.systole.core.transport.encryption.SealRecollection;
import org.systole.core.transport.encryption.SealReports;
import org.systole.core.transport.encryption.SealedBox;

class PacketCodecTest {
    private static final Address SENDER = Packets.member();

    private final Random random = new Random(1);
    private final List<String> lines = new ArrayList<>();
    private final SealReports reports = new SealReports(lines::add, () -> 0);
    private final PacketCodec sender = codec("secret");
    private final PacketCodec receiver = codec("secret");

    private PacketCodec codec(String key) {
        return new PacketCodec(
                new SealedBox(TestChannels.keys(1, key), "systole", "n1@192.0.2.1", "uuid", new SealRecollection(1)),
                reports,
                false);
    }

    private byte[] packet(int size) {
        byte[] payload = new byte[size];
        random.nextBytes(payload);
        return Packets.single(Packets.message(SENDER, payload));
    }

    private List<byte[]> decode(List<byte[]> datagrams) {
        return datagrams.stream()
                .flatMap(datagram -> receiver.decode(SENDER, datagram, reply -> {}).stream())
                .toList();
    }

    @Test
    void aPacketOfAnySizeArrivesOnceInSmallDatagramsOfAnyOrder() {
        for (int round = 0; round < 200; round++) {
            byte[] packet = packet(random.nextInt(round % 10 == 0 ? 60_000 : 2500));
            List<byte[]> datagrams = new ArrayList<>(sender.encode(packet, 0, packet.length));
            datagrams.addAll(List.copyOf(datagrams));
            Collections.shuffle(datagrams, random);

            assertThat(datagrams).allMatch(datagram -> datagram.length <= PacketCodec.MAX_DATAGRAM_BYTES);
            assertThat(decode(datagrams)).containsExactly(packet);
        }
    }

    @Test
    void everyDamagedDatagramIsDroppedAndCounted() {
        int damaged = 0;
        for (int round = 0; round < 3000; round++) {
            byte[] packet = packet(10);
            byte[] valid = sender.encode(packet, 0, packet.length).get(0);
            byte[] datagram = Packets.damaged(valid, random);
            if (!Arrays.equals(valid, datagram)) {
                assertThat(decode(List.of(datagram))).isEmpty();
                assertThat(reports.total()).isEqualTo(++damaged);
            }
        }
        assertThat(lines).hasSizeBetween(1, SealReports.MAX_LINES_PER_MINUTE);
    }

    @Test
    void theProbeOfANodeInFormat1NamesItAndIsNotPassedOn() {
        List<String> older = new ArrayList<>();
        reports.onOlderPeer(older::add);
        byte[] probe = "%-1200s".formatted("? n1 PROBING n3").getBytes(StandardCharsets.UTF_8);
        byte[] notice = new EpochNotice("20".repeat(SealedBox.SENDER), 1).encode();

        assertThat(decode(sender.encode(probe, 0, probe.length))).isEmpty();
        assertThat(decode(sender.encode(notice, 0, notice.length))).isEmpty();

        assertThat(older).containsExactly("n1");
        assertThat(lines).singleElement().asString().contains("n1 are in wire format 1");
    }

    @Test
    void aWrongKeyIsDiagnosed() {
        byte[] packet = packet(10);

        assertThat(decode(codec("guess").encode(packet, 0, packet.length))).isEmpty();
        assertThat(lines).singleElement().asString().contains("n1@192.0.2.1", "wrong key");
    }
}
