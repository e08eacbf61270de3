package org.systole.management.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.systole.api.cluster.ClusterListener;
import org.systole.management.event.FakeConsole;

class ClusterListenersTest {
    private static final String LOST = "[org.systole.node.lost node2]";
    private static final String ONLINE = "[org.systole.node.online node2]";

    private final FakeConsole console = new FakeConsole();
    private final ClusterListeners listeners = new ClusterListeners(console);
    private final List<ClusterListener> added = new ArrayList<>();

    /** Returns the changes of each call. The first call has happened. */
    private List<String> listen(ClusterListener then) {
        List<String> calls = new CopyOnWriteArrayList<>();
        ClusterListener listener = (status, changes) -> {
            calls.add(changes.stream()
                    .map(c -> c.type() + " " + c.subject())
                    .toList()
                    .toString());
            then.changed(status, changes);
        };
        added.add(listener);
        listeners.addListener(listener);
        await().until(() -> !calls.isEmpty());
        return calls;
    }

    private void node2(String state, List<String> witness) {
        int before = witness.size();
        console.showNode2(state);
        await().until(() -> witness.size() > before);
    }

    @AfterEach
    void removeAll() {
        added.forEach(listeners::removeListener);
    }

    @Test
    void aSlowOrThrowingListenerCostsOnlyItself() {
        CountDownLatch release = new CountDownLatch(1);
        List<String> slow = listen((status, changes) -> release.await());
        List<String> throwing = listen((status, changes) -> {
            throw new NoClassDefFoundError("a/Library");
        });
        List<String> good = listen((status, changes) -> {});

        List.of("OFFLINE", "online", "OFFLINE").forEach(state -> node2(state, good));

        assertThat(good).containsExactly("[]", LOST, ONLINE, LOST);
        await().untilAsserted(() ->
                assertThat(throwing).startsWith("[]").last().asString().endsWith("lost node2]"));
        assertThat(slow).containsExactly("[]");
        release.countDown();
        await().untilAsserted(() -> assertThat(slow)
                .as("one call for all")
                .containsExactly("[]", (LOST + ONLINE + LOST).replace("][", ", ")));
    }

    @Test
    void theEventsThatAStartingNodeFindsInItsLogAreNoChanges() {
        console.show(FakeConsole.view(List.of(), List.of(), List.of(), false, "0.1.0"));
        List<String> calls = listen((status, changes) -> {});

        node2("OFFLINE", calls);
        node2("online", calls);

        assertThat(calls.get(1)).contains("quorum.regained").doesNotContain("node.lost");
        assertThat(calls.get(2)).isEqualTo(ONLINE);
    }

    @Test
    void removalInterruptsTheListenerAndEndsItsThread() {
        List<Thread> threads = new CopyOnWriteArrayList<>();
        listen((status, changes) -> {
            threads.add(Thread.currentThread());
            new CountDownLatch(1).await();
        });
        await().until(() -> !threads.isEmpty());

        removeAll();

        await().until(() -> !threads.get(0).isAlive());
        assertThat(listen((status, changes) -> {})).as("a later listener").containsExactly("[]");
    }
}
