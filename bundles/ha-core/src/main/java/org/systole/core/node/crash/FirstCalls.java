package org.systole.core.node.crash;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.systole.api.agent.AgentTemplate;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.registry.CallTarget;
import org.systole.core.state.NodeRecord;

/**
 * Lets one voter go first with a call that all nodes make at once. If the call ends that node, the others have learned
 * of it before they start theirs. Thread-safe.
 */
final class FirstCalls {
    /** The time for the first node to report that it has begun. */
    private static final Duration HEAD_START = Duration.ofMillis(400);

    /** A call that is only slow must not make the others time out. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

    private static final long POLL_MILLIS = 20;

    private final PeerCalls peers;

    /** The operations, with their agent, that have returned in this process. */
    private final Set<String> survived = ConcurrentHashMap.newKeySet();

    FirstCalls(PeerCalls peers) {
        this.peers = peers;
    }

    /** Returns when this node may make the call. */
    void awaitTurn(CallTarget call, NodeSnapshot now) throws InterruptedException {
        Optional<NodeId> first = isUntried(call, now) ? first(call, now) : Optional.empty();
        if (first.isPresent() && !first.get().equals(now.self())) {
            waitWhile(HEAD_START, () -> !peers.isInProgress(first.get(), call));
            waitWhile(LONGEST_WAIT, () -> peers.isInProgress(first.get(), call));
        }
    }

    void ended(CallTarget call) {
        if (call.kind().equals(SuspensionRules.AGENT)) {
            survived.add(key(call));
        }
    }

    private static String key(CallTarget call) {
        return call.type() + " " + call.operation();
    }

    /** New parameters can be the cause too. A resource that is no clone starts on one node anyway. */
    private boolean isUntried(CallTarget call, NodeSnapshot now) {
        if (!call.kind().equals(SuspensionRules.AGENT)
                || call.subject().isEmpty()
                || now.state().isWorker(now.self())) {
            return false;
        }
        ResourceId resource = new ResourceId(call.subject());
        return switch (call.operation()) {
            case "validate-all" -> true;
            case "probe" ->
                !survived.contains(key(call)) || now.state().newResources().contains(resource);
            case "start" ->
                !survived.contains(key(call))
                        && now.state()
                                .view()
                                .primitive(resource)
                                .filter(primitive -> primitive.cloned())
                                .isPresent();
            default -> false;
        };
    }

    /** The coordinator comes last, so that it can record the crash. */
    private static Optional<NodeId> first(CallTarget call, NodeSnapshot now) {
        return now.fullMembers().keySet().stream()
                .map(now.state()::node)
                .filter(node -> node.online()
                        && AgentTemplate.covers(node.agents(), call.type())
                        && now.state().scopeOf(new ResourceId(call.subject())).test(node.node()))
                .map(NodeRecord::node)
                .filter(node -> !now.state().coordinator().equals(Optional.of(node)))
                .sorted()
                .findFirst();
    }

    private static void waitWhile(Duration limit, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (condition.getAsBoolean() && System.nanoTime() - deadline < 0) {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }
}
