package org.systole.core.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jgroups.ObjectMessage;
import org.jgroups.util.ByteArray;
import org.jgroups.util.Util;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.core.settings.KeyRing;
import org.systole.core.transport.encryption.SealFile;

@Timeout(120)
class ClusterTransportTest {
    private static final KeyRing KEYS = TestChannels.keys(1, "secret");
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path base;

    @Test
    @Tag("extended")
    void aLargeMessageArrivesOverUdp() throws Exception {
        TestChannels channels = new TestChannels(base, false, 2);
        TestChannels.End receiver = channels.connect(1, KEYS);
        TestChannels.End sender = channels.connect(2, KEYS);
        try (ClusterChannel first = receiver.channel();
                ClusterChannel second = sender.channel()) {
            await().atMost(LIMIT)
                    .until(() -> first.view().size() == 2 && second.view().size() == 2);
            assertThatThrownBy(() -> new Socket(first.bind(), channels.port).close())
                    .isInstanceOf(ConnectException.class);
            String large = "x".repeat(10_000_000);
            sender.send(receiver, large);
            await().atMost(LIMIT).until(() -> receiver.heard().contains(large));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestoredNodeJoinsAlthoughItOnceStartedWithItsClockAhead(boolean multicast) throws Exception {
        TestChannels channels = new TestChannels(base, multicast, 2);
        channels.keepsIdentity = true;
        long tomorrow = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
        channels.stored(2).rememberOwnEpoch(tomorrow);
        try (ClusterChannel first = channels.connect(1, KEYS).channel()) {
            try (ClusterChannel ahead = channels.connect(2, KEYS).channel()) {
                await().atMost(LIMIT).until(() -> ahead.view().size() == 2);
            }
            await().atMost(LIMIT).until(() -> first.view().size() == 1);
            Files.delete(base.resolve("n2/var/seal-epochs"));

            try (ClusterChannel restored = channels.connect(2, KEYS).channel()) {
                await().atMost(LIMIT).until(() -> restored.view().size() == 2);
            }
        }
        assertThat(channels.stored(2).nextOwnEpoch()).isGreaterThan(tomorrow);
    }

    @Test
    void aDowngradedNodeFindsItsWireFormatAsItWas() {
        SealFile ofFormat2 = new SealFile(base.resolve("new"));
        ofFormat2.nextOwnEpoch();
        long epoch = ofFormat2.nextOwnEpoch();
        assertThat(new SealFile(base.resolve("new")).newestEpoch("wire-format-2"))
                .isEqualTo(epoch);

        SealFile ofFormat1 = new SealFile(base.resolve("old"));
        ofFormat1.rememberEpoch("own", 1);
        assertThat(ofFormat1.nextOwnEpoch()).isNotEqualTo(ofFormat1.newestEpoch("wire-format-2"));
    }

    @Test
    void notEvenAMemberCanUseJavaSerialization() throws Exception {
        new TestChannels(base, false, 1).connect(1, KEYS).channel().close();
        ByteArray bytes = Util.messageToBuffer(new ObjectMessage(null, new ArrayList<>(List.of(1))));

        assertThatThrownBy(() -> Util.messageFromBuffer(bytes.array(), 0, bytes.length()))
                .hasStackTraceContaining("REJECTED");
    }
}
