package org.systole.agent.pvfs2;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.agent.Steps;
import org.systole.api.linux.ProcessId;
import org.systole.api.process.Deadline;

/** Keeps one server process from acknowledging what its disks do not store, and reports when that may have happened. */
final class StorageGuard implements AutoCloseable {
    private static final String CHECK = ", so acknowledged files may be missing or wrong; follow \"After an I/O error\""
            + " in the manual's page how-to/pvfs2.md";
    private static final Duration STOP_LIMIT = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(10);

    private final Machine machine;
    private final ServerConfig config;
    private final ServerPause pause;
    private final DiskErrors errors;
    private final SynchronousWrites writes;
    private volatile Optional<SpaceWatch> watch = Optional.empty();

    /** Queries the server. */
    interface Query {
        Result ask() throws InterruptedException;
    }

    StorageGuard(Machine machine, Settings settings, ServerConfig config, ProcessId server) {
        this.machine = machine;
        this.config = config;
        this.pause = new ServerPause(machine, settings, server);
        this.errors = new DiskErrors(machine, config);
        this.writes = new SynchronousWrites(machine, config);
    }

    boolean guards(ProcessId server) {
        return pause.server().equals(server);
    }

    /** A probe and a command that calls the agent itself change no disk, and leave errors for the node to find. */
    private static boolean onlyLooks(Request request) {
        return request.probe() || isFromCommand(request);
    }

    private static boolean isFromCommand(Request request) {
        return Boolean.parseBoolean(request.meta().get(Request.ONCE));
    }

    /** A probe begins it too, because no monitor follows in maintenance mode. */
    void beginWatching(Request request) {
        if (watch.isEmpty() && !isFromCommand(request)) {
            watch = Optional.of(SpaceWatch.start(config, pause, SpaceLeft.configuredReserve(request)));
        }
    }

    /** Does no I/O. */
    boolean hasPaused() {
        return watch.filter(SpaceWatch::isPaused).isPresent();
    }

    /** A paused server is degraded, because neither a restart nor a failover frees space. */
    Result monitor(Request request, FsConfig file, ServerFinder finder, Query query, Steps steps, Deadline deadline)
            throws InterruptedException {
        Duration limit = deadline.left().dividedBy(10);
        Optional<String> error = errors.check(!onlyLooks(request) && !SynchronousWrites.acceptsCaching(request), limit);
        if (error.isPresent()) {
            return steps.failed(risk(error.get()));
        }
        beginWatching(request);
        OptionalLong reserve = SpaceLeft.configuredReserve(request);
        List<SpaceLeft> spaces = SpaceWatch.measure(config, reserve, limit);
        if (!isFromCommand(request) && watch.orElseThrow().update(reserve, spaces, limit)) {
            steps.note("resumed the server"); // one that was paused at its start has yet to listen
            deadline.within(limit.multipliedBy(3)).await(POLL, () -> hasPaused() || !isStarting(finder));
        }
        Result answer = isPaused() ? steps.ok() : query.ask();
        List<String> warnings = new ArrayList<>();
        if (isPaused()) {
            warnings.add(pauseReason(request, SpaceWatch.measure(config, reserve, limit)));
        } else if (answer.status() == Status.OK) {
            warnings.addAll(warnings(request, file, spaces, deadline.left().dividedBy(5)));
        } else {
            return answer;
        }
        watch.flatMap(SpaceWatch::takeOverrun).ifPresent(full -> warnings.addFirst(risk(overrun(full))));
        return warnings.isEmpty() ? steps.ok() : steps.end(Status.DEGRADED, String.join(". ", warnings));
    }

    private boolean isPaused() {
        return watch.map(SpaceWatch::isPaused).orElseGet(pause::isRecorded);
    }

    private boolean isStarting(ServerFinder finder) {
        return finder.again(pause.server()).filter(found -> !found.listening()).isPresent();
    }

    private static String pauseReason(Request request, List<SpaceLeft> spaces) {
        return spaces.stream()
                .filter(SpaceLeft::isAtReserve)
                .findFirst()
                .map(space -> space.pauseReason(request.resource().value()))
                .orElse("the server is paused until a monitor finds more space than the reserve");
    }

    private List<String> warnings(Request request, FsConfig file, List<SpaceLeft> spaces, Duration limit)
            throws InterruptedException {
        List<String> warnings = new ArrayList<>();
        int percent = Settings.lookingFor(request).freePercentage();
        spaces.stream()
                .flatMap(space -> space.warning(request.resource().value(), percent).stream())
                .findFirst()
                .ifPresent(warnings::add);
        new LmdbCheck(request).warning(config, limit).ifPresent(warnings::add);
        writes.ensure(request, !onlyLooks(request), Deadline.in(limit.multipliedBy(2), machine.ticker()))
                .or(() -> SynchronousWrites.metadataWarning(request, file))
                .ifPresent(warnings::add);
        return warnings;
    }

    /** The result of a stop, with what has happened since the last monitor. */
    Result withLastErrors(Result stop, Deadline deadline) throws InterruptedException {
        Duration limit = deadline.within(STOP_LIMIT).left().dividedBy(2);
        return errors.check(true, limit)
                .or(() -> watch.flatMap(SpaceWatch::takeOverrun).map(StorageGuard::overrun))
                .map(cause -> new Result(
                        stop.status(),
                        risk(cause) + (stop.reason().isEmpty() ? "" : ". " + stop.reason()),
                        stop.steps()))
                .orElse(stop);
    }

    private static String overrun(SpaceLeft full) {
        return "the disk of " + full.place() + " became full";
    }

    private static String risk(String cause) {
        return Result.DATA_AT_RISK + cause + " under the running server" + CHECK;
    }

    @Override
    public void close() {
        watch.ifPresent(SpaceWatch::close);
    }
}
