package org.systole.core.node;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.model.ProblemCode;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.service.NodeTimer;
import org.systole.support.DaemonThreads;
import org.systole.support.DiskSpace;
import org.systole.support.PeriodicExecutor;

/**
 * Finds out whether this node can write to {@code var} durably. An idle cluster writes nothing to its Raft log, and
 * would otherwise learn of a failed disk only during a failover. Thread-safe.
 *
 * <p>A failure does not end the node: its Raft log is intact, and its services may not need that disk.
 */
public final class DiskWriteCheck implements NodeServices.Service {
    /** A write that takes longer counts as hanging. Snapshots of a file system freeze it for less. */
    static final Duration LIMIT = Duration.ofSeconds(20);

    private static final Duration INTERVAL = Duration.ofSeconds(15);
    private static final int SECTOR_BYTES = 512;
    private static final Logger log = LoggerFactory.getLogger(DiskWriteCheck.class);

    private final NodeId self;
    private final Path var;
    private final NodeTimer timer;
    private final Write write;
    private final ScheduledExecutorService thread =
            new PeriodicExecutor(DaemonThreads.factory("systole-disk-write"), new ThreadPoolExecutor.DiscardPolicy());
    private volatile Optional<String> failure = Optional.empty();
    private volatile OptionalLong succeededAt = OptionalLong.empty();
    private CompletableFuture<Optional<String>> latest = CompletableFuture.completedFuture(Optional.empty());
    private long startedAt;

    /** One durable write below a directory. */
    interface Write {
        void to(Path directory) throws IOException;
    }

    DiskWriteCheck(NodeId self, Path base, NodeTimer timer, Write write) {
        this.self = self;
        this.var = base.resolve("var");
        this.timer = timer;
        this.write = write;
    }

    @Override
    public void register(NodeServices services) {
        services.onStart(() -> {
            var _ = thread.scheduleWithFixedDelay(this::checkSoon, 0, INTERVAL.toSeconds(), TimeUnit.SECONDS);
        });
        services.reportProblems(ProblemCode.DISK_FAILED, this::problems);
        services.onClose(thread::shutdown);
    }

    /** The time since the last successful write; empty if there has been none. */
    public Optional<Duration> lastWriteAge() {
        OptionalLong at = succeededAt;
        return at.isPresent() ? Optional.of(Duration.ofNanos(timer.nanoTime() - at.getAsLong())) : Optional.empty();
    }

    /** Writes now, unless a write is in progress. Does not block. */
    synchronized void checkSoon() {
        if (latest.isDone()) {
            startedAt = timer.nanoTime();
            latest = CompletableFuture.supplyAsync(this::check, thread);
        }
    }

    /** Completes within {@link #LIMIT}, with the reason if no write has succeeded after this call. */
    synchronized CompletableFuture<Optional<String>> prove() {
        checkSoon();
        return timer.completeAfter(latest.copy(), LIMIT, Optional.of(hanging()));
    }

    synchronized List<String> problems() {
        boolean hangs = !latest.isDone() && timer.nanoTime() - startedAt >= LIMIT.toNanos();
        return hangs ? List.of(hanging()) : failure.stream().toList();
    }

    private String hanging() {
        return cannotWrite("a write has not finished within " + LIMIT.toSeconds() + " s");
    }

    private String cannotWrite(String reason) {
        return self + " cannot write to " + var + ": " + reason;
    }

    private Optional<String> check() {
        try {
            write.to(var);
            succeededAt = OptionalLong.of(timer.nanoTime());
            failure.ifPresent(_ -> log.info("This node can write to {} again.", var));
            failure = Optional.empty();
        } catch (IOException e) {
            boolean first = failure.isEmpty();
            failure = Optional.of(cannotWrite(e.toString().replaceFirst("^java[.a-z]*\\w*(System|IO)Exception: ", "")));
            if (first) {
                log.error("SY-1250 {}. Repair the disk.", failure.orElseThrow());
            }
        }
        return failure;
    }

    /** Covers the Raft log too, if that has a file system of its own. */
    static void writeDurably(Path var) throws IOException {
        writeSector(var);
        Path raft = var.resolve("raft");
        try {
            if (!Files.getAttribute(raft, "unix:dev").equals(Files.getAttribute(var, "unix:dev"))) {
                writeSector(raft);
            }
        } catch (NoSuchFileException e) {
            log.debug("This node has no Raft log to check: {}", e.toString());
        }
    }

    /** A full disk is no failure where the node can overwrite its reserved space. */
    private static void writeSector(Path directory) throws IOException {
        Path file = directory.resolve(".write-probe");
        try {
            Files.deleteIfExists(file);
            try (FileChannel channel = FileChannel.open(file, CREATE_NEW, WRITE)) {
                channel.write(ByteBuffer.allocate(SECTOR_BYTES));
                channel.force(true);
            }
            Files.delete(file);
        } catch (IOException e) {
            if (!DiskSpace.reportsNoSpace(e.getMessage())
                    || DiskSpaceCheck.COPY_ON_WRITE.contains(
                            Files.getFileStore(directory).type())) {
                throw e;
            }
            Files.deleteIfExists(file);
            try (FileChannel channel = FileChannel.open(directory)) {
                channel.force(true);
            }
        }
    }
}
