package org.systole.agent.pvfs2;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.systole.agent.pvfs2.ProtocolCheck.Outcome;
import org.systole.agent.pvfs2.ProtocolCheck.Verdict;
import org.systole.agent.pvfs2.ServerFinder.Server;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.SharedConfiguration;
import org.systole.api.agent.ShowsLife;
import org.systole.api.agent.Steps;
import org.systole.api.linux.ProcessId;
import org.systole.api.linux.ProcessTable.Stat;
import org.systole.api.process.Command;
import org.systole.api.process.Deadline;
import org.systole.pvfs2.support.Pvfs2Programs;
import org.systole.support.CommandLines;

/**
 * Keeps one PVFS2 (OrangeFS) server: starts it where its address and its storage are, asks it over its protocol, ends
 * it completely. It takes the parameters of the founding project's script, and none of that script's shortcuts.
 */
@Component(service = ResourceAgent.class, property = ResourceAgent.TYPE + "=ocf:external:PVFS2")
public final class Pvfs2Agent implements ResourceAgent, SharedConfiguration, ShowsLife {
    private static final String NO_SERVERCONFIG =
            "serverconfig is for PVFS2 up to 2.6, and the server on this node does not accept a second file; set"
                    + " alias to the server's Alias in fsconfig instead";

    private static final Metadata METADATA = new Metadata(
            "A PVFS2 (OrangeFS) server with its storage space and address on this node",
            Settings.PARAMETERS,
            Map.of(
                    Operation.START, Duration.ofSeconds(90),
                    Operation.STOP, Duration.ofSeconds(100),
                    Operation.MONITOR, Duration.ofSeconds(20),
                    Operation.VALIDATE, Duration.ofSeconds(10)));

    /** A server that answers does so in a tenth of a second; silent for so long and idle, it hangs. */
    private static final Duration HANGS_AFTER = Duration.ofSeconds(5);

    /** In OCF 1.1, {@code validate-all} checks the local host only at this level. */
    private static final int HOST_CHECK_LEVEL = 10;

    private final Machine machine;

    /** Of the servers that run, by pid file. After an update of the bundle, the next monitor creates them again. */
    private final Map<String, StorageGuard> guards = new ConcurrentHashMap<>();

    @Activate
    public Pvfs2Agent() {
        this(Machine.local());
    }

    Pvfs2Agent(Machine machine) {
        this.machine = machine;
    }

    @Deactivate
    void deactivate() {
        guards.values().forEach(StorageGuard::close);
    }

    /** A pause makes the monitor run, so that the status shows it at once. */
    @Override
    public BooleanSupplier signOfLife(Request request) {
        StorageGuard guard = guards.get(Settings.lookingFor(request).pidFile());
        return () -> guard == null || !guard.hasPaused();
    }

    private StorageGuard guard(Call call, ServerConfig config, ProcessId server) {
        return guards.compute(
                call.settings().pidFile(),
                (_, known) -> known != null && known.guards(server)
                        ? known
                        : new StorageGuard(machine, call.settings(), config, server));
    }

    @Override
    public Metadata metadata() {
        return METADATA;
    }

    @Override
    public Optional<Declaration> sharedFile(Request request) {
        Settings settings = Settings.of(request);
        return settings.problem().isPresent() || METADATA.refusal(request).isPresent()
                ? Optional.empty()
                : Optional.of(new Declaration(
                        Path.of(settings.fsconfig()).normalize(),
                        new LoadedConfiguration(settings).copy(),
                        "systole pvfs2 apply "
                                + CommandLines.quote(
                                        Path.of(settings.fsconfig()).normalize())));
    }

    @Override
    public Result run(Request request) throws InterruptedException {
        boolean looks = request.operation() == Operation.STOP || request.operation() == Operation.MONITOR;
        Settings settings = looks ? Settings.lookingFor(request) : Settings.of(request);
        boolean named = request.operation() == Operation.STOP || request.probe(); // its name will do
        Optional<Result> refusal = (named ? Optional.<Result>empty() : METADATA.refusal(request))
                .or(looks ? settings::unnamed : settings::problem);
        if (refusal.isPresent()) {
            return unconfigured(request, settings, refusal.get());
        }
        Call call = new Call(
                request,
                settings,
                Deadline.in(request.timeout(), machine.ticker()),
                new Steps(machine.ticker()),
                new Addresses(machine.processes(), machine.commands()));
        return switch (request.operation()) {
            case START -> start(call);
            case STOP -> stop(call);
            case MONITOR -> monitor(call);
            case VALIDATE -> validate(call);
            case PROMOTE, DEMOTE, RELOAD, NOTIFY, MIGRATE_TO, MIGRATE_FROM ->
                new Result(
                        Status.UNIMPLEMENTED,
                        "the PVFS2 agent does not support "
                                + request.operation().key());
        };
    }

