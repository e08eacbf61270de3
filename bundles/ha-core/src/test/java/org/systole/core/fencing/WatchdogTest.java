package org.systole.core.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.settings.WatchdogSettings;

/** A plain file or a pipe stands in for the device: they keep what a device would act on. */
class WatchdogTest {
    @TempDir
    private Path directory;

    private int changes;
    private long now;

    private Watchdog watchdog(Path device) {
        return watchdog(device, false);
    }

    private Watchdog watchdog(Path device, boolean nowayout) {
        return new Watchdog(new WatchdogSettings(device, Duration.ofSeconds(10), nowayout), () -> changes++, () -> now);
    }

    @Test
    void isFedWithEachCallAndStoppedByTheLetterTheKernelWantsForThat() throws IOException {
        Path device = Files.createFile(directory.resolve("watchdog"));
        Watchdog watchdog = watchdog(device);
        watchdog.stop();
        assertThat(device).as("nothing to stop").isEmptyFile();
        assertThat(watchdog.guards()).isFalse();

        watchdog.feed();
        watchdog.feed();
        assertThat(device).hasContent("FF");
        assertThat(watchdog.guards()).isTrue();
        assertThat(changes).isEqualTo(1);
        watchdog.stop();

        assertThat(device).hasContent("FFV");
        assertThat(watchdog.guards()).isFalse();
    }

    /** Another program may hold it for a while. */
    @Test
    void oneThatCannotBeOpenedGuardsNothingAndIsTriedAgain() throws IOException {
        Path device = Files.createDirectory(directory.resolve("watchdog"));
        Watchdog watchdog = watchdog(device);
        assertThat(watchdog.isUntried()).isTrue();
        watchdog.feed();
        assertThat(watchdog.guards()).isFalse();
        assertThat(watchdog.problem().orElseThrow()).contains("watchdog " + device, "cannot be opened", "fuser");
        assertThat(watchdog.isUntried()).isFalse();
        assertThat(changes).as("the node can now publish its agents").isEqualTo(1);

        Files.delete(device);
        Files.createFile(device);
        watchdog.feed();
        assertThat(watchdog.guards()).as("not tried with each feeding").isFalse();
        now += Duration.ofMinutes(1).toNanos();
        watchdog.feed();
        assertThat(watchdog.guards()).isTrue();
        assertThat(watchdog.problem()).isEmpty();
        assertThat(changes).isEqualTo(2);
    }

    @Test
    void oneThatIsNotThereIsNotMade() {
        Watchdog watchdog = watchdog(directory.resolve("missing"));
        watchdog.feed();
        watchdog.stop();
        assertThat(directory.resolve("missing")).doesNotExist();
        assertThat(watchdog.guards()).isFalse();
    }

    @Test
    void oneThatCanNoLongerBeFedGuardsNothingFromThenOn() throws Exception {
        Path device = directory.resolve("watchdog");
        assertThat(new ProcessBuilder("mkfifo", device.toString()).start().waitFor())
                .isZero();
        Watchdog watchdog = watchdog(device);
        CompletableFuture<Integer> first = CompletableFuture.supplyAsync(
                () -> {
                    try (InputStream in = Files.newInputStream(device)) {
                        return in.read();
                    } catch (IOException e) {
                        throw new IllegalStateException(e);
                    }
                },
                Thread.ofPlatform().daemon()::start);
        watchdog.feed();
        assertThat(watchdog.guards()).isTrue();
        assertThat(first.get(60, TimeUnit.SECONDS)).isEqualTo('F');

        watchdog.feed();
        assertThat(watchdog.guards()).as("nobody reads any more").isFalse();
        assertThat(watchdog.problem().orElseThrow()).contains("cannot be fed", "will reset this machine");
        assertThat(changes).isEqualTo(2);
    }

    @Test
    void oneThatCannotBeStoppedIsNamedWhenItBeginsAndWhenTheNodeLeaves() throws IOException {
        Path device = Files.createFile(directory.resolve("watchdog"));
        Watchdog watchdog = watchdog(device, true);
        assertThat(watchdog.noWayOut()).contains("cannot be stopped", "nowayout", "10 s after this node has stopped");
        watchdog.feed();
        assertThat(watchdog.guards()).isTrue();
        assertThat(watchdog.problem()).isEmpty();
    }
}
