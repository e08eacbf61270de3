package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.DROP;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.GMS.GmsHeader;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.util.MergeId;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.core.transport.LossFilter;

/**
 * A node joins a view after the leader of a merge has collected that view, so the merge leaves it out. It still
 * receives the multicasts of its former coordinator.
 */
class RejoinAfterMergeTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int NODES = 5;
    private static final short SEARCH = ClassConfigurator.getProtocolId(MERGE3.class);
    private static final short VIEWS = ClassConfigurator.getProtocolId(GMS.class);

    private final List<JChannel> channels = new ArrayList<>();
    private volatile boolean searching;
    private volatile boolean joinsLost;
    private JChannel leader;
    private JChannel coordinator;
    private JChannel excluded;
    private View collected;

    @BeforeEach
    void start() throws Exception {
        coordinator = connect(2);
        connect(3);
        collected = coordinator.getView();
        excluded = connect(4);
        awaitSizes(3, 3, 3);
        joinsLost = true;
        leader = connect(1);
    }

    @AfterEach
    void close() {
        channels.forEach(JChannel::close);
    }

    /** The coordinator with the lowest address leads a merge. */
    private JChannel connect(long address) throws Exception {
        Timings timings = Timings.of(Duration.ofMillis(200), Duration.ofSeconds(3));
        MergeSearch search = new MergeSearch(NODES);
        search.leftBehind().patience(timings.silence());
        JChannel channel = new JChannel(
                new SHARED_LOOPBACK(),
                new LossFilter(message -> !searching && message.getHeader(SEARCH) != null),
                new SHARED_LOOPBACK_PING(),
                search,
                new SuspectVerification(System::nanoTime),
                new Condemnation(search.leftBehind()),
                new MergeGuard(),
                new LimitedMulticastRetransmission().setXmitInterval(100),
                new LimitedUnicastRetransmission().setXmitInterval(100),
                new STABLE(),
                new DROP().addUpFilter(message -> joinsLost && is(GmsHeader.JOIN_REQ, message)),
                new GuardedGms(NODES, timings)
                        .setJoinTimeout(1000)
                        .setMaxJoinAttempts(address == 1 ? 1 : 0)
                        .setMergeTimeout(2000)
                        .setLeaveTimeout(100)
                        .printLocalAddress(false));
        channels.add(channel);
        return channel.addAddressGenerator(() -> new UUID(address, 0)).connect("rejoin-after-merge");
    }

    private static boolean is(int type, Message message) {
        GmsHeader header = message.getHeader(VIEWS);
        return header != null && header.getType() == type;
    }

    private static GMS gms(JChannel channel) {
        return channel.getProtocolStack().findProtocol(GMS.class);
    }

    private void awaitSizes(Integer... sizes) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(channels)
                        .extracting(channel -> channel.getView().size())
                        .containsExactly(sizes));
    }

    private void mergeTheCollectedView() {
        var views = Map.of(coordinator.getAddress(), collected, leader.getAddress(), leader.getView());
        gms(leader).up(new Event(Event.MERGE, new TreeMap<>(views)));
        await().atMost(LIMIT).until(() -> coordinator.getView().containsMember(leader.getAddress()));
        assertThat(coordinator.getView().getMembers()).doesNotContain(excluded.getAddress());
    }

    /** The leader's request takes one hop to the excluded node, and the digest request that it causes takes two. */
    private void searchWithMergeRequestsArrivingFirst() {
        GMS views = gms(excluded);
        Map<MergeId, CompletableFuture<Void>> requests = new ConcurrentHashMap<>();
        views.<DROP>getDownProtocol().addUpFilter(message -> {
            if (!is(GmsHeader.MERGE_REQ, message) && !is(GmsHeader.GET_DIGEST_REQ, message)) {
                return false;
            }
            var request = requests.computeIfAbsent(
                    message.<GmsHeader>getHeader(VIEWS).getMergeId(), id -> new CompletableFuture<>());
            if (is(GmsHeader.MERGE_REQ, message)) {
                views.up(message);
                request.complete(null);
            } else {
                var _ = request.thenRun(() -> views.up(message));
            }
            return true;
        });
        searching = true;
    }

    @Test
    void theNodeRejoins() {
        mergeTheCollectedView();

        searchWithMergeRequestsArrivingFirst();

        awaitSizes(4, 4, 4, 4);
    }

    @Test
    void theNodeRejoinsAlsoIfItMissedTheMergedView() {
        gms(excluded).<DROP>getDownProtocol().addUpFilter(message -> is(GmsHeader.VIEW, message));
        mergeTheCollectedView();

        searchWithMergeRequestsArrivingFirst();

        awaitSizes(4, 4, 4, 4);
    }

    @Test
    void theMergedViewEndsTheMergeOnTheNode() {
        GMS views = gms(excluded).setMergeTimeout(LIMIT.toMillis());
        views.getMerger().setMergeId(null, MergeId.create(leader.getAddress()));
        views.<DROP>getDownProtocol().addUpFilter(message -> is(GmsHeader.GET_DIGEST_REQ, message));

        mergeTheCollectedView();

        await().atMost(LIMIT).until(() -> !views.isMergeInProgress());
    }
}
