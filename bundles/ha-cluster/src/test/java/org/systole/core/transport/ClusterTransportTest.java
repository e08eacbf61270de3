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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.core.settings.KeyRing;

@Timeout(120)
class ClusterTransportTest {
    private static final KeyRing KEYS = TestChannels.keys(1, "secret");
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path base;

    @Test
    void aRestartedNodeUsesOnlyUdpAndANewDiskCatchesUp() throws Exception {
        TestChannels channels = new TestChannels(base, false, 2);
        channels.upgraded(1, 2);
        try (ClusterChannel first = channels.connect(1, KEYS).channel();
                ClusterChannel second = channels.connect(2, KEYS).channel()) {
            await().atMost(LIMIT).until(() -> channels.stored(1).wireFormat() == WireFormat.CURRENT);
            assertThat(first.refusedMessages() + second.refusedMessages()).isZero();
        }
        Files.delete(base.resolve("n2/var/seal-epochs"));

        TestChannels.End restarted = channels.connect(1, KEYS);
        TestChannels.End replaced = channels.connect(2, KEYS);
        try (ClusterChannel first = restarted.channel();
                ClusterChannel second = replaced.channel()) {
            await().atMost(LIMIT)
                    .until(() -> first.view().size() == 2 && second.view().size() == 2);
            assertThatThrownBy(() -> new Socket(first.bind(), channels.port).close())
                    .isInstanceOf(ConnectException.class);
            String large = "x".repeat(10_000_000);
            replaced.send(restarted, large);
            await().atMost(LIMIT).until(() -> restarted.heard().contains(large));
        }
    }

    @Test
    void aNewClusterUsesFormat2BeforeAllItsNodesHaveRun() throws Exception {
        TestChannels channels = new TestChannels(base, false, 3);
        try (ClusterChannel first = channels.connect(1, KEYS).channel();
                ClusterChannel second = channels.connect(2, KEYS).channel()) {
            await().atMost(LIMIT)
                    .until(() -> first.view().size() == 2 && second.view().size() == 2);

            assertThatThrownBy(() -> new Socket(first.bind(), channels.port).close())
                    .isInstanceOf(ConnectException.class);
        }
        assertThat(channels.stored(1).wireFormat()).isEqualTo(WireFormat.CURRENT);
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
        assertThat(channels.stored(2).wireFormat()).isEqualTo(WireFormat.CURRENT);
    }

    @Test
    void theStartOfAnEarlierReleaseInvalidatesTheStoredFormat() {
        SealFile file = new SealFile(base.resolve("epochs"));
        file.nextOwnEpoch();
        file.storeWireFormat(WireFormat.CURRENT);
        long epoch = file.nextOwnEpoch();
        assertThat(file.wireFormat()).isEqualTo(WireFormat.CURRENT);

        file.rememberEpoch("own", epoch + 1);

        assertThat(file.wireFormat()).isEqualTo(WireFormat.LEGACY);
    }

    @Test
    void notEvenAMemberCanUseJavaSerialization() throws Exception {
        new TestChannels(base, false, 1).connect(1, KEYS).channel().close();
        ByteArray bytes = Util.messageToBuffer(new ObjectMessage(null, new ArrayList<>(List.of(1))));

        assertThatThrownBy(() -> Util.messageFromBuffer(bytes.array(), 0, bytes.length()))
                .hasStackTraceContaining("REJECTED");
    }
}
