package org.systole.core.node;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.controller.Event;
import org.systole.core.membership.Membership;
import org.systole.core.state.NodeRecord;

/**
 * Asks the nodes in view what their wall clocks show, when they come and every few seconds. The answer is taken
 * to be of the middle between question and answer; one that took long says too little and is dropped. Nodes of earlier
 * versions do not know the question, and their clocks stay unknown.
 */
final class ClockRounds implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ClockRounds.class);
    private static final Duration EVERY = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** So many are asked each time; in a large cluster more, so that each has its turn within so many times. */
    private static final int AT_ONCE = 4;

    private static final int ROUNDS = 4;

    private final NodeId self;
    private final Dispatch dispatch;
    private final Consumer<Event> tell;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread made = new Thread(task, "systole-clocks");
        made.setDaemon(true);
        return made;
    });

    /** The nodes in view, in the order in which they are asked next; of the thread alone. */
    private final Deque<NodeId> turn = new ArrayDeque<>();

    ClockRounds(NodeId self, Dispatch dispatch, Consumer<Event> tell) {
        this.self = self;
        this.dispatch = dispatch;
        this.tell = tell;
    }

    /** Asks from now on; whoever is to know the view before the clocks listens to it already. */
    void start(Membership membership) {
        membership.listen(view -> present(view.members().keySet()));
        thread.scheduleWithFixedDelay(this::ask, EVERY.toMillis(), EVERY.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void present(Set<NodeId> nodes) {

        try {
            thread.execute(() -> {
                turn.retainAll(nodes);
                for (NodeId node : nodes) {
                    if (!node.equals(self) && !turn.contains(node)) {
                        turn.add(node);
                        ask(node);
                    }
                }
            });
        } catch (RejectedExecutionException e) {
            log.debug("The view changed while this node was leaving.");
        }
    }

    private void ask() {
        int count = Math.min(turn.size(), Math.max(AT_ONCE, (turn.size() + ROUNDS - 1) / ROUNDS));
        for (int i = 0; i < count; i++) {
            NodeId node = turn.remove();
            turn.add(node);
            ask(node);
        }
    }

    private void ask(NodeId node) {
        long asked = monotonicMillis();
        dispatch.ask(node, Dispatch.CLOCK, new byte[0], TIMEOUT).whenComplete((answer, failure) -> {
            if (failure != null || answer.length != Long.BYTES) {
                log.debug("{} does not say what its clock shows: {}", node, String.valueOf(failure));
                return;
            }
            long middle = (asked + monotonicMillis()) / 2;
            tell.accept(new Event.ClockRead(node, ByteBuffer.wrap(answer).getLong(), middle));
        });
    }

    /** What this node's clock shows, for others. */
    static byte[] answer() {
        return ByteBuffer.allocate(Long.BYTES)
                .putLong(System.currentTimeMillis())
                .array();
    }

    /** The time zone of this node, as it stands among what it offers. */
    static String zone() {
        return NodeRecord.ZONE + ZoneId.systemDefault();
    }

    /** The clock that the controller's steps are timed by. */
    static long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
