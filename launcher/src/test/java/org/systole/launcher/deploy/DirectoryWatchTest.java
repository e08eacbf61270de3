package org.systole.launcher.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryWatchTest {
    private final AtomicInteger reports = new AtomicInteger();
    private Path directory;
    private Thread thread;

    @BeforeEach
    void startWatching(@TempDir Path parent) throws IOException {
        directory = Files.createDirectory(parent.resolve("deploy"));
        thread = new Thread(new DirectoryWatch(directory, reports::incrementAndGet));
        thread.start();
        await().until(() -> reports.get() == 1);
    }

    @AfterEach
    void endsWhenInterrupted() throws InterruptedException {
        thread.interrupt();
        thread.join(10_000);
        assertThat(thread.isAlive()).isFalse();
    }

    @Test
    void reportsAChangeOnceAndThenWaits() throws IOException {
        Files.createFile(directory.resolve("a.jar"));

        await().during(Duration.ofMillis(300)).until(() -> reports.get() == 2);
    }

    @Test
    void ignoresOtherFilesOfTheParent() throws IOException {
        Files.createFile(directory.resolveSibling("ha.cf"));

        await().during(Duration.ofMillis(300)).until(() -> reports.get() == 1);
    }

    @Test
    void watchesADirectoryThatWasDeletedAndCreatedAgain() throws IOException {
        Files.delete(directory);

        assertNewDirectoryIsWatched();
    }

    @Test
    void watchesADirectoryThatReplacesARenamedOne() throws IOException {
        Files.move(directory, directory.resolveSibling("deploy.old"));

        assertNewDirectoryIsWatched();
    }

    /** The file is created again and again, so that no report of the replacement itself can satisfy the test. */
    private void assertNewDirectoryIsWatched() throws IOException {
        Files.createDirectory(directory);
        await().until(() -> {
            Files.delete(Files.createFile(directory.resolve("a.jar")));
            return reports.get() > 10;
        });
    }
}
