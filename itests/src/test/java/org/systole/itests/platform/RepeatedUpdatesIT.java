package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.itests.platform.PlatformUnderTest.SOON;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class RepeatedUpdatesIT {
    private static final int WARM_UP = 50;
    private static final int UPDATES = 500;

    @RegisterExtension
    final PlatformUnderTest platform = new PlatformUnderTest();

    private record Usage(int classes, int threads, long cachedFiles) {}

    private Usage usage() throws IOException {
        ManagementFactory.getMemoryMXBean().gc();
        try (Stream<Path> cache = Files.list(platform.directory().resolve("cache"))) {
            return new Usage(
                    ManagementFactory.getClassLoadingMXBean().getLoadedClassCount(),
                    ManagementFactory.getThreadMXBean().getThreadCount(),
                    cache.count());
        }
    }

    private void update(List<Path> jars, int times) throws IOException {
        for (int i = 0; i < times; i++) {
            platform.drop(jars.get(i % 2), "chat.jar");
            platform.awaitNotifier("chat", (i % 2 + 1) + ".0.0");
        }
        await().during(Duration.ofSeconds(3))
                .atMost(SOON)
                .until(() -> platform.bundles("demo.chat").count() == 1);
    }

    @Test
    void updatesLeaveNoClassesThreadsOrFilesBehind(@TempDir Path work) throws IOException {
        String members = "@interface Settings { String room(); } @Activate void on(Settings s) { s.room(); }";
        Files.writeString(platform.deploy().resolve("demo.Sample.cfg"), "room=ops");
        List<Path> jars = Stream.of("1.0.0", "2.0.0")
                .map(version -> new SampleBundles(work).notifier("chat", version, "", members, Map.of()))
                .toList();
        update(jars, WARM_UP);
        Usage before = usage();

        update(jars, UPDATES);

        Usage after = usage();
        System.out.printf("%d updates: %s before, %s after%n", UPDATES, before, after);
        // A leak would be at least one for each update. The JDK generates a few classes as reflective calls get hot.
        assertThat(after.classes()).isLessThan(before.classes() + UPDATES / 10);
        assertThat(after.threads()).isLessThanOrEqualTo(before.threads() + 2);
        assertThat(after.cachedFiles()).isEqualTo(before.cachedFiles());
        assertThat(platform.problems()).isEmpty();
    }
}
