package org.systole.core.command.service;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.boot.NodeProcess;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.StatusExtension;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.monitoring.Views;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.Session;
import org.systole.core.command.socket.CommandServer;
import org.systole.core.command.socket.Conversation;
import org.systole.core.command.syntax.CommandExtension;
import org.systole.core.console.ClusterView;
import org.systole.core.console.Console;
import org.systole.core.request.Caller;
import org.systole.support.FileWatch;

/**
 * Serves the operators' commands: on the node's socket, and as a service to the bundles beside the core. Immediate,
 * because the command line comes through the file system and asks no registry.
 */
@Component(service = Console.class, immediate = true)
public final class NodeCommands implements Console {
    private static final Logger log = LoggerFactory.getLogger(NodeCommands.class);

    /** Exit code of {@code sysexits.h}: a service that is needed is not available. */
    private static final int UNAVAILABLE = 69;

    /** A view of the same snapshot is good for so long: only rules on the time of day can make it old. */
    private static final long FRESH_MILLIS = 60_000;

    private static final Duration INBOX_INTERVAL = Duration.ofSeconds(2);
    private static final long INBOX_BUSY_MILLIS = 500;

    /** Of management: who knows its password, and who is attached to this process, as only its own user can be. */
    private static final Set<String> ADMINISTRATORS = Set.of("admin", "local");

    private final ClusterAccess cluster;
    private final Clock clock;
    private final Commands commands;
    private final CommandServer server;
    private final Path archives;
    private final FileWatch inboxWatch;
    private volatile Seen seen;

    private record Seen(ClusterAccess.Snapshot snapshot, ClusterView view) {
        boolean shows(ClusterAccess.Snapshot now, long millis) {
            return snapshot == now && Math.abs(millis - view.taken()) < FRESH_MILLIS;
        }
    }

    @Activate
    public NodeCommands(@Reference ClusterAccess cluster, @Reference NodeProcess process) {
        // ServiceLoader opens the jars by their paths, at which a package may later install another version.
        log.debug(
                "Loaded {} extensions of commands and {} of the status.",
                CommandExtension.INSTALLED.size(),
                StatusExtension.INSTALLED.size());
        this.clock = Clock.systemDefaultZone();
        this.cluster = cluster;
        this.archives = process.base().resolve("var/reports");
        this.commands = new Commands(
                new Session.Surroundings(
                        cluster,
                        new FileAudit(
                                process.base().resolve("var/log/audit.log"),
                                change -> cluster.audit().keep(change)),
                        PlanForecast.withScheduler(cluster.clock()),
                        cluster.clock()),
                (program, bug) -> log.error("SY-1701 Command {} failed with an internal error.", program, bug));
        this.server = new CommandServer(
                Conversation.chooseSocket(process.base()),
                process.minimal() ? "" : Caller.MEMBERS,
                commands,
                CommandServer.Limits.USUAL);
        try {
            server.start();
        } catch (IOException e) {
            // A node that nobody can talk to is no use; the operator learns why from the exit.
            process.exit(UNAVAILABLE, e.getMessage());
        }
        Path directory = process.base().resolve("deploy/cluster");
        PluginInbox inbox = new PluginInbox(
                directory,
                cluster,
                commands::run,
                Set.copyOf(List.of("root", "hacluster", System.getProperty("user.name"))),
                System::nanoTime);
        this.inboxWatch = new FileWatch("systole-inbox", () -> List.of(directory), INBOX_INTERVAL, () -> poll(inbox));
        inboxWatch.start();
    }

    private static void poll(PluginInbox inbox) {
        try {
            while (inbox.poll()) {
                TimeUnit.MILLISECONDS.sleep(INBOX_BUSY_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            log.warn("SY-2006 Cannot process the files in deploy/cluster; retrying: {}", e.toString());
        }
    }

    @Override
    public ClusterView view() {
        ClusterAccess.Snapshot snapshot = cluster.snapshot();
        long now = clock.millis();
        Seen last = seen;
        if (last == null || !last.shows(snapshot, now)) {
            last = new Seen(snapshot, Views.of(snapshot, now));
            seen = last;
        }
        return last.view().at(now);
    }

    @Override
    public AutoCloseable onChange(Runnable listener) {
        return cluster.onChange(listener);
    }

    @Override
    public Reply run(Call call) {
        return run(call, Optional.empty());
    }

    @Override
    public Reply runWithFile(Call call, Path file) {
        return run(call, Optional.of(file));
    }

    private Reply run(Call call, Optional<Path> file) {
        Caller caller = ADMINISTRATORS.contains(call.user())
                ? Caller.administrator(call.user())
                : call.role()
                        .or(() -> cluster.users().user(call.user()).map(user -> user.role()))
                        .map(role -> Caller.of(call.user(), role))
                        .orElseGet(() -> Caller.user(call.user(), List.of()));
        CapturedTerminal terminal = new CapturedTerminal(caller, call.way(), call.from(), call.input(), archives);
        file.ifPresent(terminal::supply);
        int code = commands.run(call.words(), terminal).number();
        return new Reply(code, terminal.output(), terminal.errors());
    }

    @Deactivate
    void end() throws IOException {
        inboxWatch.close();
        server.close();
    }
}
