package org.systole.core.node.sync;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Event;
import org.systole.core.heartbeat.Lookouts;
import org.systole.core.membership.Membership;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeServices;
import org.systole.core.state.Capabilities;
import org.systole.support.DaemonThreads;
import org.systole.support.PeriodicExecutor;

/**
 * Asks the nodes in view what their wall clocks show, when they come and then regularly. The answer is taken
 * to be of the middle between question and answer; one that took long says too little and is dropped. Nodes of earlier
 * versions do not know the question, and their clocks stay unknown.
 *
 * <p>A node whose clock was set tells the others, so a small view needs only a round in three.
 *
 * <p>In a large view the first member asks all, and the others ask it for what it has read. While it does not tell
 * them, they ask for themselves.
 */
public final class ClockRounds implements NodeServices.Service, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ClockRounds.class);
    private static final Duration EVERY = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** So many are asked each time; in a large cluster more, so that each has its turn within so many times. */
    private static final int AT_ONCE = 4;

    private static final int ROUNDS = 4;

    /** A reader that is late once or twice is busy, and more questions would not help it. */
    private static final int MOST_UNANSWERED = 3;

    /** The question for all readings; who does not know it answers with its own clock alone. */
    private static final byte[] ALL = {1};

    /** The question of a node whose clock was set. Release 0.3.0 answers it like an empty one. */
    private static final byte[] WAS_SET = {2};

    private static final long SET_MILLIS = 1000;
    private static final int QUIET_ROUNDS = 2;

    private final NodeId self;
    private final Dispatch dispatch;
    private final LongSupplier wallMillis;
    private final Consumer<Event> tell;
    private final AtomicInteger unanswered = new AtomicInteger();
    private final ScheduledExecutorService thread = new PeriodicExecutor(DaemonThreads.factory("systole-clocks"));

    /** The nodes in view, in the order in which they are asked next; of the thread alone. */
    private final Deque<NodeId> turn = new ArrayDeque<>();

    /** What this node has read itself of those in view. */
    private final Map<NodeId, Event.ClockRead> readings = new ConcurrentHashMap<>();

    /** Who reads the clocks for this node; of the thread alone. */
    private Optional<NodeId> reader = Optional.empty();

    /** Those that do not know yet that this node's clock was set. */
    private final Set<NodeId> uninformed = ConcurrentHashMap.newKeySet();

    private final AtomicInteger roundsToSkip = new AtomicInteger();

    /** By how much the wall clock is ahead of the monotonic one; used only by {@link #checkOwnClock}. */
    private long ahead;

    public ClockRounds(NodeId self, Dispatch dispatch, LongSupplier wallMillis, Consumer<Event> tell) {
        this.wallMillis = wallMillis;
        this.self = self;
        this.dispatch = dispatch;
        this.tell = tell;
        this.ahead = wallMillis.getAsLong() - monotonicMillis();
    }

    /** Asks from now on; whoever is to know the view before the clocks listens to it already. */
    public void start(Membership membership) {
        membership.listen(view -> soon(() -> present(view.members().keySet())));
        thread.scheduleWithFixedDelay(this::round, EVERY.toMillis(), EVERY.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void soon(Runnable work) {
        try {
            thread.execute(work);
        } catch (RejectedExecutionException e) {
            log.debug("Ignored a task because the node is stopping.");
        }
    }

    private void present(Set<NodeId> nodes) {
        reader = Lookouts.of(nodes).stream().findFirst().filter(first -> !first.equals(self));
        turn.retainAll(nodes);
        readings.keySet().retainAll(nodes);
        List<NodeId> came = nodes.stream()
                .filter(node -> !node.equals(self) && !turn.contains(node))
                .toList();
        turn.addAll(came);
        if (reader.isEmpty()) {
            came.forEach(this::ask);
        } else if (!came.isEmpty()) {
            askForAll(reader.get());
        }
    }

    /** Asks those whose turn it is. */
    void round() {
        soon(this::askIfDue);
    }

    private void askIfDue() {
        if (reader.isPresent()) {
            askForAll(reader.get());
        } else if (roundsToSkip.getAndDecrement() <= 0) {
            roundsToSkip.set(turn.size() <= AT_ONCE ? QUIET_ROUNDS : 0);
            askSome();
        }
    }

    /** Called after each step of the controller; does not block. */
    void checkOwnClock() {
        long before = ahead;
        ahead = wallMillis.getAsLong() - monotonicMillis();
        if (Math.abs(ahead - before) > SET_MILLIS) {
            soon(() -> {
                List<NodeId> readers = reader.map(List::of).orElseGet(() -> List.copyOf(turn));
                uninformed.addAll(readers);
                readers.forEach(this::ask);
            });
        }
    }

    private void askSome() {
        int count = Math.min(turn.size(), Math.max(AT_ONCE, (turn.size() + ROUNDS - 1) / ROUNDS));
        for (int i = 0; i < count; i++) {
            NodeId node = turn.remove();
            turn.add(node);
            ask(node);
        }
    }

    private void ask(NodeId node) {
        long asked = monotonicMillis();
        boolean wasSet = uninformed.remove(node);
        dispatch.ask(node, Dispatch.CLOCK, wasSet ? WAS_SET : new byte[0], TIMEOUT)
                .whenComplete((answer, failure) -> {
                    if (failure != null || answer.length != Long.BYTES) {
                        roundsToSkip.set(0);
                        if (wasSet) {
                            uninformed.add(node);
                        }
                        log.debug("{} did not report its clock: {}", node, String.valueOf(failure));
                        return;
                    }
                    Event.ClockRead read =
                            new Event.ClockRead(node, ByteBuffer.wrap(answer).getLong(), middle(asked));
                    readings.put(node, read);
                    tell.accept(read);
                });
    }

    private void askForAll(NodeId node) {
        long asked = monotonicMillis();
        dispatch.ask(node, Dispatch.CLOCK, ALL, TIMEOUT).whenComplete((answer, failure) -> {
            if (failure == null && answer.length > Long.BYTES) {
                unanswered.set(0);
                long middle = middle(asked);
                new String(answer, StandardCharsets.UTF_8).lines().forEach(line -> take(line.split(" ", 3), middle));
            } else if (unanswered.incrementAndGet() >= MOST_UNANSWERED || failure == null) {
                soon(this::askSome);
            }
        });
    }

    /** @param words what a clock showed, how long ago, and whose it is */
    private void take(String[] words, long middle) {
        NodeId node = new NodeId(words[2]);
        if (!node.equals(self)) {
            tell.accept(new Event.ClockRead(node, Long.parseLong(words[0]), middle - Long.parseLong(words[1])));
        }
    }

    private static long middle(long asked) {
        return (asked + monotonicMillis()) / 2;
    }

    /** What this node's clock shows, for others; with what it has read of theirs if they ask for that. */
    public byte[] answer(NodeId from, byte[] question) {
        if (Arrays.equals(question, WAS_SET)) {
            soon(() -> turn.stream().filter(from::equals).forEach(this::ask));
        }
        long wall = wallMillis.getAsLong();
        if (!Arrays.equals(question, ALL)) {
            return ByteBuffer.allocate(Long.BYTES).putLong(wall).array();
        }
        long now = monotonicMillis();
        StringBuilder lines = new StringBuilder(wall + " 0 " + self + "\n");
        readings.values()
                .forEach(read ->
                        lines.append(read.wallMillis() + " " + (now - read.readMillis()) + " " + read.node() + "\n"));
        return lines.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** The time zone of this node, as it stands among what it offers. */
    public static String zone() {
        return Capabilities.ZONE + ZoneId.systemDefault();
    }

    /** The clock that the controller's steps are timed by. */
    public static long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    @Override
    public void register(NodeServices services) {
        services.onJoinWithoutWorkers(this::start);
        services.onRequest(Dispatch.CLOCK, (from, body) -> CompletableFuture.completedFuture(answer(from, body)));
        services.onStep(this::checkOwnClock);
        services.onClose(this::close);
    }
}
