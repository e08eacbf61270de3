package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.controller.NodeController;
import org.systole.core.controller.event.ControllerSettings;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.membership.StallWatchdog;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.machine.Applier;
import org.systole.launcher.log.LineLogging;

class NodeLoopTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final Incarnation LIFE = new Incarnation("uuid-n1", "boot", 1);
    private static final Duration LONG = Duration.ofSeconds(60);

    private static NodeLoop loop(Consumer<Effect> edge, Consumer<NodeController> published, Duration pauseLimit) {
        NodeController controller = new NodeController(
                ControllerSettings.of(N1, List.of(N1), Duration.ofSeconds(30)), new PolicyBrain(), LIFE);
        StallWatchdog watchdog = new StallWatchdog(LONG, System::nanoTime, what -> {}, who -> {});
        return new NodeLoop(
                controller, edge, published, () -> 1000, () -> 100, new NodeLoop.Timing(pauseLimit, true), watchdog);
    }

    /** Otherwise a fencing begins by looking for itself in a snapshot that does not know of it yet, and gives up. */
    @Test
    void whatWasDecidedCanBeReadBeforeItIsCarriedOut() {
        List<String> order = new CopyOnWriteArrayList<>();
        try (NodeLoop loop = loop(
                effect -> order.add("carried out"),
                c -> order.add("published " + c.leadership().term()),
                LONG)) {
            loop.start();
            loop.tell(new Event.LeadershipChanged(new Leadership(7, Optional.of(N1), true)));
            await().atMost(LONG).until(() -> order.contains("carried out"));
        }

        assertThat(List.copyOf(order).subList(0, order.indexOf("carried out"))).contains("published 7");
    }

    @Test
    void theStackTraceShowsWhereAStepIsBlocked() {
        Semaphore gate = new Semaphore(0);
        try (NodeLoop loop = loop(effect -> {}, controller -> gate.acquireUninterruptibly(), LONG)) {
            loop.start();
            await().atMost(LONG).until(gate::hasQueuedThreads);

            assertThat(loop.stackTrace()).hasStackTraceContaining("Semaphore.acquireUninterruptibly");
        } finally {
            gate.release(1000);
        }
    }

    @Test
    void aFailedStepIsReportedOnlyWhileTheLoopIsOpen(@TempDir Path directory) throws Exception {
        AtomicInteger steps = new AtomicInteger();
        AtomicReference<NodeLoop> loop = new AtomicReference<>();
        AtomicReference<Thread> thread = new AtomicReference<>();
        loop.set(loop(
                effect -> {},
                controller -> {
                    if (steps.incrementAndGet() == 1) {
                        throw new IllegalStateException("failed while open");
                    }
                    thread.set(Thread.currentThread());
                    loop.get().close();
                    throw new RejectedExecutionException("failed while closing");
                },
                LONG));
        Path log = directory.resolve("systole.log");
        LineLogging.sink().alsoTo(log, Long.MAX_VALUE, 1);
        try (NodeLoop failing = loop.get()) {
            failing.start();
            await().atMost(LONG).until(thread::get, Objects::nonNull).join(LONG.toMillis());
        }

        assertThat(LineLogging.sink().flush(LONG)).isTrue();
        assertThat(Files.readString(log))
                .containsPattern("SY-1302.*\\R.*failed while open")
                .doesNotContainPattern("SY-1302.*\\R.*failed while closing");
    }

    /** Tells a loop that its node is a member, alone in its cluster. */
    private static void join(NodeLoop loop) {
        ClusterState state = ClusterState.empty();
        long index = 0;
        for (Entry entry : List.of(
                new Entry.Barrier(1, N1, 100),
                new Entry.Seed("a cluster", Element.of("cib"), List.of(N1), 100),
                new Entry.Joined(1, N1, LIFE, 100))) {
            state = Applier.apply(state, new Position(1, ++index), entry).state();
        }
        loop.tell(new Event.ViewChanged(new View(1, new TreeMap<>(Map.of(N1, LIFE)))));
        loop.tell(new Event.LeadershipChanged(new Leadership(1, Optional.of(N1), true)));
        loop.tellState(new Event.StateAdvanced(new Position(1, index), state));
    }

    /** While a thousand operations end one after the other, the watchdog must be fed. */
    @Test
    void timePassesHoweverManyEventsCome() {
        AtomicInteger fed = new AtomicInteger();
        AtomicReference<NodeLoop> loop = new AtomicReference<>();
        loop.set(loop(
                effect -> fed.addAndGet(effect instanceof Effect.FeedWatchdog ? 1 : 0),
                c -> loop.get().tell(new Event.LogUsable(true)), // so there is always one more
                LONG));
        try (NodeLoop busy = loop.get()) {
            join(busy);
            busy.tell(new Event.LogUsable(true));
            busy.start();
            await().atMost(LONG).until(() -> fed.get() > 5);
        }
    }

    /** Others may have counted on the end of this node while it thought about it. */
    @Test
    void whatWasDecidedLongAgoDoesNotFeedTheWatchdog() {
        AtomicInteger fed = new AtomicInteger();
        AtomicInteger steps = new AtomicInteger();
        try (NodeLoop slow = loop(
                effect -> fed.addAndGet(effect instanceof Effect.FeedWatchdog ? 1 : 0),
                c -> steps.incrementAndGet(),
                Duration.ZERO)) {
            join(slow);
            slow.start();
            await().atMost(LONG).until(() -> steps.get() > 20);
        }
        assertThat(fed).hasValue(0);
    }

    /** A controller that ended silently would leave a member that does nothing. */
    @Test
    void anInterruptDoesNotEndTheLoop() {
        AtomicInteger steps = new AtomicInteger();
        try (NodeLoop loop = loop(
                effect -> {},
                c -> {
                    if (steps.incrementAndGet() == 3) {
                        Thread.currentThread().interrupt();
                    }
                },
                LONG)) {
            loop.start();
            await().atMost(Duration.ofSeconds(20)).until(() -> steps.get() > 6);
        }
    }
}
