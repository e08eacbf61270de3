package org.systole.core.node.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.model.NodeId;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.Notifier;
import org.systole.api.notify.Notifier.Delivery;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.alert.AlertWorker;
import org.systole.core.command.TestMessages.Told;
import org.systole.core.registry.Offers;

/** Three nodes, of which n1 coordinates. */
class AlertForwardingTest {
    private final Map<NodeId, Node> nodes = new TreeMap<>();
    private final Node n1 = new Node("n1");
    private final Node n2 = new Node("n2");
    private final Node n3 = new Node("n3");
    private final List<String> sent = new CopyOnWriteArrayList<>();
    private Optional<NodeId> coordinator = Optional.of(n1.self());
    private Element configuration;

    private final class Node implements AlertForwarding.Peers {
        final NodeId id;
        final Offers<Notifier> notifiers = new Offers<>("notifier", Notifier.TYPE);
        final AlertWorker worker = new AlertWorker(notifiers);
        final AlertForwarding forwarding = new AlertForwarding(worker, this);
        volatile boolean silent;
        volatile boolean older;
        volatile boolean witness;

        Node(String name) {
            id = new NodeId(name);
            nodes.put(id, this);
            worker.forwardTo(forwarding);
        }

        void deploy(Supplier<Delivery> result) {
            Notifier bell = new Notifier() {
                @Override
                public List<Parameter> parameters() {
                    return List.of(Parameter.optional("tone", "ding", "the sound"));
                }

                @Override
                public Delivery deliver(Request request) {
                    sent.add(id + " " + request.parameter("tone") + " "
                            + request.event().id().replaceFirst("\\..*", ""));
                    return result.get();
                }
            };
            notifiers.add(bell, Map.of(Notifier.TYPE, "bell"));
        }

        Told test() {
            return forwarding.send("", true).get(0);
        }

        @Override
        public NodeId self() {
            return id;
        }

        @Override
        public Optional<NodeId> coordinator() {
            return coordinator;
        }

        @Override
        public List<NodeId> others() {
            return nodes.values().stream()
                    .filter(node -> !node.id.equals(id) && !node.older)
                    .map(Node::self)
                    .toList();
        }

        @Override
        public List<NodeId> agentHosts() {
            return witness ? others() : List.of();
        }

        @Override
        public Element configuration() {
            return configuration;
        }

