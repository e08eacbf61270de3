package org.systole.core.node.report;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.systole.api.model.NodeId;
import org.systole.core.command.NodeReports;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeServices;
import org.systole.core.report.NodeFolder;
import org.systole.core.report.PartCodec;
import org.systole.core.report.PreparedParts;
import org.systole.core.report.PreparedParts.Ready;

/** Fetches from each node what it has for a report, and answers when others do. */
public final class ReportRounds implements NodeServices.Service, NodeReports {
    /** How long one node may keep the others waiting. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final Duration PIECE_PATIENCE = Duration.ofSeconds(10);

    private final NodeId self;
    private final Dispatch dispatch;
    private final NodeFolder own;
    private final Duration patience;
    private final PreparedParts parts;

    public ReportRounds(NodeId self, Dispatch dispatch, NodeFolder own) {
        this(self, dispatch, own, PATIENCE);
    }

    ReportRounds(NodeId self, Dispatch dispatch, NodeFolder own, Duration patience) {
        this.patience = patience;
        this.self = self;
        this.dispatch = dispatch;
        this.own = own;
        this.parts = new PreparedParts(wanted -> PartCodec.encode(own.files(wanted)));
    }

    public CompletableFuture<byte[]> answer(byte[] question) {
        return parts.answer(question);
    }

    @Override
    public SortedMap<NodeId, Part> ask(Set<NodeId> nodes, Wanted wanted) {
        SortedMap<NodeId, CompletableFuture<Part>> asked = new TreeMap<>();
        nodes.forEach(node -> asked.put(
                node,
                (node.equals(self) ? parts.make(wanted) : fetch(node, wanted))
                        .thenApply(ReportRounds::part)
                        .exceptionally(e -> new Part(List.of(), Dispatch.messageOf(e)))
                        .completeOnTimeout(
                                new Part(
                                        List.of(),
                                        "it did not send a complete response within " + patience.toSeconds() + " s"),
                                patience.toMillis(),
                                TimeUnit.MILLISECONDS)));
        SortedMap<NodeId, Part> all = new TreeMap<>();
        asked.forEach((node, part) -> all.put(node, part.join()));
        return all;
    }

    private static Part part(byte[] bytes) {
        try {
            return new Part(PartCodec.decode(bytes), "");
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    private CompletableFuture<byte[]> fetch(NodeId node, Wanted wanted) {
        return dispatch.ask(node, Dispatch.REPORTS, PreparedParts.prepare(wanted), patience)
                .thenCompose(answer -> {
                    try {
                        Ready ready = PreparedParts.ready(answer);
                        // Names and times come on top of what is packed.
                        if (ready.length() < 1 || ready.length() > 2L * wanted.largest() + PreparedParts.PIECE) {
                            throw new IOException("it announced an invalid size of " + ready.length() + " bytes");
                        }
                        return rest(node, ready, ByteBuffer.allocate(ready.length()));
                    } catch (IOException e) {
                        return CompletableFuture.failedFuture(e);
                    }
                });
    }

    private CompletableFuture<byte[]> rest(NodeId node, Ready ready, ByteBuffer all) {
        if (!all.hasRemaining()) {
            return CompletableFuture.completedFuture(all.array());
        }
        byte[] question = PreparedParts.fetch(ready, all.position());
        return dispatch.ask(node, Dispatch.REPORTS, question, PIECE_PATIENCE).thenCompose(piece -> {
            if (piece.length == 0 || piece.length > all.remaining()) {
                return CompletableFuture.failedFuture(
                        new IOException("it sent an invalid chunk of " + piece.length + " bytes"));
            }
            return rest(node, ready, all.put(piece));
        });
    }

    @Override
    public String masked(String text) {
        return own.masked(text);
    }

    @Override
    public void register(NodeServices services) {
        services.onRequest(Dispatch.REPORTS, (from, body) -> answer(body));
    }
}
