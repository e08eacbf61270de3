package org.systole.agent.pvfs2;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.linux.KernelFile;
import org.systole.api.process.Deadline;

/**
 * Checks a whole PVFS2 file system as a new client. Only the recurring monitor does so: a start, a probe and a stop
 * end at once. A check that cannot run on this node reports "degraded", because it says nothing about the servers.
 */
@Component(service = ResourceAgent.class, property = ResourceAgent.TYPE + "=ocf:external:PVFS2-client")
public final class ClientAgent implements ResourceAgent {
    private static final Logger LOG = LoggerFactory.getLogger(ClientAgent.class);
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
            case STOP -> stop(request);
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

    /** The local file may have an edit that no server has read, so the URL of the last pass comes first. */
    private Result monitor(Request request) throws InterruptedException {
        Deadline deadline = Deadline.in(request.timeout(), machine.ticker())
                .earlierBy(request.timeout().dividedBy(10));
        Checked<String> configured = configuredUrl(request);
        List<String> urls = Stream.concat(
                        KernelFile.text(passedUrl(request)).filter(url -> !url.isEmpty()).stream(),
                        configured.isRefused() ? Stream.empty() : Stream.of(configured.value()))
                .distinct()
                .toList();
        if (urls.isEmpty()) {
            return ClientCheck.impossible(configured.refusal().reason());
        }
        try {
            return patiently(request, urls, deadline);
        } catch (IOException e) {
            return ClientCheck.impossible("its local files cannot be written: " + e);
        }
    }

    private static Checked<String> configuredUrl(Request request) throws InterruptedException {
        String path = request.parameter("fsconfig");
        Checked<FsConfig> file = ConfigReader.load("fsconfig", path);
        if (file.isRefused()) {
            return file.asRefusal();
        }
        String wanted = request.parameter("fsname");
        Optional<String> name = file.value().names().stream()
                .filter(found -> wanted.isEmpty() || found.equals(wanted))
                .findFirst();
        List<String> servers = List.copyOf(file.value().aliases().values());
        if (name.isEmpty() || servers.isEmpty()) {
            return Checked.refused(
                    Status.NOT_CONFIGURED,
                    path + " has no Alias, or no file system "
                            + (wanted.isEmpty() ? "at all" : wanted + "; correct fsname"));
        }
        return Checked.of(servers.getFirst().split(",", -1)[0] + "/" + name.get());
    }

    /**
     * Outlasts a failover, as a client does. A new client waits 30 s for a server that was silent, so one attempt gets
     * only half of the time that is left. A failure has the reason of the last attempt that the deadline did not end.
     */
    private Result patiently(Request request, List<String> urls, Deadline deadline)
            throws InterruptedException, IOException {
        Path local = Files.createDirectories(localFiles(request));
        Result failure = null;
        int attempts = 0;
        do {
            String url = urls.get(attempts++ % urls.size());
            Duration half = deadline.left().dividedBy(2);
            Duration limit = half.compareTo(SHORTEST_ATTEMPT) > 0 ? half : SHORTEST_ATTEMPT;
            Result result = new ClientCheck(machine, clock, local, url).attempt(deadline.within(limit));
            if (result.status() == Status.OK) {
                Files.writeString(passedUrl(request), url);
            }
            if (result.status() != Status.GENERIC_ERROR) {
                return result;
            }
            if (failure == null || (!deadline.passed() && url.equals(urls.getFirst()))) {
                failure = result;
            }
            machine.ticker().pause(deadline.within(PAUSE).left());
        } while (!deadline.passed());
        return failure;
    }

    /** The next start may be for another file system. */
    private Result stop(Request request) {
        try {
            Files.deleteIfExists(passedUrl(request));
        } catch (IOException e) {
            LOG.debug("Cannot remove {}", passedUrl(request), e);
        }
        return marks.stop(request);
    }

    private Path localFiles(Request request) {
        return directory.resolve(StartMarks.name(request) + ".files");
    }

    private Path passedUrl(Request request) {
        return localFiles(request).resolve("passed-url");
    }
}
