package demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Component;
import org.systole.api.agent.ResourceAgent;

/** A service that runs where the file /run/flag exists. Text in the file fails the monitor and is its reason. */
@Component(property = ResourceAgent.TYPE + "=ocf:demo:Flag")
public final class FlagAgent implements ResourceAgent {
    private static final Path FILE = Path.of("/run/flag");

    @Override
    public Metadata metadata() {
        Duration limit = Duration.ofSeconds(20);
        return new Metadata(
                "A flag", List.of(), Map.of(Operation.START, limit, Operation.STOP, limit, Operation.MONITOR, limit));
    }

    @Override
    public Result run(Request request) {
        try {
            if (request.operation() == Operation.START) {
                Files.writeString(FILE, "");
            } else if (request.operation() == Operation.STOP) {
                Files.deleteIfExists(FILE);
            } else if (!Files.exists(FILE)) {
                return Result.notRunning("there is no " + FILE);
            } else if (Files.size(FILE) > 0) {
                return Result.failed(Files.readString(FILE));
            }
            return Result.ok();
        } catch (IOException e) {
            return Result.failed("cannot use " + FILE + ": " + e.getMessage());
        }
    }
}
