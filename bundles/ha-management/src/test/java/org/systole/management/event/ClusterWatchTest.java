package org.systole.management.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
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
            watch.start();
            console.showNode2("OFFLINE");

            await().until(() -> heard.size() == 1);
            assertThat(heard.get(0).type()).isEqualTo("org.systole.node.lost");
            assertThat(heard.get(0).id()).isEqualTo(FIRST);
            assertThat(watch.events().since(0)).isEqualTo(heard);
            assertThat(watch.events().since(FIRST)).isEmpty();
        }
    }

    @Test
    void aReaderGetsTheCurrentViewAndEventsWithoutASignal() {
        try (ClusterWatch watch = new ClusterWatch(console)) {
            console.showNode2("OFFLINE");
            assertThat(watch.events().last()).isEqualTo(FIRST);

            console.showNode2("standby");
            assertThat(watch.view().nodes()).isEqualTo(console.view().nodes());
        }
    }

    @Test
    void aReadThatHangsGivesTheLastViewWithAProblem() {
        CompletableFuture<Void> release = new CompletableFuture<>();
        try (ClusterWatch watch = new ClusterWatch(console, Duration.ofMillis(50))) {
            console.duringRead(release::join);
            assertThat(watch.view().problems()).singleElement().asString().contains("may be out of date");
            assertThat(watch.view().nodes()).hasSize(2);

            release.complete(null);
            await().until(() -> watch.view().problems().isEmpty());
        }
    }

    @Test
    void aViewThatCannotBeReadChangesTheHealthOnceAndIsTriedAgain() {
        List<Event> heard = Collections.synchronizedList(new ArrayList<>());
        try (ClusterWatch watch = new ClusterWatch(console)) {
            watch.listen((view, news) -> heard.addAll(news));
            console.duringRead(() -> {
                throw new IllegalStateException("broken");
            });
            assertThat(watch.view().problems()).hasSize(1);
            assertThat(watch.view().problems()).hasSize(1);
            console.duringRead(() -> {});

            await().untilAsserted(() -> assertThat(List.copyOf(heard))
                    .filteredOn(event -> event.type().endsWith("health.changed"))
                    .map(event -> event.message().replaceFirst("[:.].*", ""))
                    .containsExactly("The health changed from OK to WARN", "The health changed from WARN to OK"));
        }
    }

    @Test
    void updatesContinueAfterAListenerCouldNotStartAThread() {
        AtomicBoolean failed = new AtomicBoolean();
        AtomicReference<ClusterView> seen = new AtomicReference<>();
        try (ClusterWatch watch = new ClusterWatch(console)) {
            watch.listen((view, news) -> {
                seen.set(view);
                if (!failed.getAndSet(true)) {
                    throw new OutOfMemoryError("unable to create native thread");
                }
            });
            watch.start();
            // Awaitility would rethrow the error, which the executor reports as uncaught.
            await().dontCatchUncaughtExceptions().untilTrue(failed);

            console.showNode2("OFFLINE");

            await().dontCatchUncaughtExceptions().until(() -> seen.get().nodes().equals(lost().nodes()));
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
