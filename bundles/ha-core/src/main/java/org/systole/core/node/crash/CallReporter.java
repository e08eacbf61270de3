package org.systole.core.node.crash;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.registry.CallTarget;
import org.systole.support.DaemonThreads;

/** Sends this node's {@link CallReport} to the voters that lack it, and writes it to the journal. Thread-safe. */
final class CallReporter implements AutoCloseable {
    private static final Sent NOTHING = new Sent(CallReport.EMPTY, CompletableFuture.completedFuture(new byte[0]));

    private final Supplier<CallReport> report;
    private final Supplier<Recipients> recipients;
    private final BiFunction<NodeId, byte[], CompletableFuture<byte[]>> send;
    private final CallJournal journal;
    private final Coalescing sending = new Coalescing("systole-call-reports", this::send);

    /** On its own thread, so that a disk that hangs does not hold up the messages. */
    private final Coalescing writing = new Coalescing("systole-call-journal", this::write);

    private volatile CallReport latest = CallReport.EMPTY;
    private volatile CallReport written = CallReport.EMPTY;
    private volatile boolean confirmedEmpty = true;

    // Used only by the sending thread.
    private final Map<Incarnation, Sent> sent = new HashMap<>();
    private long sequence;

    /** The incarnation of this node, and the other voters. */
    record Recipients(Incarnation self, Map<NodeId, Incarnation> others) {}

    private record Sent(CallReport report, CompletableFuture<byte[]> response) {
        boolean isConfirmedEmpty() {
            return report.equals(CallReport.EMPTY) && response.isDone() && !response.isCompletedExceptionally();
        }
    }

    CallReporter(
            Supplier<CallReport> report,
            Supplier<Recipients> recipients,
            BiFunction<NodeId, byte[], CompletableFuture<byte[]>> send,
            CallJournal journal) {
        this.report = report;
        this.recipients = recipients;
        this.send = send;
        this.journal = journal;
    }

    /** Starts to publish the current report. The result completes when every attempt has ended, and never fails. */
    CompletableFuture<Void> publish() {
        return CompletableFuture.allOf(sending.request(), writing.request()).exceptionally(failure -> null);
    }

    /** Publishes the current report. A node that does not respond delays the caller only until the limit. */
    void publishWithin(Duration limit) {
        publish()
                .completeOnTimeout(null, limit.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Whether the journal and all recipients have the empty report. */
    boolean isIdle() {
        return confirmedEmpty && written.equals(CallReport.EMPTY);
    }

    /** Whether the latest report lists such a call. */
    boolean hasReported(CallTarget call) {
        return Stream.concat(written.calls().stream(), latest.calls().stream())
                .anyMatch(listed -> listed.subject().equals(call.subject())
                        && listed.operation().equals(call.operation()));
    }

    private CompletableFuture<Void> write() {
        written = report.get();
        journal.write(written);
        return CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Void> send() {
        CallReport current = report.get();
        latest = current;
        sent.values().removeIf(Sent::isConfirmedEmpty);
        confirmedEmpty = sent.isEmpty() && current.equals(CallReport.EMPTY);
        if (confirmedEmpty) {
            return CompletableFuture.completedFuture(null);
        }
        Recipients to = recipients.get();
        sent.keySet().retainAll(to.others().values());
        List<CompletableFuture<byte[]>> responses = new ArrayList<>();
        to.others().forEach((node, incarnation) -> {
            Sent last = sent.getOrDefault(incarnation, NOTHING);
            if (!last.report().equals(current) || last.response().isCompletedExceptionally()) {
                String message = to.self() + "\n" + ++sequence + "\n" + current.format();
                last = new Sent(current, send.apply(node, message.getBytes(StandardCharsets.UTF_8)));
                sent.put(incarnation, last);
            }
            responses.add(last.response());
        });
        return CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public void close() {
        sending.thread.shutdown();
        writing.thread.shutdown();
    }

    /** Runs a task once for all requests that arrived before it started. */
    private static final class Coalescing {
        private final ExecutorService thread;
        private final Supplier<CompletableFuture<Void>> task;
        private CompletableFuture<Void> next = CompletableFuture.completedFuture(null);
        private boolean queued;

        Coalescing(String name, Supplier<CompletableFuture<Void>> task) {
            this.task = task;
            this.thread = new ThreadPoolExecutor(
                    1,
                    1,
                    0,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(),
                    DaemonThreads.factory(name),
                    new ThreadPoolExecutor.DiscardPolicy());
        }

        synchronized CompletableFuture<Void> request() {
            if (!queued) {
                next = CompletableFuture.completedFuture(null).thenComposeAsync(ignored -> run(), thread);
                queued = true;
            }
            return next;
        }

        private CompletableFuture<Void> run() {
            synchronized (this) {
                queued = false;
            }
            return task.get();
        }
    }
}
