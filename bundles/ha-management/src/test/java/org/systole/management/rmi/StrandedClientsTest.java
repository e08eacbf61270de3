package org.systole.management.rmi;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.systole.management.bean.FakeInstruments;
import org.systole.management.event.FakeConsole;

class StrandedClientsTest {
    private static final String CONNECTION = "192.0.2.100,192.0.2.7,40000";

    private final FakeInstruments instruments = new FakeInstruments();
    private final List<Subscriber> reset = new ArrayList<>();
    private List<Subscriber> own = List.of();
    private boolean hasAddress;
    private int updates;
    private long nanos;
    private boolean wantsLook;
    private Runnable onSubscribers;
    private Future<?> answer = CompletableFuture.completedFuture(null);

    private final StrandedClients.Port port = new StrandedClients.Port() {
        @Override
        public List<Subscriber> subscribers() {
            return own;
        }

        @Override
        public void onChange(Runnable listener) {
            onSubscribers = listener;
        }

        @Override
        public Optional<Future<?>> reset(Subscriber subscriber) {
            return hasAddress && reset.add(subscriber) ? Optional.of(answer) : Optional.empty();
        }
    };

    private final StrandedClients clients = new StrandedClients(instruments, port, () -> wantsLook = true, () -> nanos);

    private void commit() {
        updates++;
        look();
    }

    private void look() {
        wantsLook = false;
        clients.seen(FakeConsole.view(List.of(), List.of(), List.of(), true, "0.1." + updates), List.of());
    }

    @Test
    void theConnectionOfAFencedNodeIsResetOnceWhenItsAddressArrives() {
        instruments.jmxSubscribers().put("node2", CONNECTION + " name,192.0.2.7,1 ::1,::1,70000 ,,");
        commit();
        instruments.jmxSubscribers().clear();
        commit();
        assertThat(reset).isEmpty();

        hasAddress = true;
        commit();
        commit();

        assertThat(Subscriber.format(reset)).isEqualTo(CONNECTION);
    }

    /** Returns the number of resets in that time, during which nothing is committed. */
    private int resetsIn(Duration time) {
        reset.clear();
        for (long second = 0; second < time.toSeconds(); second++) {
            nanos += Duration.ofSeconds(1).toNanos();
            if (wantsLook) {
                look();
            }
        }
        return reset.size();
    }

    private void strandSilentClient() {
        instruments.jmxSubscribers().put("node2", CONNECTION);
        hasAddress = true;
        answer = CompletableFuture.failedFuture(new SocketTimeoutException());
        commit();
    }

    @Test
    void aClientBehindAPartitionIsResetWhenItAnswersAgain() {
        strandSilentClient();
        assertThat(resetsIn(Duration.ofMinutes(1))).isBetween(5, 20);

        answer = CompletableFuture.completedFuture(null);
        assertThat(resetsIn(Duration.ofSeconds(16))).isOne();
        assertThat(resetsIn(Duration.ofMinutes(5))).isZero();
    }

    @Test
    void aClientThatNeverAnswersIsGivenUp() {
        strandSilentClient();
        assertThat(resetsIn(Duration.ofMinutes(135))).isBetween(135, 170);
        commit();
        assertThat(resetsIn(Duration.ofMinutes(5))).isZero();
        assertThat(wantsLook).isFalse();
    }

    @Test
    void aNewSubscriberIsPublishedWithoutAChangeOfTheCluster() {
        commit();
        own = Subscriber.parse(CONNECTION);
        onSubscribers.run();
        resetsIn(Duration.ofSeconds(1));

        assertThat(instruments.jmxSubscribers()).containsEntry("node1", CONNECTION);
    }

    @Test
    void aConnectionThatHasEndedIsForgotten() {
        instruments.jmxSubscribers().put("node2", CONNECTION);
        commit();
        instruments.jmxSubscribers().put("node2", Subscriber.format(List.of()));
        hasAddress = true;
        commit();

        assertThat(reset).isEmpty();
    }

    @Test
    void aNodePublishesOnlyOnceItHasASubscriberAndNeverResetsItsOwn() {
        hasAddress = true;
        commit();
        assertThat(instruments.jmxSubscribers()).isEmpty();

        own = Subscriber.parse(CONNECTION);
        commit();
        commit();
        assertThat(instruments.jmxSubscribers()).containsEntry("node1", CONNECTION);

        own = List.of();
        commit();
        assertThat(instruments.jmxSubscribers()).containsEntry("node1", "none");
        assertThat(reset).isEmpty();
    }
}
