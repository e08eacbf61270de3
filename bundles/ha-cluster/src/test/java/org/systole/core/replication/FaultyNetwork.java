package org.systole.core.replication;

import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import org.jgroups.Message;
import org.jgroups.stack.Protocol;
import org.jgroups.util.MessageBatch;
import org.systole.core.transport.protocol.MemberAddress;

/** Loses, delays and duplicates what the nodes {@code n1}, {@code n2}, ... receive from each other. */
final class FaultyNetwork implements AutoCloseable {
    /** Less than a fragment. */
    static final int LARGE = 500;

    private static final int MAX_DELAY_MILLIS = 150;

    private final Random random;
    private final ScheduledExecutorService later = Executors.newScheduledThreadPool(4);
    private volatile BiPredicate<Integer, Integer> cut = (from, to) -> false;
    private volatile int withoutLargeMessages;
    private volatile double loss;
    private volatile double disorder;

    FaultyNetwork(long seed) {
        this.random = new Random(seed);
    }

    /** Replaces the cuts. The predicate gets the numbers of the sender and the receiver. */
    void cut(BiPredicate<Integer, Integer> links) {
        cut = links;
    }

    /** Sets the shares of messages that are lost, and that arrive late. Half of the late ones arrive twice. */
    void degrade(double lost, double late) {
        loss = lost;
        disorder = late;
    }

    /** The node receives no message of more than {@link #LARGE} bytes. */
    void loseLargeMessagesTo(int node) {
        withoutLargeMessages = node;
    }

    void heal() {
        loseLargeMessagesTo(0);
        cut((from, to) -> false);
        degrade(0, 0);
    }

    /** The protocol for one channel of this node. */
    Port port(int node) {
        return new Port(node);
    }

    /** Where one channel is plugged in. */
    final class Port extends Protocol {
        private final int node;
        private volatile boolean unplugged;

        private Port(int node) {
            this.node = node;
        }

        /** Nothing passes any more, not even the notice that the node leaves. */
        void unplug() {
            unplugged = true;
        }

        @Override
        public Object down(Message message) {
            return unplugged ? null : down_prot.down(message);
        }

        @Override
        public Object up(Message message) {
            return passesNow(message) ? up_prot.up(message) : null;
        }

        @Override
        public void up(MessageBatch batch) {
            batch.removeIf(message -> !passesNow(message), true);
            if (!batch.isEmpty()) {
                up_prot.up(batch);
            }
        }

        private boolean passesNow(Message message) {
            int from = Integer.parseInt(MemberAddress.nameOf(message.getSrc()).substring(1));
            if (from == node) {
                return true;
            }
            boolean tooLarge = node == withoutLargeMessages && message.getLength() > LARGE;
            if (unplugged || tooLarge || cut.test(from, node) || random.nextDouble() < loss) {
                return false;
            }
            if (random.nextDouble() >= disorder) {
                return true;
            }
            Message copy = message.copy(true, true);
            var _ = later.schedule(
                    () -> unplugged ? null : up_prot.up(copy), random.nextInt(MAX_DELAY_MILLIS), TimeUnit.MILLISECONDS);
            return random.nextBoolean();
        }
    }

    @Override
    public void close() {
        later.shutdownNow();
    }
}
