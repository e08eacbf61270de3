package org.systole.core.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.Notifier;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.command.TestMessages.Told;
import org.systole.core.model.Position;
import org.systole.core.registry.Offers;

class AlertWorkerTest {
    private final List<Notifier.Request> sent = new CopyOnWriteArrayList<>();
    private final List<Long> times = new CopyOnWriteArrayList<>();
    private final Offers<Notifier> notifiers = new Offers<>("notifier", Notifier.TYPE);
    private final AtomicBoolean down = new AtomicBoolean(true);
    private final AlertWorker worker = new AlertWorker(notifiers);

    /** Refuses whom it does not know. */
    private final Notifier bell = new Notifier() {
        @Override
        public List<Parameter> parameters() {
            return List.of();
        }

        @Override
        public Delivery deliver(Request request) throws InterruptedException {
            sent.add(request);
            times.add(System.nanoTime());
            boolean real = !request.event().id().startsWith("test.");
            if (real && request.recipient().equals("hanging")) {
                new CountDownLatch(1).await();
            }
            if (real && request.recipient().equals("buggy")) {
                throw new AssertionError("a bug");
            }
            if (real && request.recipient().equals("proxied")) {
                throw new UncheckedIOException(new SSLHandshakeException("Remote host terminated the handshake"));
            }
            if (request.recipient().equals("busy") && sent.size() == 1) {
                return new Delivery.TryAgain("too many requests", Duration.ofMillis(1500));
            }
            if (request.recipient().equals("down") && down.get()) {
                return new Delivery.TryAgain("connection refused");
            }
            if (request.recipient().equals("overloaded") && sent.size() <= 5) {
                return new Delivery.TryAgain("too many requests", Duration.ofSeconds(1));
            }
            return request.recipient().equals("nobody")
                    ? new Delivery.Refused("no such person")
                    : new Delivery.Delivered();
        }
    };

    @AfterEach
    void close() {
        worker.close();
    }

    private static Element alerts() throws Xml.Malformed {
        return Xml.parse(
                "test",
                "<configuration><alerts><alert id='a' path='bell'><recipient id='r1' value='ana'/><recipient id='r2'"
                        + " value='nobody'/></alert><alert id='b' path='horn'/></alerts></configuration>");
    }

    @Test
    void aTestMessageSaysWhatBecameOfIt() throws Xml.Malformed {
        notifiers.add(bell, Map.of(Notifier.TYPE, "bell"));

        List<Told> told = worker.test(alerts(), "", true);

        assertThat(told).extracting(Told::delivered).containsExactly(true, false, false);
        assertThat(told.get(0)).isEqualTo(new Told("a", "ana", true, "delivered"));
        assertThat(told.get(1).outcome()).isEqualTo("refused: no such person");
        assertThat(told.get(2).outcome()).contains("no notifier 'horn' is deployed");
        assertThat(sent).hasSize(2).allMatch(r -> r.event().title().contains("test message"));
    }

    @Test
    void anAlertWhoseSecretIsMissingIsNotSent() throws Xml.Malformed {
        notifiers.add(bell, Map.of(Notifier.TYPE, "bell"));
        String content = "<instance_attributes id='i'><nvpair id='p' name='password' value='lrm://'/>"
                + "</instance_attributes><recipient id='r' value='ana'/>";

        assertThat(worker.test(alert("bell", content), "", true).get(0).outcome())
                .contains("secret password is not stored");
        assertThat(sent).isEmpty();
    }

    @Test
    void nobodyIsToldWhatHeDidNotChoose() throws Xml.Malformed {
        notifiers.add(bell, Map.of(Notifier.TYPE, "bell"));
        String choice = "<meta_attributes id='m'><nvpair id='n' name='nodes' value='%s'/></meta_attributes>";
        Element alerts = Xml.parse(
                "test",
                "<configuration><alerts><alert id='a' path='bell'><recipient id='r1' value='ana'>"
                        + choice.formatted("node1") + "</recipient><recipient id='r2' value='ben'>"
                        + choice.formatted("node2") + "</recipient></alert></alerts></configuration>");

        worker.announce(
                new ClusterEvent("1", Instant.EPOCH, ClusterEvent.Kind.NODE_LOST, "node2", "", "t", "", Map.of()),
                alerts);

        await().atMost(Duration.ofSeconds(30)).until(() -> !sent.isEmpty());
        assertThat(sent).extracting(Notifier.Request::recipient).containsExactly("ben");
    }

