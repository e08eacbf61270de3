package org.systole.core.transport.encryption;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Turns refused messages into sentences, at most one per sender, reason and minute, and counts the others. */
public final class SealReports {
    private static final long MINUTE_NANOS = 60_000_000_000L;
    private static final int MOST_SENDERS = 256;

    /** For all senders together, because a sender can claim any name. */
    public static final int MAX_LINES_PER_MINUTE = 40;

    private final Consumer<String> listener;
    private final LongSupplier ticker;
    private final Map<String, Count> counts = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Count> eldest) {
            return size() > MOST_SENDERS;
        }
    };
    private volatile Consumer<String> olderPeers = node -> {};
    private long total;
    private long minuteStart;
    private int lines;

    /**
     * @param listener takes a sentence for an operator
     * @param ticker nanoseconds that only grow
     */
    public SealReports(Consumer<String> listener, LongSupplier ticker) {
        this.listener = listener;
        this.ticker = ticker;
    }

    /** The listener gets the sender's name for each authenticated sign of wire format 1. */
    public void onOlderPeer(Consumer<String> listener) {
        olderPeers = listener;
    }

    /** How many messages were refused so far. */
    public synchronized long total() {
        return total;
    }

    public void refused(SealedBox.Opened.Refused refused, Supplier<String> address, Supplier<String> ownKeys) {
        String sender = refused.sender().isEmpty() ? address.get() : refused.sender();
        if (refused.reason() == SealedBox.Reason.OLD_FORMAT) {
            olderPeers.accept(sender);
        }
        long dropped = count(sender + ' ' + refused.reason());
        if (dropped > 0) {
            listener.accept(sentence(refused, sender, ownKeys.get()) + " (" + dropped
                    + (dropped == 1 ? " message" : " messages") + " dropped)");
        }
    }

    private synchronized long count(String key) {
        total++;
        long now = ticker.getAsLong();
        Count count = counts.computeIfAbsent(key, k -> new Count(now - MINUTE_NANOS));
        count.dropped++;
        if (lines == 0 || now - minuteStart >= MINUTE_NANOS) {
            minuteStart = now;
            lines = 0;
        }
        if (now - count.reported < MINUTE_NANOS || lines == MAX_LINES_PER_MINUTE) {
            return 0;
        }
        lines++;
        count.reported = now;
        long dropped = count.dropped;
        count.dropped = 0;
        return dropped;
    }

    private static String sentence(SealedBox.Opened.Refused refused, String sender, String ownKeys) {
        return switch (refused.reason()) {
            case NO_KEY ->
                "Messages from " + sender
                        + " are not encrypted: it has no key of this cluster, or uses wire format 1, and cannot join."
                        + " Copy authkeys from a member to it, upgrade it, or give it another multicast address or port.";
            case KEY_NUMBER_UNKNOWN ->
                "Messages from " + sender + " are encrypted with key number " + refused.key()
                        + ", which this node does not have (it has " + ownKeys
                        + "); the two nodes cannot be in one cluster. Make authkeys identical on both.";
            case WRONG_KEY ->
                "Messages from " + sender + " cannot be decrypted with this node's key number "
                        + refused.key()
                        + ": one of the two nodes has the wrong key and cannot join. Make authkeys identical on both.";
            case REPLAY ->
                "Messages from " + sender
                        + " are duplicates or predate its latest incarnation; they are ignored. Either recorded traffic"
                        + " is being replayed, or that node's clock is or was wrong, which it corrects by itself.";
            case OLD_FORMAT ->
                "Messages from " + sender
                        + " are in wire format 1, which this version does not support. Upgrade that node.";
        };
    }

    private static final class Count {
        private long reported;
        private long dropped;

        Count(long reported) {
            this.reported = reported;
        }
    }
}
