package org.systole.launcher.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryWatchTest {
    @Test
    void reportsAChangeOnceAndThenWaits(@TempDir Path directory) throws Exception {
        AtomicInteger reports = new AtomicInteger();
        Thread thread = new Thread(new DirectoryWatch(directory, reports::incrementAndGet));
        thread.start();
        try {
            await().until(() -> reports.get() == 1);

            Files.createFile(directory.resolve("a.jar"));

            await().during(Duration.ofMillis(300)).until(() -> reports.get() == 2);
        } finally {
            thread.interrupt();
            thread.join(10_000);
        }
        assertThat(thread.isAlive()).isFalse();
    }
}