    /**
     * Which server is meant is not known. No start with such parameters did anything, but one with earlier parameters
     * may have: it is taken for stopped only if no server at all runs on this node.
     */
    private Result unconfigured(Request request, Settings settings, Result refusal) {
        boolean stop = request.operation() == Operation.STOP;
        boolean probe = request.operation() == Operation.MONITOR && request.probe();
        if (!stop && !probe || ServerFinder.anyServer(machine.processes(), settings)) {
            return refusal;
        }
        return stop ? Result.ok() : Result.notRunning("no server runs on this node; " + refusal.reason());
    }

    /** One operation under way. */
    private record Call(Request request, Settings settings, Deadline deadline, Steps steps, Addresses addresses) {}

    private Result start(Call call) throws InterruptedException {
        Settings settings = call.settings();
        Optional<String> program = machine.programs().server(settings.serverPath());
        Checked<FsConfig> file = ConfigReader.current(settings);
        Checked<ServerConfig> config = ConfigReader.read(settings, file);
        if (program.isEmpty() || config.isRefused()) {
            return program.isEmpty() ? noServerProgram(settings) : config.refusal();
        }
        ServerConfig server = config.value();
        ServerFinder finder = finder(call, config);
        if (!finder.find().isEmpty()) {
            return alreadyThere(call, finder);
        }
        if (lacksCheckProgram(settings)) {
            return noCheckProgram(settings);
        }
        Optional<String> trouble = new Ground(machine, settings, server, file.value(), call.addresses(), call.steps())
                .trouble(create(program.get(), settings), new LmdbCheck(call.request()), call.deadline());
        trouble = trouble.or(() -> finder.portHolder()
                .map(holder -> "port " + server.port() + " of " + server.host() + " is in use by " + holder
                        + "; stop it first"));
        if (trouble.isPresent()) {
            return call.steps().failed(trouble.get());
        }
        Duration limit = call.deadline().left().dividedBy(4);
        new SynchronousWrites(machine, server)
                .ensure(call.request(), true, call.deadline().within(limit))
                .ifPresent(call.steps()::note);
        boolean atReserve = SpaceWatch.measure(server, SpaceLeft.configuredReserve(call.request()), limit).stream()
                .anyMatch(SpaceLeft::isAtReserve);
        new LoadedConfiguration(settings).remove();
        ServerStart start =
                new ServerStart(machine, finder, check(call, server), server, pidFile(settings), call.steps());
        Result result = atReserve
                ? start.startPaused(launch(program.get(), settings), settings, call.deadline())
                : start.start(launch(program.get(), settings), call.deadline());
        if (result.status() == Status.OK) {
            pidFile(settings)
                    .named()
                    .flatMap(finder::at)
                    .ifPresent(started -> guard(call, server, started.id()).beginWatching(call.request()));
            saveLoadedFile(settings, file.value(), finder);
        }
        return result;
    }

    /** If the file changed during the start, the server may have read either version. */
    private void saveLoadedFile(Settings settings, FsConfig before, ServerFinder finder) throws InterruptedException {
        Checked<FsConfig> after = ConfigReader.current(settings);
        if (!after.isRefused() && Arrays.equals(before.content(), after.value().content())) {
            pidFile(settings)
                    .named()
                    .flatMap(finder::at)
                    .or(() -> finder.find().stream().findFirst())
                    .ifPresent(server -> new LoadedConfiguration(settings).save(server.id(), before));
        }
    }

    /** A second start would make the running server lose its pid file; so none is tried. */
    private Result alreadyThere(Call call, ServerFinder finder) throws InterruptedException {
        call.steps().note("already running");
        Result state = monitor(call);
        return state.status() == Status.OK || state.status() == Status.DEGRADED
                ? new Result(Status.OK, state.reason(), state.steps())
                : call.steps()
                        .failed(state.reason()
                                + "; a server that does not respond must be stopped before it is started (process "
                                + finder.find().stream()
                                        .map(s -> s.id().toString())
                                        .toList() + ")");
    }

    private Result stop(Call call) throws InterruptedException {
        Settings settings = call.settings();
        Checked<ServerConfig> config = ConfigReader.find(settings, ConfigReader.current(settings));
        ServerFinder finder = finder(call, config);
        List<Server> servers = finder.find();
        if (!servers.isEmpty() && !config.isRefused()) {
            guard(call, config.value(), servers.getFirst().id());
        }
        Result result = end(call, finder, servers);
        try (StorageGuard guard = guards.remove(settings.pidFile())) {
            return guard == null ? result : guard.withLastErrors(result, call.deadline());
        }
    }

