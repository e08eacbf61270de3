package org.systole.core.node;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.systole.api.model.NodeId;
import org.systole.core.membership.Membership;
import org.systole.core.model.Incarnation;
import org.systole.core.model.View;
import org.systole.core.transport.Messenger;

/** Nodes of one view whose questions arrive at once; remembers who asked whom. */
public final class AskingNodes implements Membership {
    private final List<NodeId> names;
    private final Map<NodeId, BiFunction<NodeId, byte[], CompletableFuture<byte[]>>> answerers =
            new ConcurrentHashMap<>();
    private final Set<List<NodeId>> pairs = ConcurrentHashMap.newKeySet();

    public AskingNodes(int count) {
        names = IntStream.range(0, count)
                .mapToObj(n -> new NodeId("n" + (10 + n)))
                .toList();
    }

    /** In the order of the view. */
    public List<NodeId> names() {
        return names;
    }

    /** Who has asked whom. */
    public Set<List<NodeId>> pairs() {
        return Set.copyOf(pairs);
    }

    /** @param answerer gets a question without its kind */
    public void answer(NodeId node, BiFunction<NodeId, byte[], CompletableFuture<byte[]>> answerer) {
        answerers.put(node, answerer);
    }

    public Messenger messenger(NodeId self) {
        return new Messenger() {
            @Override
            public CompletableFuture<byte[]> ask(NodeId node, byte[] question, Duration timeout) {
                pairs.add(List.of(self, node));
                return answerers.containsKey(node)
                        ? answerers.get(node).apply(self, Arrays.copyOfRange(question, 1, question.length))
                        : CompletableFuture.failedFuture(new IOException(node + " does not answer"));
            }

            @Override
            public void answerWith(BiFunction<NodeId, byte[], CompletableFuture<byte[]>> answerer) {
                answer(self, answerer);
            }
        };
    }

    @Override
    public View view() {
        TreeMap<NodeId, Incarnation> members = new TreeMap<>();
        names.forEach(node -> members.put(node, new Incarnation("life", "boot", 1)));
        return new View(1, members);
    }

    @Override
    public void listen(Consumer<View> listener) {
        listener.accept(view());
    }
}
