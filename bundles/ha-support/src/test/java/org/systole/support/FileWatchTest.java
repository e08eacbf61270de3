package org.systole.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileWatchTest {
    /** Shorter than the pause after which the listener is called anyway. */
    private static final Duration LIMIT = Duration.ofSeconds(25);

    private static final Callable<WatchService> KERNEL = FileSystems.getDefault()::newWatchService;

    @TempDir
    Path directory;

    private final AtomicInteger calls = new AtomicInteger();
    private volatile String seen = "";
    private volatile Thread thread;
    private volatile Runnable afterRead = () -> {};
    private FileWatch watch;

    private void watch(Path watched, Path read, Callable<WatchService> kernel) {
        Runnable listener = () -> {
            thread = Thread.currentThread();
            calls.incrementAndGet();
            seen = content(read);
            afterRead.run();
        };
        watch = new FileWatch("test-watch", () -> List.of(watched), Duration.ofMillis(10), listener, kernel);
        watch.start();
    }

    private static String content(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return "missing";
        }
    }

    private void awaitSeen(String text) {
        await().atMost(LIMIT).until(() -> seen.equals(text));
    }

    @AfterEach
    void closeEndsTheThread() throws InterruptedException {
        watch.close();
        assertThat(thread.join(LIMIT)).isTrue();
    }

    @Test
    void followsADirectoryThatIsCreatedAndReplaced() throws IOException {
        Path inner = directory.resolve("outer/inner");
        Path file = inner.resolve("file");
        watch(inner, file, KERNEL);
        awaitSeen("missing");

        Files.createDirectories(inner);
        Files.writeString(file, "first");
        awaitSeen("first");

        Files.move(inner, directory.resolve("old"));
        awaitSeen("missing");
        Files.createDirectory(inner);
        Files.writeString(file, "second");
        awaitSeen("second");

        Files.writeString(file, "third");
        awaitSeen("third");
    }

    @Test
    void followsTheTargetOfALink() throws IOException {
        Path target = Files.createDirectory(directory.resolve("etc")).resolve("keys");
        Path link = Files.createSymbolicLink(directory.resolve("keys"), Files.writeString(target, "first"));
        watch(link, link, KERNEL);
        awaitSeen("first");

        Files.writeString(target, "second");

        awaitSeen("second");
    }

    @Test
    void ignoresOtherFilesBesideAWatchedOne() throws IOException {
        Path file = Files.writeString(directory.resolve("keys"), "first");
        watch(file, file, KERNEL);
        awaitSeen("first");

        Files.writeString(directory.resolve("log"), "text");

        await().during(Duration.ofMillis(400)).atMost(LIMIT).until(() -> calls.get() == 1);
    }

    @Test
    void pollsWithoutTheKernel() throws IOException {
        Path file = directory.resolve("keys");
        watch(file, file, () -> {
            throw new IOException("User limit of inotify instances reached");
        });
        awaitSeen("missing");

        Files.writeString(file, "first");

        awaitSeen("first");
    }

    @Test
    void repeatsACallThatFails() {
        afterRead = () -> {
            Thread.currentThread().setUncaughtExceptionHandler((_, failure) -> seen = failure.getMessage());
            afterRead = () -> {};
            throw new IllegalStateException("failed");
        };

        watch(directory, directory.resolve("keys"), KERNEL);

        await().atMost(LIMIT).until(() -> calls.get() == 2);
    }
}