    private Result end(Call call, ServerFinder finder, List<Server> servers) throws InterruptedException {
        Settings settings = call.settings();
        if (!servers.isEmpty()) {
            Deadline endBy = call.deadline().earlierBy(call.deadline().left().dividedBy(20));
            Optional<String> remaining = new ServerEnd(machine.processes(), call.steps()).end(servers, endBy);
            if (remaining.isPresent()) {
                return call.steps().failed(settings.name() + " could not be stopped: " + remaining.get());
            }
            if (!finder.find().isEmpty()) {
                return call.steps()
                        .failed(settings.name()
                                + " is running again after it was stopped; something else starts it (init,"
                                + " systemd?): let only the cluster manage it");
            }
        }
        new LoadedConfiguration(settings).remove();
        ServerPause.forget(settings);
        if (pidFile(settings).removeStale()) {
            call.steps().note("removed the stale pid file " + settings.pidFile());
        }
        return call.steps().ok();
    }

    private Result monitor(Call call) throws InterruptedException {
        Settings settings = call.settings();
        Checked<FsConfig> current = ConfigReader.current(settings);
        ServerFinder finder = finder(call, ConfigReader.find(settings, current));
        List<Server> servers = finder.find();
        if (servers.isEmpty()) {
            return call.steps()
                    .end(
                            Status.NOT_RUNNING,
                            "no " + settings.name() + " on this node"
                                    + finder.pidFileNote(pidFile(settings).named()));
        }
        if (servers.size() > 1) {
            return call.steps()
                    .failed("more than one process is running as " + settings.name() + ": "
                            + servers.stream()
                                    .map(server -> server.id().toString())
                                    .toList() + "; stop the resource to terminate them all");
        }
        Checked<FsConfig> file = ConfigReader.loadedBy(servers.get(0).id(), settings)
                .map(Checked::of)
                .orElse(current);
        Checked<ServerConfig> config = ConfigReader.find(settings, file);
        if (config.isRefused() || lacksCheckProgram(settings)) {
            Result why = config.isRefused() ? config.refusal() : noCheckProgram(settings);
            // "not installed" would be taken for "not running"
            return call.steps()
                    .failed(settings.name() + " (process " + servers.get(0).id()
                            + ") is running, but cannot be checked: " + why.reason());
        }
        StorageGuard.Query query = () -> ask(call, check(call, config.value()), servers.get(0));
        return guard(call, config.value(), servers.get(0).id())
                .monitor(call.request(), file.value(), finder, query, call.steps(), call.deadline());
    }

    /** One refusal is not believed: connecting is tried for half a second only, which one lost packet can spoil. */
    private Result ask(Call call, ProtocolCheck check, Server server) throws InterruptedException {
        Deadline askBy = call.deadline().earlierBy(call.deadline().left().dividedBy(10));
        Optional<ServerActivity> before = ServerActivity.of(machine.processes(), server.id());
        Duration first = askBy.left().compareTo(HANGS_AFTER) < 0 ? askBy.left() : HANGS_AFTER;
        Verdict verdict = call.steps().take("query the server", () -> check.ask(first));
        if (verdict.outcome() == Outcome.SILENT
                && !askBy.passed()
                && (verdict.checkWasHeldUp() || !hangs(server, before))) {
            verdict = call.steps()
                    .take("query with a longer timeout, because the server is busy", () -> check.ask(askBy.left()));
        }
        if (verdict.outcome() == Outcome.REFUSED && machine.processes().lives(server.id()) && !askBy.passed()) {
            verdict = call.steps().take("retry the query", () -> check.ask(askBy.left()));
        }
        if (verdict.outcome() == Outcome.ANSWERED) {
            return call.steps().ok();
        }
        if (!machine.processes().lives(server.id())) {
            return call.steps().end(Status.NOT_RUNNING, call.settings().name() + " exited during the check");
        }
        char state =
                machine.processes().stat(server.id().pid()).map(Stat::state).orElse('?');
        return call.steps()
                .failed(call.settings().name() + " (process " + server.id() + ", state " + state + ") is running but "
                        + (verdict.outcome() == Outcome.SILENT ? "does not respond: " : "refuses requests: ")
                        + verdict.detail());
    }

    /** Whether a server that gives no answer does nothing either. */
    private boolean hangs(Server server, Optional<ServerActivity> before) {
        return before.flatMap(then ->
                        ServerActivity.of(machine.processes(), server.id()).filter(now -> now.hangsSince(then)))
                .isPresent();
    }

