package org.systole.core.node.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.systole.core.model.SharedFileReport;
import org.systole.support.InputLimit;

/** The current versions of local files. A file system that hangs occupies one thread for each file. Thread-safe. */
final class FileVersions {
    private static final long LIMIT_SECONDS = 5;

    private final Executor threads;
    private final Map<Path, CompletableFuture<String>> latest = new ConcurrentHashMap<>();

    FileVersions(Executor threads) {
        this.threads = threads;
    }

    String of(Path file) {
        return latest.compute(
                        file,
                        (path, reading) -> reading == null || reading.isDone()
                                ? CompletableFuture.supplyAsync(() -> read(path), threads)
                                : reading)
                .copy()
                .completeOnTimeout(SharedFileReport.UNKNOWN, LIMIT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    static String read(Path file) {
        try {
            return Files.exists(file) && !Files.isRegularFile(file)
                    ? SharedFileReport.UNKNOWN
                    : SharedFileReport.version(InputLimit.SETTINGS.read(file));
        } catch (NoSuchFileException e) {
            return SharedFileReport.MISSING;
        } catch (IOException e) {
            return SharedFileReport.UNKNOWN;
        }
    }
}