    private static ClusterEvent event(int number, ClusterEvent.Kind kind, String node) {
        return new ClusterEvent(
                "7." + number, Instant.ofEpochSecond(number), kind, node, "", kind.key() + " " + number, "", Map.of());
    }

    private static Element collecting(String time) throws Xml.Malformed {
        return Xml.parse(
                "test",
                "<configuration><alerts><alert id='a' path='bell'><meta_attributes id='m'><nvpair id='n' name='digest'"
                        + " value='" + time + "'/></meta_attributes><recipient id='r1' value='ana'/><recipient id='r2'"
                        + " value='ben'><meta_attributes id='o'><nvpair id='p' name='digest' value='0'/>"
                        + "</meta_attributes></recipient></alert></alerts></configuration>");
    }

    private List<String> titles(String recipient) {
        return sent.stream()
                .filter(r -> r.recipient().equals(recipient))
                .map(r -> r.event().title())
                .toList();
    }

    @Test
    void whatHappensSoonAfterEachOtherComesAsOneMessageUnlessItIsUrgent() throws Xml.Malformed {
        notifiers.add(bell, Map.of(Notifier.TYPE, "bell"));
        Element alerts = collecting("1h");
        worker.announce(event(1, ClusterEvent.Kind.NODE_JOINED, "node1"), alerts);
        worker.announce(event(2, ClusterEvent.Kind.RESOURCE_FAILED, "node1"), alerts);
        worker.announce(event(3, ClusterEvent.Kind.NODE_JOINED, "node2"), alerts);
        await().atMost(Duration.ofSeconds(30)).until(() -> titles("ben").size() == 3);
        assertThat(titles("ana")).isEmpty();

        worker.announce(event(4, ClusterEvent.Kind.NODE_LOST, "node2"), alerts);
        await().atMost(Duration.ofSeconds(30)).until(() -> titles("ana").size() == 2);
        assertThat(titles("ana")).containsExactly("resource.failed 2, and 2 more", "node.lost 4");
        assertThat(sent)
                .filteredOn(r -> r.event().id().equals("7.3.digest"))
                .singleElement()
                .satisfies(r -> assertThat(r.event().text())
                        .matches("1970-01-01T00:00:01Z  node.joined 1.*\n1970-01-01T00:00:02Z  Resource .* has failed.*"
                                + "\n1970-01-01T00:00:03Z  node.joined 3.*"));
    }

    private static Element alert(String path, String content) throws Xml.Malformed {
        return Xml.parse(
                "test",
                "<configuration><alerts><alert id='a' path='" + path + "'>" + content
                        + "</alert></alerts></configuration>");
    }

    @Test
    void eventsWaitInOrderForAsLongAsTheReceiverAsks() throws Xml.Malformed {
        notifiers.add(bell, Map.of(Notifier.TYPE, "bell"));
        Element alerts = alert("bell", "<recipient id='r' value='busy'/>");
        worker.announce(event(1, ClusterEvent.Kind.NODE_LOST, "node1"), alerts);
        worker.announce(event(2, ClusterEvent.Kind.NODE_LOST, "node2"), alerts);

        await().atMost(Duration.ofSeconds(30)).until(() -> sent.size() == 3);
        assertThat(titles("busy")).containsExactly("node.lost 1", "node.lost 1", "node.lost 2");
        assertThat(Duration.ofNanos(times.get(1) - times.get(0))).isGreaterThanOrEqualTo(Duration.ofMillis(1500));
    }

    @Test
    @Tag("slow")
    void attemptsAfterARequestedPauseDoNotCountAgainstTheLimit() throws Xml.Malformed {
        notifiers.add(bell, Map.of(Notifier.TYPE, "bell"));

        worker.announce(
                event(1, ClusterEvent.Kind.NODE_LOST, "node1"),
                alert("bell", "<recipient id='r' value='overloaded'/>"));

        await().atMost(Duration.ofSeconds(60)).until(() -> sent.size() == 6);
    }

