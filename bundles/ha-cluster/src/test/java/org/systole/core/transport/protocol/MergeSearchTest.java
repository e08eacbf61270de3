package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.core.transport.protocol.LargeView.SIZE;
import static org.systole.core.transport.protocol.LargeView.range;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.DISCARD;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.PingHeader;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.stack.IpAddress;
import org.jgroups.stack.Protocol;
import org.jgroups.stack.ProtocolStack.Position;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.core.transport.KnownHosts;
import org.systole.core.transport.LossFilter;

class MergeSearchTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    /** How long a node waits at most between two rounds, in milliseconds, in a view of this size. */
    private static long pause(int members, int nodes) {
        MergeSearch search = new MergeSearch(nodes);
        search.pace(members);
        assertThat(search.getCheckInterval()).isGreaterThan(search.getMaxInterval());
        return search.getMaxInterval();
    }

    @Test
    void whoMissesNodesLooksOften() {
        assertThat(pause(1, 5)).isEqualTo(300);
        assertThat(pause(4, 5)).isEqualTo(300);
    }

    @Test
    void largeAndWholeClustersLookLessOften() {
        assertThat(pause(5, 5)).isEqualTo(900);
        assertThat(pause(1, 10)).as("all may be alone, as at a cold start").isEqualTo(1200);
        assertThat(pause(1, 64)).isEqualTo(4800);
    }

    private static JChannel channel(DISCARD network) throws Exception {
        return new JChannel(
                        new SHARED_LOOPBACK(),
                        network,
                        new SHARED_LOOPBACK_PING(),
                        new MergeSearch(2),
                        new NAKACK2().useMcastXmit(false),
                        new UNICAST3(),
                        new STABLE(),
                        new GMS().setJoinTimeout(200).printLocalAddress(false))
                .connect("merging");
    }

    @Test
    void twoViewsBecomeOne() throws Exception {
        DISCARD network = new DISCARD();
        network.discardAll(true);
        try (JChannel first = channel(new DISCARD());
                JChannel second = channel(network)) {
            assertThat(second.getView().size()).isEqualTo(1);
            network.discardAll(false);
            await().atMost(SOON).until(() -> first.getView().size() == 2);
            await().atMost(SOON).until(() -> second.getView().size() == 2);
        }
    }

    /** Delays the messages of the search. */
    private static final class SlowNetwork extends DISCARD {
        private final int delayMillis;

        SlowNetwork(int delayMillis) {
            this.delayMillis = delayMillis;
        }

        @Override
        public Object down(Message message) {
            if (message.getHeader(ClassConfigurator.getProtocolId(MERGE3.class)) == null) {
                return super.down(message);
            }
            return getTransport().getTimer().schedule(() -> super.down(message), delayMillis, TimeUnit.MILLISECONDS);
        }
    }

    /** After 360 ms, a response always arrives between two rounds. A later one may be accepted by the next round. */
    @ParameterizedTest
    @CsvSource({"100, 3", "360, 15"})
    void viewsMergeOverANetworkWithALongRoundTrip(int roundTripMillis, int deadtimeSeconds) throws Exception {
        DISCARD network = new SlowNetwork(roundTripMillis / 2).discardAll(true);
        try (JChannel first = channel(new SlowNetwork(roundTripMillis / 2));
                JChannel second = channel(network)) {
            for (JChannel channel : List.of(first, second)) {
                MergeSearch search = channel.getProtocolStack().findProtocol(MergeSearch.class);
                search.use(Timings.of(Duration.ofMillis(500), Duration.ofSeconds(deadtimeSeconds)));
            }
            // A retransmitted request to join would make the merge unnecessary.
            first.getProtocolStack()
                    .insertProtocol(new LossFilter(MergeSearchTest::isJoinRequest), Position.BELOW, GMS.class);
            assertThat(second.getView().size()).isEqualTo(1);

            network.discardAll(false);

            await().atMost(SOON).until(() -> second.getView().size() == 2);
        }
    }

    private static boolean isJoinRequest(Message message) {
        GMS.GmsHeader header = message.getHeader(ClassConfigurator.getProtocolId(GMS.class));
        return header != null && header.getType() == GMS.GmsHeader.JOIN_REQ;
    }

    @Test
    void aMemberThatGivesUpAllOthersAnnouncesItsView() throws Exception {
        try (JChannel first = channel(new DISCARD());
                JChannel second = channel(new DISCARD())) {
            await().atMost(SOON)
                    .until(() -> first.getView().size() == 2 && second.getView().size() == 2);
            long shared = second.getView().getViewId().getId();
            List<List<Object>> announcements = new CopyOnWriteArrayList<>();
            MergeSearch search = first.getProtocolStack().findProtocol(MergeSearch.class);
            search.onAlone((sender, viewId) -> announcements.add(List.of(sender, viewId)));
            GMS views = second.getProtocolStack().findProtocol(GMS.class);

            views.up(new Event(Event.SUSPECT, List.of(first.getAddress())));

            await().atMost(SOON).until(() -> announcements.contains(List.of(second.getAddress(), shared + 1)));
        }
    }

    @Test
    void aMemberThatSharesTheViewIsReported() throws Exception {
        try (JChannel first = channel(new DISCARD());
                JChannel second = channel(new DISCARD())) {
            List<Address> reported = new CopyOnWriteArrayList<>();
            MergeSearch search = first.getProtocolStack().findProtocol(MergeSearch.class);
            search.onSameView(reported::add);

            await().atMost(SOON).until(() -> reported.contains(second.getAddress()));
            assertThat(first.getView().size()).isEqualTo(2);
        }
    }

    @Test
    void aViewThatIsAnnouncedButNeverInstalledDoesNotEndTheSearch() throws Exception {
        DISCARD network = new DISCARD();
        network.discardAll(true);
        try (JChannel first = channel(new DISCARD());
                JChannel second = channel(network)) {
            MergeSearch search = second.getProtocolStack().findProtocol(MergeSearch.class);
            search.down(new Event(Event.TMP_VIEW, second.getView()));

            network.discardAll(false);

            await().atMost(SOON).until(() -> first.getView().size() == 2);
        }
    }

    /** Counts the questions for members that go out. */
    private static final class Questions extends Protocol {
        private final AtomicInteger count;

        Questions(AtomicInteger count) {
            this.count = count;
        }

        @Override
        public Object down(Message message) {
            if (message.getHeaders().values().stream()
                    .anyMatch(header -> header instanceof PingHeader ping && ping.type() == PingHeader.GET_MBRS_REQ)) {
                count.incrementAndGet();
            }
            return down_prot.down(message);
        }
    }

    /** One of eight nodes without multicast, on the first port that is free. */
    private static JChannel listed(DISCARD network, AtomicInteger questions, List<InetSocketAddress> others)
            throws Exception {
        KnownHosts hosts = new KnownHosts().initialHosts(others).portRange(0);
        MergeSearch search = new MergeSearch(8);
        search.among(hosts::all);
        return new JChannel(
                        new TCP()
                                .setBindAddress(InetAddress.getByName("127.0.2.1"))
                                .setBindPort(9400)
                                .setPortRange(200),
                        network,
                        new Questions(questions),
                        hosts,
                        search,
                        new NAKACK2().useMcastXmit(false),
                        new UNICAST3(),
                        new STABLE(),
                        new GMS().setJoinTimeout(200).printLocalAddress(false))
                .connect("merging");
    }

    @Test
    void withoutMulticastALargeClusterMergesWithoutAskingWhoIsThereAlsoWithANodeThatIsNotListed() throws Exception {
        DISCARD network = new DISCARD();
        network.discardAll(true);
        AtomicInteger questions = new AtomicInteger();
        try (JChannel first = listed(network, questions, List.of())) {
            IpAddress home = (IpAddress) first.down(new Event(Event.GET_PHYSICAL_ADDRESS, first.getAddress()));
            try (JChannel second = listed(
                    new DISCARD(), questions, List.of(new InetSocketAddress(home.getIpAddress(), home.getPort())))) {
                assertThat(second.getView().size()).isEqualTo(1);
                questions.set(0);
                network.discardAll(false);
                await().atMost(SOON)
                        .until(() ->
                                first.getView().size() == 2 && second.getView().size() == 2);
                assertThat(questions).hasValue(0);
            }
        }
    }

    @Test
    void theFirstOfALargeViewLooksForAllAndAMemberThatIsBehindSaysSo() throws Exception {
        String searches = "INFO";
        try (LargeView cluster = new LargeView(member -> new MergeSearch(SIZE + 1))) {
            assertThat(cluster.during(2, searches)).allMatch(pair -> pair.get(0) == 0);

            cluster.cutOff(List.of(SIZE - 1));
            cluster.exclude(SIZE - 1);
            cluster.sees(range(0, SIZE - 1));
            cluster.heal();

            assertThat(cluster.until(List.of(SIZE - 1, 0), searches).stream().filter(List.of(0, 1)::equals))
                    .as("rounds of the first member meanwhile; unasked the last one looks in one of eleven")
                    .hasSizeLessThan(4);
            cluster.sees(range(0, SIZE));
        }
    }

    @Test
    void aStableViewIsNotCheckedUntilAnotherIsReported() throws Exception {
        DISCARD network = new DISCARD();
        try (JChannel first = channel(new DISCARD());
                JChannel second = channel(network)) {
            MergeSearch search = first.getProtocolStack().findProtocol(MergeSearch.class);
            await().atMost(SOON).until(() -> first.getView().size() == 2 && search.isViewConsistencyCheckerRunning());
            await().atMost(SOON).until(() -> !search.isViewConsistencyCheckerRunning());

            long id = second.getView().getViewId().getId();
            View alone = View.create(second.getAddress(), id + 1, second.getAddress());
            network.discardAll(true);
            second.getProtocolStack().<GMS>findProtocol(GMS.class).installView(alone);
            network.discardAll(false);

            await().atMost(SOON).until(search::isViewConsistencyCheckerRunning);
            await().atMost(SOON).until(() -> second.getView().size() == 2);
        }
    }
}
