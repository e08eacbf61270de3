package demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.systole.api.cluster.ClusterStateService;

/** Keeps the problems that the plug-in API shows in a file. */
@Component(immediate = true)
public final class StatusWriter {
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    @Activate
    public StatusWriter(@Reference ClusterStateService cluster) {
        @SuppressWarnings("UnnamedVariable") // plug-ins of the tests are compiled for Java 17
        var unused = timer.scheduleWithFixedDelay(() -> write(cluster), 0, 500, TimeUnit.MILLISECONDS);
    }

    private static void write(ClusterStateService cluster) {
        try {
            Files.write(
                    Path.of("/var/tmp/problems"),
                    cluster.problems().stream()
                            .filter(problem -> !problem.acknowledged())
                            .map(problem -> problem.severity() + " " + problem.code())
                            .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Deactivate
    void stop() {
        timer.shutdownNow();
    }
}