    @Test
    void aPathThatEndsInTheTypeOfANotifierIsDeliveredByItWithTheAlertsTimeout() throws Xml.Malformed {
        notifiers.add(bell, Map.of(Notifier.TYPE, "bell"));
        String timeout = "<meta_attributes id='m'><nvpair id='t' name='timeout' value='7s'/></meta_attributes>";

        worker.announce(event(1, ClusterEvent.Kind.NODE_LOST, "node1"), alert("/usr/lib/bell", timeout));

        await().atMost(Duration.ofSeconds(30)).until(() -> !sent.isEmpty());
        assertThat(sent.get(0).timeout()).hasSeconds(7);
    }

    @ParameterizedTest
    @CsvSource({
        "hanging, 1 real event is waiting: the notifier 'bell': no response",
        "proxied, 1 real event is waiting: the notifier 'bell' failed with java.io.UncheckedIOException",
        "buggy, a real event was lost: the notifier 'bell' failed with java.lang.AssertionError"
    })
    void aTestReportsWhatBecomesOfRealEvents(String recipient, String outcome) throws Xml.Malformed {
        notifiers.add(bell, Map.of(Notifier.TYPE, "bell"));
        Element alerts = alert("bell", timeout("1s") + "<recipient id='r' value='" + recipient + "'/>");
        worker.announce(event(1, ClusterEvent.Kind.NODE_LOST, "node1"), alerts);
        await().atMost(Duration.ofSeconds(30)).until(() -> !sent.isEmpty());

        Told told = worker.test(alerts, "", true).get(0);

        assertThat(told.outcome()).contains(outcome);
        assertThat(told.delivered()).isFalse();
    }

    private static String timeout(String time) {
        return "<meta_attributes id='m'><nvpair id='t' name='timeout' value='" + time + "'/></meta_attributes>";
    }

    @Test
    void anOverdueEventIsAProblemBeforeItsAttemptEnds() throws Xml.Malformed {
        notifiers.add(bell, Map.of(Notifier.TYPE, "bell"));
        worker.announce(
                event(1, ClusterEvent.Kind.NODE_LOST, "node1"),
                alert("bell", timeout("1h") + "<recipient id='r' value='hanging'/>"));

        assertThat(worker.problems()).isEmpty();
        assertThat(worker.problems(System.nanoTime() + AlertWorker.OVERDUE.toNanos()))
                .singleElement()
                .satisfies(problem -> assertThat(problem.cause()).startsWith("alert a is overdue"));
    }

    private static ClusterEvent attribute(String name) {
        return new ClusterEvent(
                name,
                Instant.EPOCH,
                ClusterEvent.Kind.ATTRIBUTE_CHANGED,
                "",
                "",
                name,
                "",
                Map.of("attribute_name", name));
    }

    @Test
    void changesOfAttributesComeOnlyWhereTheyAreSelected() throws Xml.Malformed {
        notifiers.add(bell, Map.of(Notifier.TYPE, "bell"));
        Element selecting = alert(
                "bell", "<select><select_attributes><attribute id='s' name='load'/></select_attributes></select>");

        worker.announce(attribute("unselected"), alert("bell", ""));
        worker.announce(attribute("other"), selecting);
        worker.announce(attribute("load"), selecting);

        await().atMost(Duration.ofSeconds(30)).until(() -> !sent.isEmpty());
        assertThat(titles("")).containsExactly("load");
    }

    @Test
    void aDigestComesWhenItsTimeIsUp() throws Xml.Malformed {
        notifiers.add(bell, Map.of(Notifier.TYPE, "bell"));
        Element alerts = collecting("300ms");
        worker.announce(event(1, ClusterEvent.Kind.NODE_JOINED, "node1"), alerts);
        await().atMost(Duration.ofSeconds(30)).until(() -> titles("ana").equals(List.of("node.joined 1")));
    }

    @Test
    void oneRecipientOrAlertCanBeChosen() throws Xml.Malformed {
        notifiers.add(bell, Map.of(Notifier.TYPE, "bell"));

        assertThat(worker.test(alerts(), "ana", true)).hasSize(1);
        assertThat(worker.test(alerts(), "a", true)).hasSize(2);
        assertThat(worker.test(alerts(), "carl", true)).isEmpty();
        assertThat(sent).hasSize(3);
        assertThat(worker.test(alerts(), "", false)).extracting(Told::outcome).containsOnly("would be notified");
        assertThat(sent).hasSize(3);
    }

