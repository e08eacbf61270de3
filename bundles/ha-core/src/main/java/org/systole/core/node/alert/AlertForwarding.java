package org.systole.core.node.alert;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.systole.api.model.NodeId;
import org.systole.api.notify.Notifier.Delivery;
import org.systole.api.notify.Notifier.Request;
import org.systole.cib.Element;
import org.systole.core.alert.AlertWorker;
import org.systole.core.alert.RemoteNotifiers;
import org.systole.core.command.TestMessages;
import org.systole.core.node.alert.AlertMessage.Reader;
import org.systole.core.node.alert.AlertMessage.Writer;
import org.systole.core.node.rpc.Dispatch;
import org.systole.support.DaemonThreads;

/**
 * Sends a delivery to a node that has the notifier, and a test to the coordinator; and answers both for other nodes.
 * The sender keeps the queue, the retries and the delivery markers, so only single attempts are forwarded.
 */
public final class AlertForwarding implements RemoteNotifiers, TestMessages {
    /** The first byte of these messages, beside those in {@link Dispatch}. */
    public static final byte KIND = 'D';

    private static final String HAS_NOTIFIER = "has";
    private static final String DELIVER = "deliver";
    private static final String RUN_AGENT = "agent";
    private static final String TEST = "test";

    /** How long a node may take to answer, beyond the time of the work itself. */
    private static final Duration MARGIN = Duration.ofSeconds(3);

    /** What this class needs of the cluster. */
    interface Peers {
        NodeId self();

        Optional<NodeId> coordinator();

        /** The other reachable nodes that understand these messages, by name. */
        List<NodeId> others();

        /** On a witness, the reachable nodes that run alert agents in its place, by name. Otherwise none. */
        List<NodeId> agentHosts();

        Element configuration();

        CompletableFuture<byte[]> ask(NodeId node, byte[] message, Duration timeout);
    }

    private final AlertWorker worker;
    private final Peers peers;

    /** The destinations for which a notifier is running on behalf of another node. */
    private final Set<String> busy = ConcurrentHashMap.newKeySet();

    AlertForwarding(AlertWorker worker, Peers peers) {
        this.worker = worker;
        this.peers = peers;
    }

    @Override
    public Optional<Attempt> deliver(String destination, String type, Request request) throws InterruptedException {
        byte[] question = new Writer().text(HAS_NOTIFIER, type).bytes();
        Map<NodeId, CompletableFuture<byte[]>> answers = new TreeMap<>();
        peers.others().forEach(node -> answers.put(node, peers.ask(node, question, MARGIN)));
        Optional<Attempt> unanswered = Optional.empty();
        for (Map.Entry<NodeId, CompletableFuture<byte[]>> answer : answers.entrySet()) {
            try {
                if (new Reader(answer.getValue().get()).flag()) {
                    byte[] message = new Writer()
                            .text(DELIVER, destination, type)
                            .request(request)
                            .bytes();
                    return Optional.of(deliverOn(answer.getKey(), message, request));
                }
            } catch (ExecutionException e) {
                unanswered = Optional.of(Attempt.local(new Delivery.TryAgain("cannot find out whether "
                        + answer.getKey() + " has the notifier '" + type + "': " + Dispatch.messageOf(e.getCause()))));
            }
        }
        return unanswered;
    }

    @Override
    public Optional<Attempt> runAgent(String destination, Request request, long number) throws InterruptedException {
        List<NodeId> hosts = peers.agentHosts();
        if (hosts.isEmpty()) {
            return Optional.empty();
        }
        byte[] message = new Writer()
                .text(RUN_AGENT, destination, number)
                .request(request)
                .bytes();
        return Optional.of(deliverOn(hosts.get(0), message, request));
    }

    private Attempt deliverOn(NodeId node, byte[] message, Request request) throws InterruptedException {
        try {
            byte[] answer =
                    peers.ask(node, message, request.timeout().plus(MARGIN)).get();
            return new Attempt(new Reader(answer).delivery(), node.value());
        } catch (ExecutionException e) {
            return new Attempt(new Delivery.TryAgain(Dispatch.messageOf(e.getCause())), node.value());
        }
    }

    /** Without a coordinator, this node sends, as it does for the real events of that situation. */
    @Override
    public List<Told> send(String recipient, boolean really) {
        NodeId coordinator = peers.coordinator().orElse(peers.self());
        if (!really || coordinator.equals(peers.self())) {
            return test(recipient, really);
        }
        if (!peers.others().contains(coordinator)) {
            return test(recipient, true).stream()
                    .map(told -> changed(
                            told,
                            told.delivered(),
                            told.outcome() + "; real alerts are sent by " + coordinator + ", so run the test there"))
                    .toList();
        }
        try {
            byte[] message = new Writer().text(TEST, recipient).bytes();
            return new Reader(peers.ask(coordinator, message, AlertWorker.TEST_LIMIT.plus(MARGIN))
                            .join())
                    .results();
        } catch (CompletionException e) {
            String outcome = "unknown: the coordinator " + coordinator + " did not report a result ("
                    + Dispatch.messageOf(e) + "); repeat the test";
            return test(recipient, false).stream()
                    .map(told -> changed(told, false, outcome))
                    .toList();
        }
    }

    private static Told changed(Told told, boolean delivered, String outcome) {
        return new Told(told.alert(), told.recipient(), delivered, outcome);
    }

    private List<Told> test(String recipient, boolean really) {
        return worker.test(
                peers.configuration(), recipient, really, peers.self().value());
    }

    /** Answers another node; never waits. */
    public CompletableFuture<byte[]> answer(byte[] message) {
        Reader reader = new Reader(message);
        String verb = reader.text();
        return switch (verb) {
            case HAS_NOTIFIER ->
                CompletableFuture.completedFuture(new Writer()
                        .text(worker.notifiers().types().contains(reader.text()))
                        .bytes());
            case DELIVER -> deliverHere(reader.text(), reader.text(), reader.request());
            case RUN_AGENT -> runAgentHere(reader.text(), Long.parseLong(reader.text()), reader.request());
            case TEST ->
                onNewThread(
                        () -> new Writer().results(test(reader.text(), true)).bytes());
            default -> CompletableFuture.failedFuture(new IllegalArgumentException("unknown alert request " + verb));
        };
    }

    private CompletableFuture<byte[]> deliverHere(String destination, String type, Request request) {
        return exclusively(
                destination,
                () -> worker.notifiers()
                        .deliver(destination, type, request)
                        .orElseGet(() -> new Delivery.TryAgain("the notifier '" + type + "' was just removed")));
    }

    private CompletableFuture<byte[]> runAgentHere(String destination, long number, Request request) {
        return exclusively(
                destination, () -> worker.attemptFor(peers.configuration(), destination, request.event(), number));
    }

    /** One call at a time for each destination, even if the sender has stopped waiting. */
    private CompletableFuture<byte[]> exclusively(String destination, Supplier<Delivery> call) {
        CompletableFuture<Delivery> result = busy.add(destination)
                ? onNewThread(call).whenComplete((delivery, failure) -> busy.remove(destination))
                : CompletableFuture.completedFuture(
                        new Delivery.TryAgain("the notifier is still busy with an earlier message"));
        return result.thenApply(delivery -> new Writer().delivery(delivery).bytes());
    }

    private static <T> CompletableFuture<T> onNewThread(Supplier<T> work) {
        return CompletableFuture.supplyAsync(
                work,
                task -> DaemonThreads.create(task, "systole-alert-forwarded").start());
    }
}