        @Override
        public CompletableFuture<byte[]> ask(NodeId node, byte[] message, Duration timeout) {
            return nodes.get(node).silent
                    ? CompletableFuture.failedFuture(new IOException("it left the view"))
                    : nodes.get(node).forwarding.answer(message).orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    @BeforeEach
    void configure() throws Xml.Malformed {
        configure("timeout", "30s");
    }

    private void configure(String meta, String value) throws Xml.Malformed {
        configuration = Xml.parse(
                "test",
                "<configuration><alerts><alert id='a' path='bell'><meta_attributes id='m'><nvpair id='p' name='" + meta
                        + "' value='" + value + "'/></meta_attributes><recipient id='r' value='ana'/></alert>"
                        + "</alerts></configuration>");
    }

    @AfterEach
    void close() {
        nodes.values().forEach(node -> node.worker.close());
    }

    private void happen(String id) {
        n1.worker.announce(
                new ClusterEvent(id, Instant.EPOCH, ClusterEvent.Kind.NODE_LOST, "n4", "", "t", "", Map.of()),
                configuration);
    }

    @Test
    void theFirstNodeThatHasTheNotifierDeliversInOrder() {
        n2.deploy(Delivery.Delivered::new);
        n3.deploy(Delivery.Delivered::new);

        List.of("1", "2", "3").forEach(this::happen);

        await().untilAsserted(() -> assertThat(sent).containsExactly("n2 ding 1", "n2 ding 2", "n2 ding 3"));
    }

    @Test
    void aWitnessHasAnotherNodeRunAnAlertAgent() throws Xml.Malformed {
        configuration = Xml.parse(
                "test",
                "<configuration><alerts><alert id='a' path='/usr/bin/true'><recipient id='r' value='ana'/></alert></alerts></configuration>");
        assertThat(n1.test().outcome()).doesNotContain("n2");

        n1.witness = true;

        assertThat(n1.test())
                .matches(Told::delivered)
                .extracting(Told::outcome)
                .asString()
                .contains("n2");
    }

    @Test
    void anotherNodeRetriesWhenTheFirstIsLost() {
        n2.deploy(() -> {
            n2.silent = true;
            return new Delivery.TryAgain("the node is stopping");
        });
        n3.deploy(Delivery.Delivered::new);

        happen("1");

        await().untilAsserted(() -> assertThat(sent).containsExactly("n2 ding 1", "n3 ding 1"));
    }

    @Test
    void aTestUsesTheCoordinatorsNotifierAndNotTheLocalOne() {
        n1.deploy(() -> new Delivery.Refused("no route"));
        n3.deploy(Delivery.Delivered::new);

        assertThat(n3.test()).isEqualTo(new Told("a", "ana", false, "refused on n1: no route"));
        assertThat(sent).containsExactly("n1 ding test");
    }

    @Test
    void aTestNamesTheNodeThatDelivered() {
        n3.deploy(Delivery.Delivered::new);

        assertThat(n2.test()).isEqualTo(new Told("a", "ana", true, "delivered by n3"));
    }

    @Test
    void aMessageFailsOnlyWhenEveryNodeLacksTheNotifier() {
        assertThat(n2.test().outcome())
                .startsWith(
                        "not delivered by n1 (a real alert would be retried): no notifier 'bell' is deployed on any");

        n3.silent = true;

        assertThat(n2.test().outcome()).contains("would be retried", "whether n3 has the notifier 'bell'");
    }

    @Test
    void aSilentCoordinatorIsNoSuccess() {
        n2.deploy(Delivery.Delivered::new);
        n1.silent = true;

        assertThat(n2.test().delivered()).isFalse();
        assertThat(n2.test().outcome()).startsWith("unknown: the coordinator n1");
        assertThat(sent).isEmpty();
    }

    @Test
    void withoutAUsableCoordinatorTheNodeSendsItself() {
        n2.deploy(Delivery.Delivered::new);
        n1.older = true;
        assertThat(n2.test().outcome()).isEqualTo("delivered by n2; real alerts are sent by n1, so run the test there");

        coordinator = Optional.empty();
        assertThat(n2.test().outcome()).isEqualTo("delivered by n2");
    }

    @Test
    void aNotifierThatHangsTimesOutOnItsNode() throws Xml.Malformed {
        configure("timeout", "1s");
        CompletableFuture<Delivery> result = new CompletableFuture<>();
        n2.deploy(result::join);

        assertThat(n1.test().outcome()).startsWith("not delivered by n2").contains("no response within");

        result.complete(new Delivery.Delivered());
        await().until(() -> n1.test().delivered());
    }

    @Test
    void aNotifierThatReturnsNothingIsABugOfItsOwn() {
        n2.deploy(() -> null);

        assertThat(n1.test().outcome()).startsWith("refused on n2: the notifier 'bell' failed");
    }

    @Test
    void aDisabledAlertGetsNoTestMessage() throws Xml.Malformed {
        configure("enabled", "false");
        n1.deploy(Delivery.Delivered::new);

        assertThat(n2.test()).isEqualTo(new Told("a", "ana", true, "not sent: the meta attribute enabled is false"));
        assertThat(n2.forwarding.send("ana", true).get(0).delivered()).isFalse();
        assertThat(sent).isEmpty();
    }

    @Test
    void aTestRespectsThePauseThatRealEventsWaitFor() {
        n1.deploy(() -> new Delivery.TryAgain("too many requests", Duration.ofMinutes(10)));
        happen("1");
        await().until(() -> !sent.isEmpty());

        assertThat(n2.test().outcome()).contains("not delivered", "asked for a pause");
        assertThat(sent).hasSize(1);
    }
}
