package org.systole.management.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.systole.core.console.ClusterView;
import org.systole.core.console.Console;

class ClusterWatchTest {
    private static final long FIRST = (FakeConsole.JOURNAL.last() + 1) * EventLog.STEP;

    private final FakeConsole console = new FakeConsole();

    private static ClusterView lost() {
        return FakeConsole.view(
                List.of(FakeConsole.node("node1", "online"), FakeConsole.node("node2", "OFFLINE")), List.of());
    }

    @Test
    void listenersHearWhatChangedAndItIsKept() {
        List<Event> heard = Collections.synchronizedList(new ArrayList<>());
        try (ClusterWatch watch = new ClusterWatch(console)) {
            watch.listen((view, news) -> heard.addAll(news));
            watch.start(Duration.ofMillis(10));
            console.showNode2("OFFLINE");

            await().until(() -> heard.size() == 1);
            assertThat(heard.get(0).type()).isEqualTo("org.systole.node.lost");
            assertThat(heard.get(0).id()).isEqualTo(FIRST);
            assertThat(watch.events().since(0)).isEqualTo(heard);
            assertThat(watch.events().since(FIRST)).isEmpty();
        }
    }

    @Test
    void aBadLookKeepsTheLastViewAndTheNextOneCounts() {
        AtomicBoolean broken = new AtomicBoolean();
        Console shaky = new Console() {
            @Override
            public ClusterView view() {
                if (broken.get()) {
                    throw new IllegalStateException("not now");
                }
                return console.view();
            }

            @Override
            public Reply run(Call call) {
                return console.run(call);
            }
        };
        try (ClusterWatch watch = new ClusterWatch(shaky)) {
            ClusterView first = watch.view();
            broken.set(true);
            watch.look();
            assertThat(watch.view()).isSameAs(first);

            broken.set(false);
            console.showNode2("OFFLINE");
            watch.look();
            assertThat(watch.events().last()).isEqualTo(FIRST);
        }
    }

    @Test
    void aViewThatIsNotRefreshedReportsItsAgeAsAProblem() {
        AtomicLong nanos = new AtomicLong();
        try (ClusterWatch watch = new ClusterWatch(console, nanos::get)) {
            nanos.set(Duration.ofSeconds(9).toNanos());
            assertThat(watch.view().problems()).isEmpty();

            nanos.set(Duration.ofSeconds(11).toNanos());
            assertThat(watch.view().problems()).singleElement().asString().contains("for 11 s");
            assertThat(watch.view().nodes()).isEqualTo(console.view().nodes());

            watch.look();
            assertThat(watch.view().problems()).isEmpty();
            assertThat(watch.events().since(0)).isEmpty();
        }
    }

    @Test
    void aViewThatCannotBeReadChangesTheHealthOnce() {
        AtomicLong nanos = new AtomicLong();
        AtomicBoolean broken = new AtomicBoolean();
        Console failing = new Console() {
            @Override
            public ClusterView view() {
                if (broken.get()) {
                    throw new IllegalStateException("broken");
                }
                return console.view();
            }

            @Override
            public Reply run(Call call) {
                return console.run(call);
            }
        };
        try (ClusterWatch watch = new ClusterWatch(failing, nanos::get)) {
            broken.set(true);
            nanos.set(Duration.ofSeconds(11).toNanos());
            watch.look();
            watch.look();
            broken.set(false);
            watch.look();

            assertThat(watch.events().since(0))
                    .filteredOn(event -> event.type().endsWith("health.changed"))
                    .map(event -> event.message().replaceFirst("[:.].*", ""))
                    .containsExactly("The health changed from OK to WARN", "The health changed from WARN to OK");
        }
    }

    @Test
    void updatesContinueAfterAListenerCouldNotStartAThread() {
        AtomicBoolean failed = new AtomicBoolean();
        try (ClusterWatch watch = new ClusterWatch(console)) {
            watch.listen((view, news) -> {
                if (!failed.getAndSet(true)) {
                    throw new OutOfMemoryError("unable to create native thread");
                }
            });
            watch.start(Duration.ofMillis(10));
            // Awaitility would rethrow the error, which the executor reports as uncaught.
            await().dontCatchUncaughtExceptions().untilTrue(failed);

            console.showNode2("OFFLINE");

            await().dontCatchUncaughtExceptions()
                    .until(() -> watch.view().nodes().equals(lost().nodes()));
        }
    }

    @Test
    void aNodeThatDidNotStartShowsAnEmptyClusterAndWhy() {
        Console none = new Console() {
            @Override
            public ClusterView view() {
                throw new IllegalStateException("the node did not start");
            }

            @Override
            public Reply run(Call call) {
                return console.run(call);
            }
        };
        try (ClusterWatch watch = new ClusterWatch(none)) {
            assertThat(watch.view().problems()).containsExactly("the node did not start");
            assertThat(watch.view().nodes()).isEmpty();
        }
    }
}
