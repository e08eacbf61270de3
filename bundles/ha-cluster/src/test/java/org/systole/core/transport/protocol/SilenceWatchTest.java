package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.core.transport.protocol.LargeView.SIZE;
import static org.systole.core.transport.protocol.LargeView.range;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jgroups.Address;
import org.jgroups.JChannel;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SilenceWatchTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Timings PATIENT = new Timings(600_000, 6_000_000, 100, 500, 500);
    private static final Timings BRISK = new Timings(50, 1000, 100, 500, 500);
    private static final Timings CROWDED = new Timings(150, 3000, 100, 500, 500);
    private static final String KEEPALIVES = "heartbeat";

    /** Keepalives that take longer than a silence may. */
    private static final int LONGER_THAN_A_SILENCE = 25;

    private static JChannel channel(SilenceWatch watch) throws Exception {
        JChannel channel = new JChannel(
                new SHARED_LOOPBACK(),
                new SHARED_LOOPBACK_PING(),
                watch,
                new NAKACK2().useMcastXmit(false),
                new UNICAST3(),
                new STABLE(),
                new GMS().setJoinTimeout(200).printLocalAddress(false));
        return channel.connect("silence");
    }

    @Test
    void theTimesChangeWhileItRuns() throws Exception {
        SilenceWatch watch = new SilenceWatch(PATIENT);
        SilenceWatch silent = new SilenceWatch(PATIENT);
        SilenceWatch speaking = new SilenceWatch(PATIENT);
        try (JChannel first = channel(watch);
                JChannel second = channel(silent);
                JChannel third = channel(speaking)) {
            await().atMost(SOON).until(() -> first.getView().size() == 3);
            speaking.use(new Timings(20, 6_000_000, 100, 500, 500));
            watch.use(BRISK);
            await().atMost(SOON).until(() -> first.getView().size() == 2);
            assertThat(first.getView().getMembers())
                    .contains(third.getAddress())
                    .doesNotContain(second.getAddress());
        }
    }

    @Test
    void aDepartedMemberIsRemovedAlthoughItSendsKeepalives() throws Exception {
        SilenceWatch watch = new SilenceWatch(CROWDED);
        try (JChannel first = channel(watch);
                JChannel second = channel(new SilenceWatch(CROWDED));
                JChannel third = channel(new SilenceWatch(CROWDED))) {
            await().atMost(SOON).until(() -> first.getView().size() == 3);
            watch.departed().onAlone(second.getAddress(), Long.MAX_VALUE);

            await().atMost(SOON).until(() -> first.getView().size() == 2);
            assertThat(first.getView().getMembers()).containsExactly(first.getAddress(), third.getAddress());
        }
    }

    @Test
    void inALargeViewKeepalivesGoToAndFromTheFirstThree() throws Exception {
        try (LargeView cluster = new LargeView(member -> new SilenceWatch(CROWDED))) {
            List<List<Integer>> sent = cluster.during(LONGER_THAN_A_SILENCE, KEEPALIVES);

            assertThat(sent.stream().filter(pair -> pair.get(0) >= 3 && pair.get(1) >= 3))
                    .as("between the others, but for a moment in which the machine stood still")
                    .hasSizeLessThan(sent.size() / 5);
            assertThat(cluster.views()).isEmpty();
        }
    }

    @Test
    void aMemberThatDoesNotActOnASilenceTellsOfItToo() throws Exception {
        SilenceWatch watch = new SilenceWatch(PATIENT);
        SilenceWatch speaking = new SilenceWatch(PATIENT);
        Set<Address> silent = ConcurrentHashMap.newKeySet();
        watch.onDoubt(silent::addAll);
        try (JChannel first = channel(speaking);
                JChannel second = channel(watch);
                JChannel third = channel(new SilenceWatch(PATIENT))) {
            await().atMost(SOON).until(() -> second.getView().size() == 3);
            speaking.use(new Timings(20, 6_000_000, 100, 500, 500));
            watch.use(BRISK);

            await().atMost(SOON).until(() -> silent.contains(third.getAddress()));
            assertThat(first.getView().size()).isEqualTo(3);
        }
    }

    static Stream<List<Integer>> parts() {
        return Stream.of(List.of(7), List.of(0), List.of(0, 1, 2), List.of(2, 5, 6), range(8, SIZE));
    }

    @ParameterizedTest
    @MethodSource("parts")
    @Tag("extended")
    void bothPartsOfALargeViewGiveUpTheOtherOneAndNobodyElse(List<Integer> part) throws Exception {
        List<Integer> rest =
                range(0, SIZE).stream().filter(m -> !part.contains(m)).toList();
        try (LargeView cluster = new LargeView(member -> new SilenceWatch(CROWDED))) {
            cluster.during(LONGER_THAN_A_SILENCE, KEEPALIVES);
            cluster.cutOff(part);

            cluster.sees(part);
            cluster.sees(rest);
            assertThat(cluster.views()).allMatch(view -> view.containsAll(part) || view.containsAll(rest));
        }
    }

    /** Members fall silent for it one after the other, as their last keepalives came. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aLookoutThatHearsNobodyAnyMoreHasNobodyElseGivenUp(int deaf) throws Exception {
        List<Integer> rest = range(0, SIZE).stream().filter(m -> m != deaf).toList();
        try (LargeView cluster = new LargeView(member -> new SilenceWatch(CROWDED))) {
            cluster.deafen(deaf, rest.subList(0, 1));
            cluster.during(List.of(2, SIZE - 1), 3, KEEPALIVES);
            cluster.deafen(deaf, rest);

            cluster.sees(List.of(deaf));
            assertThat(cluster.views()).allMatch(view -> view.equals(List.of(deaf)) || view.containsAll(rest));
        }
    }

    @Test
    void membersOfAnEarlierVersionWhoWatchEverybodyAreAnswered() throws Exception {
        FD_ALL3 earlier = new FD_ALL3().setTimeout(CROWDED.silence()).setInterval(CROWDED.heartbeat());
        try (LargeView cluster = new LargeView(member -> member == 5 ? earlier : new SilenceWatch(CROWDED))) {
            cluster.during(LONGER_THAN_A_SILENCE, KEEPALIVES);

            assertThat(earlier.getSuspectEventsSent()).isZero();
            assertThat(cluster.views()).isEmpty();
        }
    }
}
