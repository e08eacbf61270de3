package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.FRAG4;
import org.jgroups.protocols.FragHeader;
import org.jgroups.util.SeqnoList;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.Test;
import org.systole.core.transport.StackDesign;

class RetransmissionLimiterTest {
    private static final Address REQUESTER = new UUID(1, 1);
    private static final int QUARTER_WINDOW = RetransmissionLimiter.BULK_WINDOW_BYTES / 4;

    private final TreeMap<Long, Message> sent = new TreeMap<>();
    private long millis;
    private final RetransmissionLimiter limiter =
            new RetransmissionLimiter(() -> TimeUnit.MILLISECONDS.toNanos(millis));

    private void send(long first, long last, int bytes) {
        LongStream.rangeClosed(first, last).forEach(seqno -> sent.put(seqno, new BytesMessage(null, new byte[bytes])));
    }

    private SeqnoList request(Address requester, int first, int last) {
        return limiter.select(requester, new SeqnoList(last + 1).add(first, last), sent::get);
    }

    @Test
    void theWindowAdvancesOnlyWithTheReceiver() {
        send(1, 20, QUARTER_WINDOW);

        assertThat(request(REQUESTER, 1, 20)).containsExactly(1L, 2L, 3L, 4L);
        assertThat(request(REQUESTER, 1, 20)).isEmpty();
        assertThat(request(REQUESTER, 3, 20)).containsExactly(5L, 6L);
    }

    @Test
    void aLargeMessageIsRepeatedWithABoundedBackoff() {
        send(1, 1, QUARTER_WINDOW);
        List<Long> times = new ArrayList<>();

        for (millis = 0; millis < 8000; millis += 100) {
            request(REQUESTER, 1, 1).forEach(seqno -> times.add(millis));
        }

        assertThat(times).containsExactly(0L, 300L, 900L, 2100L, 4100L, 6100L);
    }

    @Test
    void aSmallMessageWaitsNeitherForLargeOnesNorForABackoff() {
        send(1, 20, QUARTER_WINDOW);
        send(21, 21, 100);

        assertThat(request(REQUESTER, 1, 21)).endsWith(21L);
        assertThat(request(REQUESTER, 1, 21)).containsExactly(21L);
    }

    @Test
    void fragmentsAreBulkAndOnlyTheOldestAreRepeatedAtOnce() {
        send(1, 501, StackDesign.FRAGMENT_BYTES);
        sent.headMap(501L)
                .forEach((seqno, message) ->
                        message.putHeader(ClassConfigurator.getProtocolId(FRAG4.class), new FragHeader(1, 1, 500)));
        long oldest =
                RetransmissionLimiter.BULK_BYTES_WITHOUT_BACKOFF / sent.get(1L).size();

        assertThat(request(REQUESTER, 1, 501)).hasSize(501);
        assertThat(request(REQUESTER, 1, 501)).startsWith(1L).endsWith(oldest, 501L);
    }

    @Test
    void smallMessagesHaveAWindowToo() {
        send(1, 1000, RetransmissionLimiter.SMALL_WINDOW_BYTES / 50);

        assertThat(request(REQUESTER, 1, 1000)).startsWith(1L).hasSize(50);
    }

    @Test
    void discardedMessagesAreSkipped() {
        send(20, 20, QUARTER_WINDOW);

        assertThat(request(REQUESTER, 1, 19)).isEmpty();
        assertThat(request(REQUESTER, 1, 20)).containsExactly(20L);
    }

    @Test
    void eachRequesterHasItsOwnBackoff() {
        send(1, 1, QUARTER_WINDOW);

        assertThat(request(REQUESTER, 1, 1)).containsExactly(1L);
        assertThat(request(new UUID(2, 2), 1, 1)).containsExactly(1L);
    }
}
