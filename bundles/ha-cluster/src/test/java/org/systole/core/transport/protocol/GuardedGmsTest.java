package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.View;
import org.jgroups.protocols.DISCARD;
import org.jgroups.protocols.DROP;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.GMS.GmsHeader;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.util.MergeId;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A fourth node returns to a view of three. The tests start each merge themselves. */
class GuardedGmsTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    private final List<JChannel> channels = new ArrayList<>();
    private final AtomicInteger responses = new AtomicInteger();
    private JChannel coordinator;
    private JChannel member;
    private JChannel returning;

    @AfterEach
    void close() {
        channels.forEach(JChannel::close);
    }

    private static GMS guarded(int deadtimeSeconds) {
        return new GuardedGms(4, Timings.of(Duration.ofMillis(200), Duration.ofSeconds(deadtimeSeconds)));
    }

    private JChannel connect(long address, GMS gms, DISCARD network) throws Exception {
        JChannel channel = new JChannel(
                new SHARED_LOOPBACK(),
                network,
                new SHARED_LOOPBACK_PING(),
                new LimitedMulticastRetransmission().setXmitInterval(100),
                new LimitedUnicastRetransmission().setXmitInterval(100),
                new STABLE(),
                new DROP(),
                gms.setJoinTimeout(1000)
                        .setMergeTimeout(2000)
                        .setLeaveTimeout(100)
                        .printLocalAddress(false));
        channels.add(channel);
        return channel.addAddressGenerator(() -> new UUID(address, 0)).connect("guarded-gms");
    }

    /** The coordinator with the lowest address leads a merge. */
    private void start(boolean returningLeads, int deadtimeSeconds) throws Exception {
        coordinator = connect(2, guarded(deadtimeSeconds), new DISCARD());
        connect(3, guarded(deadtimeSeconds), new DISCARD());
        member = connect(4, guarded(deadtimeSeconds), new DISCARD());
        await().atMost(SOON)
                .until(() ->
                        channels.stream().allMatch(channel -> channel.getView().size() == 3));
        DISCARD network = new DISCARD().discardAll(true);
        returning = connect(returningLeads ? 1 : 5, guarded(deadtimeSeconds).setMaxJoinAttempts(1), network);
        network.discardAll(false);
    }

    private static GMS gms(JChannel channel) {
        return channel.getProtocolStack().findProtocol(GMS.class);
    }

    private void dropResponsesOfTheMember(int count) {
        member.getProtocolStack().<DROP>findProtocol(DROP.class).addDownFilter(message -> {
            GmsHeader header = message.getHeader(gms(member).getId());
            return header != null
                    && header.getType() == GmsHeader.GET_DIGEST_RSP
                    && responses.incrementAndGet() <= count;
        });
    }

    /** Retries until the coordinator installs a view, and returns that. */
    private View merge() {
        View before = coordinator.getView();
        await().atMost(SOON).until(() -> {
            if (!coordinator.getView().equals(before)) {
                return true;
            }
            for (JChannel channel : List.of(coordinator, returning)) {
                var views = Map.of(coordinator.getAddress(), before, returning.getAddress(), returning.getView());
                gms(channel).up(new Event(Event.MERGE, new TreeMap<>(views)));
            }
            return false;
        });
        return coordinator.getView();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberThatMissesOneMergeStays(boolean returningLeads) throws Exception {
        start(returningLeads, 30);
        dropResponsesOfTheMember(1);

        assertThat(merge().getMembers()).contains(member.getAddress());
    }

    @Test
    void aMemberThatStillWaitsForAFailedMergeTakesPartInTheNext() throws Exception {
        start(false, 3);
        gms(member)
                .setMergeTimeout(SOON.toMillis())
                .getMerger()
                .setMergeId(null, MergeId.create(returning.getAddress()));

        assertThat(merge().getMembers()).contains(member.getAddress());
    }

    @Test
    void aMemberThatNeverRespondsIsLeftOutAfterDeadtime() throws Exception {
        start(false, 1);
        dropResponsesOfTheMember(Integer.MAX_VALUE);

        assertThat(merge().getMembers()).doesNotContain(member.getAddress());
        assertThat(responses).hasValueGreaterThan(1);
    }
}
