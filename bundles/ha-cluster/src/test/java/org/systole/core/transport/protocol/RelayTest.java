package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jgroups.Message;
import org.jgroups.View;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.transport.LossFilter;
import org.systole.core.transport.TestChannels;
import org.systole.core.transport.TestChannels.End;

/** Real TCP channels on loopback, each of which drops what comes over a cut link. */
@Timeout(180)
class RelayTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    private Path base;

    private final SortedMap<Integer, End> ends = new TreeMap<>();
    private final Set<String> cuts = ConcurrentHashMap.newKeySet();
    private final Set<String> foreign = ConcurrentHashMap.newKeySet();
    private final Set<Integer> withoutUnicast = ConcurrentHashMap.newKeySet();
    private final AtomicInteger dropped = new AtomicInteger();
    private TestChannels channels;

    private boolean isCut(int node, Message message) {
        return cuts.contains(MemberAddress.nameOf(message.getSrc()) + ">n" + node)
                || (message.getDest() != null && withoutUnicast.contains(node));
    }

    private boolean isForeign(int node, Message message) {
        boolean is = foreign.contains(MemberAddress.nameOf(message.getSrc()) + ">n" + node);
        dropped.addAndGet(is ? 1 : 0);
        return is;
    }

    @AfterEach
    void close() {
        cuts.clear();
        withoutUnicast.clear();
        ends.values().parallelStream().forEach(end -> end.channel().close());
    }

    private void connect(int node) throws IOException {
        LossFilter filter = new LossFilter(message -> isCut(node, message));
        ends.put(
                node,
                channels.connect(
                        node,
                        TestChannels.keys(1, "secret"),
                        channel -> channel.screen(filter, message -> isForeign(node, message))));
    }

    private void start(int size, int... nodes) throws IOException {
        channels = new TestChannels(base, false, size);
        for (int node : nodes) {
            connect(node);
        }
        awaitView(nodes.length);
    }

    private void awaitView(int size) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(ends.values())
                        .allSatisfy(end -> assertThat(end.members()).isEqualTo(size)));
    }

    private List<View> views() {
        return ends.values().stream().map(end -> end.channel().view()).toList();
    }

    private void cut(int one, int other) {
        cuts.addAll(List.of("n" + one + ">n" + other, "n" + other + ">n" + one));
    }

    private void awaitReport(int node, String text) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(ends.get(node).channel().brokenLinks())
                        .anySatisfy(link -> assertThat(link.message()).contains(text)));
    }

    /** Every node sends every other one a message that needs several fragments; each arrives exactly once. */
    private void allExchangeMessages() throws IOException {
        String round = UUID.randomUUID().toString();
        String padding = "x".repeat(100_000);
        for (End to : ends.values()) {
            List<String> expected = new ArrayList<>();
            for (End from : ends.values()) {
                String text = round + from.channel().address();
                from.send(to, text + padding);
                expected.add(text);
            }
            await().atMost(LIMIT)
                    .pollInterval(Duration.ofMillis(10))
                    .untilAsserted(() -> assertThat(to.heard().stream()
                                    .filter(text -> text.startsWith(round))
                                    .map(text -> text.substring(0, text.length() - padding.length())))
                            .containsExactlyInAnyOrderElementsOf(expected));
        }
    }

    @Test
    void aLinkThatCarriesOneWayIsRelayedAndReportedAtBothEnds() throws IOException {
        start(3, 1, 2, 3);
        List<View> before = views();

        cuts.add("n3>n1");

        allExchangeMessages();
        awaitReport(1, "the link between n1 and n3 is broken; their messages are relayed through n2.");
        awaitReport(3, "the link between n3 and n1 is broken");
        assertThat(ends.get(2).channel().brokenLinks()).isEmpty();
        assertThat(views()).isEqualTo(before);
    }

    @Test
    void aNodeJoinsWithoutALinkToTheFirstMember() throws IOException {
        start(3, 1, 2);
        cut(1, 3);

        connect(3);

        awaitView(3);
        allExchangeMessages();
    }

    @Test
    void aReturningNodeThatDoesNotReachTheCoordinatorDisplacesNoMember() throws IOException {
        start(3, 1, 2, 3);
        cut(1, 3);
        cut(2, 3);
        await().atMost(LIMIT)
                .until(() -> views().stream().map(View::size).toList().equals(List.of(2, 2, 1)));
        List<View> before = views();
        foreign.addAll(List.of("n1>n3", "n3>n1"));

        cuts.removeAll(List.of("n2>n3", "n3>n2"));

        await().during(Duration.ofSeconds(5)).atMost(Duration.ofSeconds(20)).until(() -> views().equals(before));
        foreign.clear();
        awaitView(3);
    }

    @Test
    void aRingOfFiveSurvivesTheLossOfARelay() throws IOException {
        start(5, 1, 2, 3, 4, 5);
        List<View> before = views();
        for (int node = 1; node <= 5; node++) {
            cut(node, (node + 1) % 5 + 1);
        }
        allExchangeMessages();
        assertThat(views()).isEqualTo(before);

        ends.get(2).channel().mute();
        awaitReport(1, "between n1 and n3 is broken; their messages are relayed through n5 and n4.");
        ends.remove(2).channel().close();

        awaitView(4);
        allExchangeMessages();
    }

    @Test
    void aNodeOfAnotherClusterIsNotHeardThroughARelay() throws IOException {
        start(3, 1, 2);
        cut(1, 3);
        foreign.add("n3>n1");

        connect(3);

        await().atMost(LIMIT).until(() -> dropped.get() > 10);
        assertThat(ends.get(1).channel().brokenLinks()).isEmpty();
        assertThat(ends.get(1).members()).isEqualTo(2);
    }

    /** It hears the keepalives of its neighbours, but nothing that they relay. */
    @Test
    void aCoordinatorThatReceivesNoUnicastLeavesInsteadOfRemovingAMember() throws IOException {
        start(3, 1, 2, 3);
        List<View> seen = new CopyOnWriteArrayList<>();
        ends.get(2).channel().onView(seen::add);

        withoutUnicast.add(1);
        cut(1, 3);

        await().atMost(LIMIT).until(() -> seen.stream().anyMatch(view -> view.size() == 2));
        assertThat(seen)
                .allMatch(view -> view.containsMember(ends.get(3).channel().address()));
    }
}