    private static void log(AlertWorker node, String cluster, int term, int index) throws Xml.Malformed {
        node.logged(
                cluster,
                new Position(term, index),
                List.of(event(index, ClusterEvent.Kind.NODE_JOINED, "node1")),
                List.of(),
                collecting("1h"));
    }

    @Test
    void theNextCoordinatorGoesOnWhereTheLastOneStoppedAndSendsItsDigest() throws Xml.Malformed {
        notifiers.add(bell, Map.of(Notifier.TYPE, "bell"));
        try (AlertWorker first = new AlertWorker(notifiers)) {
            first.join(() -> true, () -> worker.takeMarks(first.marks()));
            log(worker, "c", 1, 1);
            log(first, "c", 1, 1);
            await().atMost(Duration.ofSeconds(30)).until(() -> !worker.marks().isEmpty());
        }
        log(worker, "c", 1, 2);
        log(worker, "c", 2, 3);

        worker.join(() -> true, () -> {});
        worker.resume();

        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            assertThat(titles("ben")).containsExactly("node.joined 1", "node.joined 2", "node.joined 3");
            assertThat(titles("ana")).containsExactly("node.joined 1, and 1 more");
        });
    }

    @Test
    void marksCountOnlyForTheirOwnClusterAndNeverGoBack() throws Xml.Malformed {
        notifiers.add(bell, Map.of(Notifier.TYPE, "bell"));
        worker.takeMarks("9 900 0 earlier a r2\n\0\0 nonsense\n1 2 0 c a r2\n1 1 0 c a r2\n7 7 7 c a r2");
        worker.join(() -> true, () -> {});
        for (int index = 1; index <= 3; index++) {
            log(worker, "c", 1, index);
        }

        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(titles("ben")).containsExactly("node.joined 3"));
    }

    @Test
    void aFullDigestWaitsNoLonger() throws Xml.Malformed {
        notifiers.add(bell, Map.of(Notifier.TYPE, "bell"));
        worker.join(() -> true, () -> {});
        for (int index = 0; index <= Outbox.FULL_DIGEST; index++) {
            log(worker, "c", 1, index);
        }

        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(titles("ana")).containsExactly("node.joined 0, and 199 more"));
    }

    @Test
    void aMegabyteWithTerminalCodesComesAsShortText() throws Xml.Malformed {
        notifiers.add(bell, Map.of(Notifier.TYPE, "bell"));
        String said = "\033[31m<\"gr\u00f6\u00dfer\">\033[0m\007 " + "\ud83d\ude00".repeat(1 << 18);

        worker.announce(
                new ClusterEvent("1", Instant.EPOCH, ClusterEvent.Kind.RESOURCE_FAILED, "", "", said, said, Map.of()),
                collecting("0"));

        await().atMost(Duration.ofSeconds(30)).until(() -> !sent.isEmpty());
        ClusterEvent told = sent.get(0).event();
        assertThat(List.of(told.title(), told.text()))
                .allSatisfy(text -> assertThat(text)
                        .hasSizeLessThan(10_000)
                        .startsWith("<\"gr\u00f6\u00dfer\"> ")
                        .endsWith("\ud83d\ude00..."));
    }

    @Test
    @Tag("slow")
    void aRecipientThatWasDownGetsAllEventsInOrder() throws Xml.Malformed {
        notifiers.add(bell, Map.of(Notifier.TYPE, "bell"));
        Element alerts = Xml.parse(
                "test",
                "<configuration><alerts><alert id='a' path='bell'><recipient id='r' value='down'/></alert></alerts></configuration>");
        worker.announce(event(1, ClusterEvent.Kind.NODE_LOST, "node1"), alerts);
        worker.announce(event(2, ClusterEvent.Kind.NODE_JOINED, "node1"), alerts);

        await().atMost(Duration.ofSeconds(50)).until(() -> sent.size() >= 6);
        assertThat(titles("down")).containsOnly("node.lost 1");
        assertThat(worker.problems()).singleElement().asString().contains("connection refused");

        down.set(false);
        worker.test(alerts, "", true);
        await().untilAsserted(() -> assertThat(titles("down"))
                .filteredOn(title -> title.startsWith("node."))
                .endsWith("node.lost 1", "node.joined 2"));
        assertThat(worker.problems()).isEmpty();
    }
}
