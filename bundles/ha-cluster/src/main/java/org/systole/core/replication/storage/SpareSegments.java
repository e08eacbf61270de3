package org.systole.core.replication.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.systole.core.thread.EssentialThread;
import org.systole.support.DiskSpace;
import org.systole.support.NoSpaceException;

/**
 * The segment files that are not in use, {@code spare-N}. A segment that is no longer needed is renamed instead of
 * deleted, so that no other process can take its space. A second thread overwrites it with zeros before it is used
 * again, so that no old entry can be read as a new one. All methods are called on one thread.
 */
final class SpareSegments {
    /** The number of files, in use or spare, that the log keeps. */
    static final int FILES = 4;

    private static final int ZEROS = 256 * 1024;
    private static final long CLOSE_SECONDS = 10;

    private final Path directory;
    private final FileOperations files;
    private final int sectors;
    private final List<Spare> spares = new ArrayList<>();
    private final ExecutorService eraser =
            Executors.newSingleThreadExecutor(EssentialThread.factory("systole-log-space"));

    /** A file whose future tells when it holds only zeros on disk, or that it was deleted for lack of space. */
    record Spare(Path file, int sectors, CompletableFuture<Boolean> erased) {}

    SpareSegments(Path directory, FileOperations files, int sectors) {
        this.directory = directory;
        this.files = files;
        this.sectors = sectors;
    }

    static boolean isSpare(Path file) {
        return file.getFileName().toString().matches("spare(-[0-9]+)?");
    }

    /** Takes over the spares of an earlier process, whose renames must be on disk. Their content is unknown. */
    void adopt() throws IOException {
        for (Path file : files.list(directory)) {
            if (isSpare(file)) {
                spares.add(erase(file, length(file)));
            }
        }
    }

    /** Creates the files that are missing, and returns whether there was space for all of them. */
    boolean replenish(int inUse) throws IOException {
        forgetDeleted();
        while (inUse + spares.size() < FILES) {
            Spare created = erase(unusedName(), sectors);
            if (!await(created)) {
                return false;
            }
            spares.add(created);
            files.forceDirectory(directory);
        }
        return true;
    }

    /**
     * Hands out a file of zeros with at least this many sectors. It is created only if no spare is long enough.
     *
     * @throws NoSpaceException if there is no space for it
     */
    Spare take(int wanted) throws IOException {
        for (Spare spare : List.copyOf(spares)) {
            if (spare.sectors() >= wanted) {
                spares.remove(spare);
                if (await(spare)) {
                    return spare;
                }
            }
        }
        Spare created = erase(unusedName(), Math.max(sectors, wanted));
        if (!await(created)) {
            throw new NoSpaceException(created.file(), (long) created.sectors() * Sectors.SIZE);
        }
        return created;
    }

    /** Takes these segments out of the log, in this order. Those beyond {@link #FILES} are deleted. */
    void recycle(List<Path> segments, int inUse) throws IOException {
        if (segments.isEmpty()) {
            return;
        }
        forgetDeleted();
        List<Path> kept = new ArrayList<>();
        for (Path segment : segments) {
            if (inUse + spares.size() + kept.size() < FILES) {
                Path name = unusedName();
                files.rename(segment, name);
                kept.add(name);
            } else {
                files.delete(segment);
            }
        }
        // Otherwise a power failure could leave an erased file under the name of a segment.
        files.forceDirectory(directory);
        for (Path file : kept) {
            spares.add(erase(file, length(file)));
        }
    }

    /** Waits for the second thread, which the next user of the directory must not meet. */
    void close() {
        eraser.shutdown();
        try {
            eraser.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void forgetDeleted() throws IOException {
        for (Spare spare : List.copyOf(spares)) {
            if (spare.erased().isDone() && !await(spare)) {
                spares.remove(spare);
            }
        }
    }

    private Path unusedName() {
        for (int number = 1; ; number++) {
            Path name = directory.resolve("spare-" + number);
            if (!Files.exists(name) && spares.stream().map(Spare::file).noneMatch(name::equals)) {
                return name;
            }
        }
    }

    private int length(Path file) throws IOException {
        return Math.max(sectors, Math.toIntExact((Files.size(file) + Sectors.SIZE - 1) / Sectors.SIZE));
    }

    private Spare erase(Path file, int length) {
        CompletableFuture<Boolean> erased = CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return writeZeros(file, (long) length * Sectors.SIZE);
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                eraser);
        return new Spare(file, length, erased);
    }

    private boolean writeZeros(Path file, long bytes) throws IOException {
        try (FileOperations.Output out = files.open(file, false)) {
            ByteBuffer zeros = ByteBuffer.allocate((int) Math.min(ZEROS, bytes));
            for (long at = 0; at < bytes; at += ZEROS) {
                zeros.clear().limit((int) Math.min(ZEROS, bytes - at));
                out.write(zeros, at);
            }
            out.force();
            return true;
        } catch (IOException e) {
            if (!DiskSpace.explains(e, files.usableSpace(directory))) {
                throw e;
            }
            files.delete(file);
            return false;
        }
    }

    private static boolean await(Spare spare) throws IOException {
        try {
            return spare.erased().join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException io) {
                throw io;
            }
            throw e;
        }
    }
}
