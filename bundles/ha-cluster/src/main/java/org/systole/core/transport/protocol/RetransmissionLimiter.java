package org.systole.core.transport.protocol;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.FRAG4;
import org.jgroups.util.SeqnoList;

/**
 * Selects the messages that answer a retransmission request. A JGroups receiver requests everything that it lacks
 * several times a second, including what is still waiting in its own queue. Answering all of that makes a slow receiver
 * slower, and takes the sender's CPU time.
 *
 * <p>Only a window of the oldest missing messages is sent, so the receiver's progress sets the rate. Fragments and
 * large messages are bulk. The first few of those are repeated at once, which repairs random loss, and the rest with an
 * exponential backoff. Other messages have their own window and no backoff, because elections and acknowledgements wait
 * for them. Thread-safe.
 */
final class RetransmissionLimiter {
    static final int MAX_SMALL_MESSAGE_BYTES = 2000;
    static final int SMALL_WINDOW_BYTES = 64_000;
    static final int BULK_WINDOW_BYTES = 400_000;
    static final int BULK_BYTES_WITHOUT_BACKOFF = 4_000;

    private static final short FRAGMENTATION = ClassConfigurator.getProtocolId(FRAG4.class);
    private static final long FIRST_BACKOFF_NANOS = Duration.ofMillis(300).toNanos();
    private static final long MAX_BACKOFF_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long FORGET_AFTER_NANOS = Duration.ofSeconds(10).toNanos();

    private record Key(Address requester, long seqno) {}

    private record Attempt(long nanos, long backoffNanos) {}

    private final Map<Key, Attempt> attempts = new HashMap<>();
    private final LongSupplier nanoTime;

    RetransmissionLimiter(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Returns the sequence numbers to retransmit now.
     *
     * @param sent looks up a sent message; returns null if it has been discarded
     */
    synchronized SeqnoList select(Address requester, SeqnoList missing, LongFunction<Message> sent) {
        long now = nanoTime.getAsLong();
        attempts.values().removeIf(attempt -> now - attempt.nanos() > FORGET_AFTER_NANOS);
        List<Long> selected = new ArrayList<>();
        long smallBytes = 0;
        long bulkBytes = 0;
        for (long seqno : missing) {
            Message message = sent.apply(seqno);
            if (message == null) {
                continue;
            }
            int size = message.size();
            boolean send;
            if (size <= MAX_SMALL_MESSAGE_BYTES && message.getHeader(FRAGMENTATION) == null) {
                send = smallBytes < SMALL_WINDOW_BYTES;
                smallBytes += size;
            } else {
                send = bulkBytes + size <= BULK_BYTES_WITHOUT_BACKOFF
                        || (bulkBytes < BULK_WINDOW_BYTES && tryAttempt(new Key(requester, seqno), now));
                bulkBytes += size;
            }
            if (send) {
                selected.add(seqno);
            }
        }
        return toSeqnoList(selected);
    }

    /** Records an attempt, unless the backoff of the previous one is still running. */
    private boolean tryAttempt(Key key, long now) {
        Attempt last = attempts.get(key);
        if (last != null && now - last.nanos() < last.backoffNanos()) {
            return false;
        }
        long backoff = last == null ? FIRST_BACKOFF_NANOS : Math.min(MAX_BACKOFF_NANOS, 2 * last.backoffNanos());
        attempts.put(key, new Attempt(now, backoff));
        return true;
    }

    private static SeqnoList toSeqnoList(List<Long> ascending) {
        if (ascending.isEmpty()) {
            return new SeqnoList(1);
        }
        long first = ascending.get(0);
        return new SeqnoList((int) (ascending.get(ascending.size() - 1) - first + 1), first).add(ascending);
    }
}
