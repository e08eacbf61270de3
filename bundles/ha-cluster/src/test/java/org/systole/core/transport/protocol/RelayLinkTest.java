package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.core.transport.protocol.RelayLink.Limits;

class RelayLinkTest {
    private static final Limits LIMITS = new Limits(250, 1125, 10_000);

    private final RelayLink link = new RelayLink();

    private static List<NodeId> path(String... names) {
        return Stream.of(names).map(NodeId::new).toList();
    }

    private boolean isReportedAfterAnOfferAt(long now) {
        link.offered(path("a", "b", "z"), now, LIMITS);
        link.heardRelayed(now);
        return link.isBroken(now, LIMITS);
    }

    @ParameterizedTest
    @CsvSource({"500,3000", "2000,3000", "200,1000", "100,400", "2000,30000", "1000,120000"})
    void aNodeIsMissingAfterTheLongestRegularGapAndBeforeItIsSuspected(long keepalive, long deadtime) {
        Timings timings = Timings.of(Duration.ofMillis(keepalive), Duration.ofMillis(deadtime));
        Limits limits = Limits.of(timings);

        assertThat(limits.silence()).isGreaterThan(2 * timings.heartbeat());
        assertThat(limits.silence() + limits.tick()).isLessThan(timings.silence() - timings.heartbeat() / 2);
    }

    @Test
    void aRouteIsReplacedOnlyByAShorterOneOrWhenItIsNoLongerOffered() {
        assertThat(link.offered(path("a", "b", "c", "z"), 0, LIMITS)).isTrue();
        assertThat(link.offered(path("a", "d", "z"), 10, LIMITS)).isTrue();
        assertThat(link.offered(path("a", "e", "z"), 500, LIMITS)).isFalse();
        assertThat(link.path()).isEqualTo(path("a", "d", "z"));

        assertThat(link.offered(path("a", "b", "c", "z"), 750, LIMITS)).isTrue();
    }

    @Test
    void aLastingOutageIsReportedButNotOneLateKeepalive() {
        assertThat(isReportedAfterAnOfferAt(0)).isFalse();
        assertThat(isReportedAfterAnOfferAt(1000)).isFalse();
        assertThat(isReportedAfterAnOfferAt(2000)).isFalse();
        assertThat(isReportedAfterAnOfferAt(2250)).isTrue();
        assertThat(link.isBroken(4000, LIMITS))
                .as("nothing arrives over the route")
                .isFalse();
    }

    @Test
    void repeatedShortOutagesAreReportedUntilTheRouteExpires() {
        for (long now : List.of(0, 750, 2000, 4000, 4750, 6000, 8000)) {
            assertThat(isReportedAfterAnOfferAt(now)).isFalse();
        }
        assertThat(isReportedAfterAnOfferAt(8750)).isTrue();

        link.expire(18_751, LIMITS);

        assertThat(link.path()).isEmpty();
        assertThat(isReportedAfterAnOfferAt(20_000)).isFalse();
    }

    @Test
    void theRouteForALateKeepaliveEndsWhenTheNodeIsHeardAndNeitherEndNeedsIt() {
        link.offered(path("a", "b", "z"), 0, LIMITS);
        link.heardDirectly(100);

        link.expire(LIMITS.fresh(), LIMITS);
        assertThat(link.path()).as("the other end may still need it").isNotEmpty();
        link.expire(LIMITS.fresh() + 1, LIMITS);
        assertThat(link.path()).isEmpty();
    }

    @Test
    void aRouteIsHeldWhileTheNodeIsNotHeardDirectly() {
        link.heardDirectly(0);
        link.offered(path("a", "b", "z"), 2000, LIMITS);

        link.expire(2000 + LIMITS.hold(), LIMITS);
        assertThat(link.path()).isNotEmpty();
    }

    @Test
    void aRouteIsHeldAfterAnOutage() {
        link.offered(path("a", "b", "z"), 0, LIMITS);
        link.offered(path("a", "b", "z"), 750, LIMITS);
        link.heardDirectly(800);

        link.expire(750 + LIMITS.hold(), LIMITS);
        assertThat(link.path()).isNotEmpty();
    }

    @Test
    void onlyASeriesOfMessagesCountsAsUnanswered() {
        link.sent(0, 1000);
        link.sent(60_000, 1000);
        assertThat(link.isUnanswered(60_000, 1000)).isFalse();

        link.sent(60_600, 1000);
        link.sent(61_200, 1000);
        assertThat(link.isUnanswered(61_200, 1000)).isTrue();

        link.heardDirectly(61_300);
        assertThat(link.isUnanswered(61_300, 1000)).isFalse();
    }
}
