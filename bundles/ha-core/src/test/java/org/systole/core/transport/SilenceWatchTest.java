package org.systole.core.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.core.transport.LargeView.SIZE;
import static org.systole.core.transport.LargeView.range;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jgroups.JChannel;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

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
    void inALargeViewKeepalivesGoToAndFromTheFirstThree() throws Exception {
        try (LargeView cluster = new LargeView(member -> new SilenceWatch(CROWDED))) {
            List<List<Integer>> sent = cluster.during(LONGER_THAN_A_SILENCE, KEEPALIVES);

            assertThat(sent.stream().filter(pair -> pair.get(0) >= 3 && pair.get(1) >= 3))
                    .as("between the others, but for a moment in which the machine stood still")
                    .hasSizeLessThan(sent.size() / 5);
            assertThat(cluster.views()).isEmpty();
        }
    }

    static Stream<List<Integer>> parts() {
        return Stream.of(List.of(7), List.of(0), List.of(0, 1, 2), List.of(2, 5, 6), range(8, SIZE));
    }

    @ParameterizedTest
    @MethodSource("parts")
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
