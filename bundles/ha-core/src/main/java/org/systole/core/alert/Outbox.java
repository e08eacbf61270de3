package org.systole.core.alert;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.systole.api.notify.ClusterEvent;
import org.systole.core.alert.Selection.Severity;

/** What one recipient has not been told yet, in order. Thread-safe. */
final class Outbox {
    /** Beyond this the oldest are dropped. */
    static final int LIMIT = 1000;

    /** A digest of so many waits no longer. */
    static final int FULL_DIGEST = 200;

    private final Marks marks;
    private final Deque<Item> items = new ArrayDeque<>();

    /**
     * An event that waits.
     *
     * @param key of the recipient among the marks
     * @param mark empty for what only this node knows
     * @param since as {@link System#nanoTime} counts
     * @param sequence grows with each event on this node
     */
    record Item(ClusterEvent event, String key, Optional<Mark> mark, long since, long sequence) {}

    /**
     * What goes into one message.
     *
     * @param waitNanos until it is due, unless more happens
     */
    record Message(List<Item> items, long waitNanos) {
        ClusterEvent event() {
            return Digests.joined(items.stream().map(Item::event).toList());
        }

        boolean isCoordinators() {
            return items.stream().anyMatch(item -> item.mark().isPresent());
        }
    }

    Outbox(Marks marks) {
        this.marks = marks;
    }

    /** Takes it in, and answers with the event that had to make room. */
    synchronized Optional<ClusterEvent> add(Item item) {
        if (!isTold(item)) {
            items.add(item);
        }
        return items.size() > LIMIT ? Optional.of(items.remove().event()) : Optional.empty();
    }

    private boolean isTold(Item item) {
        return item.mark().filter(mark -> marks.covers(item.key(), mark)).isPresent();
    }

    synchronized void forgetTold() {
        items.removeIf(this::isTold);
    }

    synchronized void clear() {
        items.clear();
    }

    /**
     * What is critical waits for nothing, and has what was collected before it sent first. A digest also ends with its
     * coordinator's term, so that the next one makes the same message of it.
     */
    synchronized Optional<Message> next(boolean coordinating, Duration digest, long now) {
        List<Item> collected = new ArrayList<>();
        Set<Long> terms = new TreeSet<>();
        for (Item item : items) {
            if (coordinating || item.mark().isEmpty()) {
                item.mark().ifPresent(mark -> terms.add(mark.term()));
                boolean alone = digest.isZero() || Severity.of(item.event()) == Severity.CRITICAL;
                if (alone || terms.size() > 1 || collected.size() == FULL_DIGEST) {
                    return Optional.of(new Message(collected.isEmpty() ? List.of(item) : collected, 0));
                }
                collected.add(item);
            }
        }
        return collected.stream()
                .findFirst()
                .map(first -> new Message(collected, digest.toNanos() - (now - first.since())));
    }

    /** How many of the events that this node has to send were queued before that time of {@link System#nanoTime}. */
    synchronized long queuedBefore(boolean coordinating, long time) {
        return items.stream()
                .filter(item -> (coordinating || item.mark().isEmpty()) && item.since() - time < 0)
                .count();
    }

    /** Delivered, refused or given up: no node is to send it again. */
    synchronized void settle(Message message) {
        for (Item item : message.items()) {
            items.remove(item);
            item.mark().ifPresent(mark -> marks.advance(item.key(), mark));
        }
        notifyAll();
    }

    /** Waits until nothing is left that only this node can send, or until the deadline in {@link System#nanoTime}. */
    synchronized void awaitLocalItems(long deadline) throws InterruptedException {
        while (items.stream().anyMatch(item -> item.mark().isEmpty()) && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
    }
}
