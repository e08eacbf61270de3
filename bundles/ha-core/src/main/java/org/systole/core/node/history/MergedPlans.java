package org.systole.core.node.history;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.systole.api.model.NodeId;
import org.systole.core.command.PlanRecords;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.snapshot.NodeSnapshot;

/** The plans of all nodes that are here: each keeps those it has made itself. */
public final class MergedPlans implements PlanRecords {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final String INDEX = "index";

    private final PlanFiles own;
    private final Dispatch dispatch;
    private final Supplier<NodeSnapshot> now;

    public MergedPlans(PlanFiles own, Dispatch dispatch, Supplier<NodeSnapshot> now) {
        this.own = own;
        this.dispatch = dispatch;
        this.now = now;
    }

    /** What another node asks for: a file by its name. */
    public static CompletableFuture<byte[]> answer(PlanFiles own, byte[] name) {
        return own.file(new String(name, StandardCharsets.UTF_8))
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> CompletableFuture.failedFuture(new IOException("there is no such plan here")));
    }

    @Override
    public List<Made> all() {
        Map<NodeId, CompletableFuture<byte[]>> asked = new TreeMap<>();
        now.get().fullMembers().keySet().forEach(node -> asked.put(node, ask(node, INDEX)));
        List<Made> all = new ArrayList<>();
        asked.forEach((node, index) -> content(index)
                .ifPresent(text -> all.addAll(PlanFiles.read(node, new String(text, StandardCharsets.UTF_8)))));
        all.sort(Comparator.comparingLong(Made::at));
        return all;
    }

    @Override
    public Optional<byte[]> file(NodeId node, String name) {
        return content(ask(node, name));
    }

    private CompletableFuture<byte[]> ask(NodeId node, String name) {
        byte[] question = name.getBytes(StandardCharsets.UTF_8);
        return node.equals(own.self()) ? answer(own, question) : dispatch.ask(node, Dispatch.PLANS, question, PATIENCE);
    }

    /** A node that is away, or of a version that keeps no plans, has none. */
    private static Optional<byte[]> content(CompletableFuture<byte[]> answer) {
        try {
            return Optional.of(answer.join());
        } catch (CompletionException e) {
            return Optional.empty();
        }
    }
}
