package org.systole.core.node.history;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.command.AuditTrail;
import org.systole.core.heartbeat.Lookouts;
import org.systole.core.membership.Membership;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeServices;
import org.systole.support.DaemonThreads;
import org.systole.support.PeriodicExecutor;

/**
 * Brings the changes that were asked for at one node to all. A node asks another by saying up to where it knows those
 * of each, and gets what it lacks; whoever is asked and sees that the other one knows more asks back. So a change is
 * made known by asking, and a node that was away finds out by the same question. Nothing of the cluster waits for it.
 * In a large view only the first three ask and are asked when they meet, and whoever has changes of its own to tell.
 */
public final class AuditRounds implements NodeServices.Service, AuditTrail, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AuditRounds.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Changes come in flocks, and travel together. */
    private static final long TOGETHER_MILLIS = 200;

    /** For what a lost message has left out. */
    private static final long AGAIN_SECONDS = 60;

    private static final int MOST = 256 << 10;

    private final AuditFiles files;
    private final Dispatch dispatch;
    private final ScheduledExecutorService thread = new PeriodicExecutor(DaemonThreads.factory("systole-audit"));

    // All of the thread alone.
    private final Set<NodeId> waiting = new LinkedHashSet<>();
    private Set<NodeId> present = Set.of();
    private NodeId last;
    private boolean asking;
    private boolean telling;
    private boolean told;
    private boolean hasOwn;

    public AuditRounds(AuditFiles files, Dispatch dispatch) {
        this.files = files;
        this.dispatch = dispatch;
        this.last = files.self();
    }

    public void start(Membership membership) {
        membership.listen(
                view -> soon(() -> present(new TreeSet<>(view.members().keySet()))));
        thread.scheduleWithFixedDelay(this::askOne, AGAIN_SECONDS, AGAIN_SECONDS, TimeUnit.SECONDS);
    }

    private void soon(Runnable work) {
        try {
            thread.execute(work);
        } catch (RejectedExecutionException e) {
            log.debug("Ignored a task because the node is stopping.");
        }
    }

    private void present(TreeSet<NodeId> now) {
        List<NodeId> first = Lookouts.of(now);
        now.remove(files.self());
        now.stream()
                .filter(node -> !present.contains(node))
                .filter(node -> first.isEmpty() || first.contains(node) || first.contains(files.self()) || hasOwn)
                .forEach(waiting::add);
        waiting.removeIf(node -> present.contains(node) && !now.contains(node));
        present = now;
        askNext();
    }

    /** One after the other, in turn. */
    private void askOne() {
        try {
            if (files.catchUp()) {
                tellAll();
            }
        } catch (IOException e) {
            trouble(e);
        }
        TreeSet<NodeId> all = new TreeSet<>(present);
        if (!all.isEmpty()) {
            NodeId next = all.higher(last);
            last = next == null ? all.first() : next;
            waiting.add(last);
            askNext();
        }
    }

    private void askNext() {

        if (asking || waiting.isEmpty()) {
            return;
        }
        NodeId node = waiting.iterator().next();
        waiting.remove(node);
        try {
            byte[] question = encode(files.positions());
            asking = true;
            dispatch.ask(node, Dispatch.AUDIT, question, TIMEOUT)
                    .whenComplete((answer, failure) -> soon(() -> answered(node, answer, failure)));
        } catch (IOException e) {
            trouble(e);
        }
    }

    private void answered(NodeId node, byte[] answer, Throwable failure) {
        asking = false;
        if (failure != null) {
            log.debug("{} did not send its audit log: {}", node, failure.toString());
        } else if (answer.length > 0) {
            try {
                if (files.take(new String(answer, StandardCharsets.UTF_8)) && answer.length >= MOST) {
                    waiting.add(node); // there may be more than fits into one message
                }
            } catch (IOException e) {
                trouble(e);
            }
        }
        askNext();
    }

    /** Answers a node that says up to where it knows the changes. */
    public CompletableFuture<byte[]> answer(NodeId from, byte[] question) {
        return CompletableFuture.supplyAsync(
                () -> {
                    SortedMap<NodeId, Long> known = decode(question);
                    try {
                        SortedMap<NodeId, Long> own = files.positions();
                        if (known.entrySet().stream().anyMatch(k -> k.getValue() > own.getOrDefault(k.getKey(), 0L))) {
                            waiting.add(from);
                            askNext();
                        }
                        return files.after(known, MOST).getBytes(StandardCharsets.UTF_8);
                    } catch (IOException e) {
                        trouble(e);
                        return new byte[0];
                    }
                },
                thread);
    }

    private static byte[] encode(SortedMap<NodeId, Long> positions) {
        StringBuilder text = new StringBuilder();
        positions.forEach(
                (node, number) -> text.append(number).append(' ').append(node).append('\n'));
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static SortedMap<NodeId, Long> decode(byte[] question) {
        SortedMap<NodeId, Long> positions = new TreeMap<>();
        new String(question, StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.split(" ", 2))
                .filter(parts -> parts.length == 2 && parts[0].matches("\\d{1,18}") && !parts[1].isBlank())
                .forEach(parts -> positions.put(new NodeId(parts[1]), Long.parseLong(parts[0])));
        return positions;
    }

    private void trouble(IOException e) {
        if (!told) {
            log.warn("SY-1709 Cannot write the audit log ({}). Cluster operation is not affected.", e.toString());
        }
        told = true;
    }

    @Override
    public void keep(Change change) {
        soon(() -> {
            try {
                files.add(change);
                told = false;
            } catch (IOException e) {
                trouble(e);
            }
            hasOwn = true;
            if (!telling) {
                telling = true;
                thread.schedule(this::tellAll, TOGETHER_MILLIS, TimeUnit.MILLISECONDS);
            }
        });
    }

    private void tellAll() {
        telling = false;
        waiting.addAll(present);
        askNext();
    }

    @Override
    public List<Kept> all() {
        try {
            return files.all();
        } catch (IOException e) {
            log.warn("SY-1710 Cannot read the audit log: {}", e.toString());
            return List.of();
        }
    }

    /** What was asked for last is still written down. */
    @Override
    public void close() {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                thread.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void register(NodeServices services) {
        services.onJoinWithoutWorkers(this::start);
        services.onRequest(Dispatch.AUDIT, this::answer);
        services.onClose(this::close);
    }
}
