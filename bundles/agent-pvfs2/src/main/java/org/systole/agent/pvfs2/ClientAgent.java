package org.systole.agent.pvfs2;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.process.Deadline;

/**
 * Checks a whole PVFS2 file system as a new client. Only the recurring monitor does so: a start, a probe and a stop
 * end at once. A check that cannot run on this node reports "degraded", because it says nothing about the servers.
 */
@Component(service = ResourceAgent.class, property = ResourceAgent.TYPE + "=ocf:external:PVFS2-client")
public final class ClientAgent implements ResourceAgent {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration SHORTEST_ATTEMPT = Duration.ofSeconds(3);

    private static final Metadata METADATA = new Metadata(
            "Checks a PVFS2 (OrangeFS) file system as a client of all its servers",
            List.of(
                    Parameter.required("fsconfig", "absolute path of the file system's configuration file"),
                    Parameter.optional("fsname", "", "name of the file system; by default the first in fsconfig")),
            Map.of(
                    Operation.START, Duration.ofSeconds(20),
                    Operation.STOP, Duration.ofSeconds(20),
                    Operation.MONITOR, Duration.ofSeconds(30),
                    Operation.VALIDATE, Duration.ofSeconds(10)));

    private final Machine machine;
    private final InstantSource clock;
    private final Path directory;
    private final StartMarks marks;

    @Activate
    public ClientAgent() {
        this(Machine.local(), InstantSource.system(), Path.of("/run/systole-pvfs2-client"));
    }

    /** @param directory for the state and the local files of each instance */
    ClientAgent(Machine machine, InstantSource clock, Path directory) {
        this.machine = machine;
        this.clock = clock;
        this.directory = directory;
        this.marks = new StartMarks(directory);
    }

    @Override
    public Metadata metadata() {
        return METADATA;
    }

    @Override
    public Result run(Request request) throws InterruptedException {
        return switch (request.operation()) {
            case START -> refusal(request).orElseGet(() -> marks.start(request));
            case STOP -> marks.stop(request);
            case MONITOR -> {
                Result state = marks.state(request);
                yield request.probe() || state.status() != Status.OK ? state : monitor(request);
            }
            case VALIDATE -> refusal(request).orElse(Result.ok());
            case PROMOTE, DEMOTE, RELOAD, NOTIFY, MIGRATE_TO, MIGRATE_FROM ->
                new Result(
                        Status.UNIMPLEMENTED,
                        "the PVFS2 client agent does not support "
                                + request.operation().key());
        };
    }

    private static Optional<Result> refusal(Request request) {
        String file = request.parameter("fsconfig");
        return METADATA.refusal(request)
                .or(() -> Optional.of(new Result(
                                Status.NOT_CONFIGURED, "fsconfig=" + file + " is relative; specify an absolute path"))
                        .filter(_ -> !file.startsWith("/")));
    }

    private Result monitor(Request request) throws InterruptedException {
        Deadline deadline = Deadline.in(request.timeout(), machine.ticker())
                .earlierBy(request.timeout().dividedBy(10));
        String path = request.parameter("fsconfig");
        Checked<FsConfig> file = ConfigReader.load("fsconfig", path);
        if (file.isRefused()) {
            return ClientCheck.impossible(file.refusal().reason());
        }
        String wanted = request.parameter("fsname");
        Optional<String> name = file.value().names().stream()
                .filter(found -> wanted.isEmpty() || found.equals(wanted))
                .findFirst();
        List<String> servers = List.copyOf(file.value().aliases().values());
        if (name.isEmpty() || servers.isEmpty()) {
            return ClientCheck.impossible(path + " has no Alias, or no file system "
                    + (wanted.isEmpty() ? "at all" : wanted + "; correct fsname"));
        }
        try {
            Path local = Files.createDirectories(directory.resolve(StartMarks.name(request) + ".files"));
            String url = servers.getFirst().split(",", -1)[0] + "/" + name.get();
            return patiently(new ClientCheck(machine, clock, local, url), deadline);
        } catch (IOException e) {
            return ClientCheck.impossible("its local files cannot be written: " + e);
        }
    }

    /**
     * Outlasts a failover, as a client does. A new client waits 30 s for a server that was silent, so one attempt gets
     * only half of the time that is left.
     */
    private Result patiently(ClientCheck check, Deadline deadline) throws InterruptedException, IOException {
        Result first = null;
        do {
            Duration half = deadline.left().dividedBy(2);
            Duration limit = half.compareTo(SHORTEST_ATTEMPT) > 0 ? half : SHORTEST_ATTEMPT;
            Result result = check.attempt(deadline.within(limit));
            if (result.status() != Status.GENERIC_ERROR) {
                return result;
            }
            first = first == null ? result : first;
            machine.ticker().pause(deadline.within(PAUSE).left());
        } while (!deadline.passed());
        return first;
    }
}
