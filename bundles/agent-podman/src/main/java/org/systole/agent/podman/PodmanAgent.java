package org.systole.agent.podman;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ShowsLife;
import org.systole.api.agent.Steps;
import org.systole.api.linux.ProcessId;
import org.systole.api.linux.ProcessTable;
import org.systole.api.process.CommandRunner;
import org.systole.api.process.Deadline;
import org.systole.api.process.Ticker;

/**
 * Runs a podman container. It takes the parameters of the script with the same name, and each can stop the other's
 * containers. Unlike the script, it needs no program inside the container, and the kernel confirms every stop.
 */
@Component(service = ResourceAgent.class, property = ResourceAgent.TYPE + "=ocf:heartbeat:podman")
public final class PodmanAgent implements ResourceAgent, ShowsLife {
    private static final Metadata METADATA = new Metadata(
            "A podman container",
            ContainerSettings.PARAMETERS,
            Map.of(
                    Operation.START, Duration.ofSeconds(90),
                    Operation.STOP, Duration.ofSeconds(90),
                    Operation.MONITOR, Duration.ofSeconds(30),
                    Operation.VALIDATE, Duration.ofSeconds(30)));

    private final CommandRunner commands;
    private final Ticker ticker;
    private final Path root;
    private final ProcessTable table = ProcessTable.local();
    private final ContainerNames names;

    /** Creates the agent for this machine. */
    @Activate
    public PodmanAgent() {
        this(CommandRunner.local(), Ticker.system(), Path.of("/"));
    }

    /** The agent's own files are below the given root directory. */
    PodmanAgent(CommandRunner commands, Ticker ticker, Path root) {
        this.commands = commands;
        this.ticker = ticker;
        this.root = root;
        this.names = new ContainerNames(root.resolve("run/systole-podman"), table);
    }

    @Override
    public Metadata metadata() {
        return METADATA;
    }

    @Override
    public Result run(Request request) throws InterruptedException {
        ContainerSettings settings = ContainerSettings.of(request);
        Operation operation = request.operation();
        Optional<Result> refusal = refusal(settings);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        Container container = new Container(
                new Podman(commands, settings, new Steps(ticker)),
                table,
                names,
                Deadline.in(request.timeout().minus(request.timeout().dividedBy(20)), ticker));
        return switch (operation) {
            case START -> new ContainerStart(container, root).start();
            case STOP -> new ContainerStop(container).stop();
            case MONITOR -> container.monitor();
            case VALIDATE -> new ContainerStart(container, root).validate();
            case PROMOTE, DEMOTE, RELOAD, NOTIFY, MIGRATE_TO, MIGRATE_FROM ->
                new Result(Status.UNIMPLEMENTED, "the podman agent does not support " + operation.key());
        };
    }

    /** Only validation refuses what the script ignores: a resource that ran under the script must still start. */
    private static Optional<Result> refusal(ContainerSettings settings) {
        Request request = settings.request();
        if (request.operation() == Operation.STOP || request.probe()) {
            return Optional.empty(); // the name is sufficient to find a container
        }
        if (request.operation() == Operation.VALIDATE) {
            return METADATA.refusal(request).or(settings::refusal).or(settings::invalidFlag);
        }
        return METADATA.refusal(request.with(Map.of("image", settings.image())))
                .or(() -> request.operation() == Operation.START ? settings.refusal() : Optional.empty());
    }

    @Override
    public BooleanSupplier signOfLife(Request request) {
        List<ProcessId> main = new ContainerProcesses(
                        table, names, ContainerSettings.of(request).name())
                .read()
                .main();
        return () -> main.stream().allMatch(table::lives);
    }
}