    private Result validate(Call call) throws InterruptedException {
        // The parameter create_storage does not tell that the storage is new.
        Optional<String> lmdb = machine.programs()
                .server(call.settings().serverPath())
                .filter(_ -> Settings.initializes(call.request()))
                .flatMap(new LmdbCheck(call.request())::refusal);
        if (lmdb.isPresent()) {
            return call.steps().end(Status.INVALID_PARAMETER, lmdb.get());
        }
        Checked<ServerConfig> config = ConfigReader.read(call.settings(), ConfigReader.current(call.settings()));
        if (config.isRefused()) { // the file may be the one that is still to be corrected
            return call.steps()
                    .end(
                            config.refusal().status() == Status.INVALID_PARAMETER
                                    ? Status.NOT_CONFIGURED
                                    : config.refusal().status(),
                            config.refusal().reason());
        }
        if (machine.programs().server(call.settings().serverPath()).isEmpty()) {
            return noServerProgram(call.settings());
        }
        if (lacksCheckProgram(call.settings())) {
            return noCheckProgram(call.settings());
        }
        if (call.request().checkLevel() >= HOST_CHECK_LEVEL) {
            Path logs = Path.of(config.value().logFile()).getParent();
            if (logs != null && logs.isAbsolute() && Files.notExists(logs)) {
                return call.steps()
                        .end(
                                Status.NOT_INSTALLED,
                                "the directory " + logs
                                        + " of the server's LogFile is missing on this node; create it");
            }
        }
        return takesOneFile(call)
                ? call.steps().end(Status.NOT_CONFIGURED, NO_SERVERCONFIG)
                : call.steps().ok();
    }

    /** Servers since 2.7 are told which one they are by a name, and refuse a second file. */
    private boolean takesOneFile(Call call) throws InterruptedException {
        String program = machine.programs().server(call.settings().serverPath()).orElseThrow();
        if (call.settings().serverconfig().isEmpty()) {
            return false;
        }
        Command.Completed help = machine.commands()
                .run(Command.of(program, "-h"), call.deadline().left().dividedBy(2));
        return Pvfs2Programs.takesAlias(help.out() + help.err());
    }

    /** Servers up to 2.6 have none, and are asked without. */
    private boolean lacksCheckProgram(Settings settings) {
        return machine.programs().check(settings.checkPath()).isEmpty()
                && !(settings.alias().isEmpty() && settings.checkPath().isEmpty());
    }

    private ServerFinder finder(Call call, Checked<ServerConfig> config) throws InterruptedException {
        Settings settings = call.settings();
        String host = config.isRefused() || !settings.ip().isEmpty()
                ? settings.ip()
                : config.value().host();
        int configured = host.isEmpty() ? 0 : Integer.parseInt("0" + settings.port());
        int port = config.isRefused() ? configured : config.value().port();
        return new ServerFinder(
                machine.processes(),
                settings,
                host.isEmpty() ? Set.of() : call.addresses().of(host),
                port);
    }

    private ProtocolCheck check(Call call, ServerConfig server) throws InterruptedException {
        Settings settings = call.settings();
        String host = settings.ip().isEmpty() ? server.host() : settings.ip();
        String fsName = settings.fsname().isEmpty() ? server.fsName() : settings.fsname();
        return new ProtocolCheck(
                machine.commands(),
                machine.programs().check(settings.checkPath()),
                new ProtocolCheck.Target(
                        host, server.port(), fsName, call.addresses().of(host)));
    }

    private static Command launch(String program, Settings settings) {
        return configured(Command.of(program, "-p", settings.pidFile()), settings);
    }

    private static Command create(String program, Settings settings) {
        return configured(Command.of(program, "-f"), settings);
    }

    private static Command configured(Command command, Settings settings) {
        return settings.alias().isEmpty()
                ? command.and(settings.fsconfig(), settings.serverconfig())
                : command.and("-a", settings.alias(), settings.fsconfig());
    }

    private PidFile pidFile(Settings settings) {
        return new PidFile(Path.of(settings.pidFile()), machine.processes(), settings.serverName());
    }

    private static Result noServerProgram(Settings settings) {
        return noProgram(Pvfs2Programs.SERVER, "server_path", settings.serverPath(), "sbin");
    }

    private static Result noCheckProgram(Settings settings) {
        return noProgram(Pvfs2Programs.CHECK, "check_path", settings.checkPath(), "bin");
    }

    /** A failover check counts this result because it names a missing file. */
    private static Result noProgram(String program, String parameter, String path, String directory) {
        String file = directory + "/" + program;
        String reason = path.isEmpty()
                ? "there is no program /usr/local/" + file + " or /usr/" + file
                        + ", and none in the PATH; install PVFS2 or set " + parameter
                : parameter + "=" + path + " is "
                        + (Files.isRegularFile(Path.of(path))
                                ? "not executable; run: chmod +x " + CommandLines.quote(path)
                                : "not a program on this node; install PVFS2 there or correct " + parameter);
        return new Result(Status.NOT_INSTALLED, reason);
    }
}
