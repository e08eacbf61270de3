package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jgroups.Address;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.protocols.DROP;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.util.TimeScheduler3;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both limited protocols, with JGroups' own as the receiver, as in a cluster with a released version. */
class LimitedRetransmissionTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int MESSAGES = 40;
    private static final int BYTES = RetransmissionLimiter.BULK_WINDOW_BYTES / 10;

    private static JChannel connect(DROP network, NAKACK2 multicast, UNICAST3 unicast) throws Exception {
        return connect(new SHARED_LOOPBACK(), network, multicast, unicast);
    }

    private static JChannel connect(SHARED_LOOPBACK transport, DROP network, NAKACK2 multicast, UNICAST3 unicast)
            throws Exception {
        return new JChannel(
                        transport,
                        network,
                        new SHARED_LOOPBACK_PING(),
                        multicast.setXmitInterval(50),
                        unicast.setXmitInterval(50),
                        new STABLE(),
                        new GMS().printLocalAddress(false))
                .connect("limited-retransmission");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lostMessagesAreRetransmittedOneWindowAtATime(boolean multicast) throws Exception {
        AtomicBoolean losing = new AtomicBoolean(true);
        List<Message> lost = new CopyOnWriteArrayList<>();
        List<Byte> received = new CopyOnWriteArrayList<>();
        DROP network =
                new DROP().addDownFilter(message -> losing.get() && message.getLength() == BYTES && lost.add(message));
        try (JChannel sender =
                        connect(network, new LimitedMulticastRetransmission(), new LimitedUnicastRetransmission());
                JChannel receiver = connect(new DROP(), new NAKACK2(), new UNICAST3())) {
            receiver.setReceiver(new Receiver() {
                @Override
                public void receive(Message message) {
                    received.add(message.getArray()[message.getOffset()]);
                }
            });
            Address destination = multicast ? null : receiver.getAddress();
            for (int number = 0; number < MESSAGES; number++) {
                byte[] payload = new byte[BYTES];
                payload[0] = (byte) number;
                sender.send(destination, payload);
            }
            sender.send(destination, new byte[] {MESSAGES}); // reveals the gap
            lost.clear();

            await().atMost(SOON).until(() -> lost.size() >= 20);
            assertThat(lost).allSatisfy(message -> {
                assertThat(message.getDest()).isEqualTo(receiver.getAddress());
                assertThat(message.getArray()[0]).isLessThan((byte) 10);
            });

            losing.set(false);
            await().atMost(SOON).until(() -> received.size() > MESSAGES);
            assertThat(received).isSorted().doesNotHaveDuplicates();
        }
    }

    /** Counts the rounds of retransmission, the only single tasks that run on the timer's own thread. */
    private static final class CountingTimer extends TimeScheduler3 {
        private final AtomicInteger rounds = new AtomicInteger();

        @Override
        public Future<?> schedule(Runnable work, long delay, TimeUnit unit, boolean canBlock) {
            rounds.addAndGet(canBlock ? 0 : 1);
            return super.schedule(work, delay, unit, canBlock);
        }

        void awaitRest() {
            AtomicInteger seen = new AtomicInteger(-1);
            await().atMost(SOON)
                    .pollInterval(Duration.ofMillis(2 * ProtocolTimer.IDLE_MILLIS))
                    .until(() -> seen.getAndSet(rounds.get()) == rounds.get());
        }
    }

    private static JChannel limited(DROP network, CountingTimer timer) throws Exception {
        SHARED_LOOPBACK transport = new SHARED_LOOPBACK();
        transport.setTimer(timer);
        return connect(transport, network, new LimitedMulticastRetransmission(), new LimitedUnicastRetransmission());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theRoundsRestOnAQuietChannelAndResumeForLostMessages(boolean multicast) throws Exception {
        Set<Byte> toLose = new ConcurrentSkipListSet<>(Set.of((byte) 0, (byte) 2));
        List<Byte> received = new CopyOnWriteArrayList<>();
        DROP network = new DROP().addDownFilter(m -> m.getLength() == BYTES && toLose.remove(m.getArray()[0]));
        List<CountingTimer> timers = List.of(new CountingTimer(), new CountingTimer());
        try (JChannel sender = limited(network, timers.getFirst());
                JChannel receiver = limited(new DROP(), timers.getLast())) {
            receiver.setReceiver(new Receiver() {
                @Override
                public void receive(Message message) {
                    received.add(message.getArray()[message.getOffset()]);
                }
            });
            timers.forEach(CountingTimer::awaitRest);

            for (byte number = 0; number < 3; number++) {
                byte[] payload = new byte[BYTES];
                payload[0] = number;
                sender.send(multicast ? null : receiver.getAddress(), payload);
            }

            await().atMost(SOON).until(() -> received.size() == 3);
            assertThat(toLose).isEmpty();
            assertThat(timers).allSatisfy(timer -> assertThat(timer.rounds).hasPositiveValue());
            timers.forEach(CountingTimer::awaitRest);
        }
    }
}
