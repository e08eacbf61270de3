package org.systole.core.node.report;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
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
        // The last third of the time is for the transfer.
        this.parts = new PreparedParts(own::collect, patience.multipliedBy(2).dividedBy(3));
    }

    public CompletableFuture<byte[]> answer(byte[] question) {
        return parts.answer(question);
    }

    @Override
    public SortedMap<NodeId, CompletableFuture<Part>> ask(Set<NodeId> nodes, Wanted wanted) {
        SortedMap<NodeId, CompletableFuture<Part>> asked = new TreeMap<>();
        nodes.forEach(node -> asked.put(node, new Transfer(node).start(wanted)));
        return asked;
    }

    /** Gets the part of one node. If that fails, it keeps the files that have arrived. */
    private final class Transfer {
        private final NodeId node;
        private final ByteArrayOutputStream arrived = new ByteArrayOutputStream();
        private final CompletableFuture<Optional<String>> failure = new CompletableFuture<>();

        Transfer(NodeId node) {
            this.node = node;
        }

        CompletableFuture<Part> start(Wanted wanted) {
            CompletableFuture<Void> all =
                    node.equals(self) ? parts.make(wanted).thenAccept(arrived::writeBytes) : fetch(wanted);
            var _ = all.handle((_, e) -> failure.complete(Optional.ofNullable(e).map(Dispatch::messageOf)));
            return failure.completeOnTimeout(
                            Optional.of("it did not send a complete response within " + patience.toSeconds() + " s"),
                            patience.toMillis(),
                            TimeUnit.MILLISECONDS)
                    .thenApply(reason -> {
                        Part part = PartCodec.decode(arrived.toByteArray());
                        return new Part(part.files(), reason.orElse(part.trouble()));
                    });
        }

        private CompletableFuture<Void> fetch(Wanted wanted) {
            return dispatch.ask(node, Dispatch.REPORTS, PreparedParts.prepare(wanted), patience)
                    .thenCompose(answer -> {
                        try {
                            Ready ready = PreparedParts.ready(answer);
                            // Names and times come on top of what is packed.
                            if (ready.length() < 1 || ready.length() > 2L * wanted.largest() + PreparedParts.PIECE) {
                                throw new IOException("it announced an invalid size of " + ready.length() + " bytes");
                            }
                            return rest(ready);
                        } catch (IOException e) {
                            return CompletableFuture.failedFuture(e);
                        }
                    });
        }

        private CompletableFuture<Void> rest(Ready ready) {
            int remaining = ready.length() - arrived.size();
            if (remaining == 0 || failure.isDone()) {
                return CompletableFuture.completedFuture(null);
            }
            byte[] question = PreparedParts.fetch(ready, arrived.size());
            return dispatch.ask(node, Dispatch.REPORTS, question, PIECE_PATIENCE)
                    .thenCompose(piece -> {
                        if (piece.length == 0 || piece.length > remaining) {
                            return CompletableFuture.failedFuture(
                                    new IOException("it sent an invalid chunk of " + piece.length + " bytes"));
                        }
                        arrived.writeBytes(piece);
                        return rest(ready);
                    });
        }
    }

    @Override
    public UnaryOperator<String> masking() {
        return own.masking();
    }

    @Override
    public void register(NodeServices services) {
        services.onRequest(Dispatch.REPORTS, (from, body) -> answer(body));
    }
}
