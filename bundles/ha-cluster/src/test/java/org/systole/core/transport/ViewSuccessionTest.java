package org.systole.core.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.GMS.GmsHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.transport.TestChannels.End;

/** Five real TCP channels. The member that should install the next view has left it, but is still heard. */
@Timeout(180)
class ViewSuccessionTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final short VERIFICATION = ClassConfigurator.getProtocolId(VERIFY_SUSPECT2.class);
    private static final short VIEWS = ClassConfigurator.getProtocolId(GMS.class);

    private final List<End> ends = new ArrayList<>();

    /** What each node fails to receive. */
    private final Map<Integer, Predicate<Message>> losses = new ConcurrentHashMap<>();

    @BeforeEach
    void start(@TempDir Path base) throws IOException {
        TestChannels channels = new TestChannels(base, false, 5);
        for (int node = 1; node <= 5; node++) {
            int receiver = node;
            // Also for relayed messages, whose copy can arrive before the direct one.
            Predicate<Message> lost =
                    message -> losses.getOrDefault(receiver, any -> false).test(message);
            LossFilter filter = new LossFilter(lost);
            ends.add(channels.connect(node, TestChannels.keys(1, "secret"), channel -> channel.screen(filter, lost)));
            awaitSizes(ends.stream().map(end -> ends.size()).toArray(Integer[]::new));
        }
    }

    @AfterEach
    void close() {
        losses.clear();
        ends.parallelStream().forEach(end -> end.channel().close());
    }

    private void awaitSizes(Integer... sizes) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(ends.stream().map(End::members)).containsExactly(sizes));
    }

    /** The node receives nothing until it is alone. Then it answers verifications, but cannot merge. */
    private void leaveButKeepResponding(int node) {
        End end = ends.get(node - 1);
        losses.put(node, message -> end.members() > 1 || message.getHeader(VERIFICATION) == null);
    }

    @Test
    void theThirdMemberTakesOverIfTheFirstIsSilentAndTheSecondHasLeft() {
        losses.put(1, any -> true);
        ends.get(0).channel().mute();
        leaveButKeepResponding(2);

        awaitSizes(1, 1, 3, 3, 3);
    }

    @Test
    void theSecondMemberTakesOverIfTheFirstHasLeftAndTakesItBackLater() {
        leaveButKeepResponding(1);
        awaitSizes(1, 4, 4, 4, 4);

        losses.clear();

        awaitSizes(5, 5, 5, 5, 5);
        await().during(Duration.ofSeconds(6)).until(() -> ends.stream().allMatch(end -> end.members() == 5));
    }

    @Test
    void aMemberThatNeverInstallsTheMergedViewIsRemovedAgain() {
        leaveButKeepResponding(1);
        awaitSizes(1, 4, 4, 4, 4);

        AtomicBoolean merged = new AtomicBoolean();
        losses.put(1, message -> {
            GmsHeader header = message.getHeader(VIEWS);
            if (header != null && header.getType() == GmsHeader.INSTALL_MERGE_VIEW) {
                merged.set(true);
            }
            return merged.get() && message.getHeader(VERIFICATION) == null;
        });

        awaitSizes(1, 5, 5, 5, 5);
        awaitSizes(1, 4, 4, 4, 4);
    }
}
