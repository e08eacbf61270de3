package org.systole.core.command.pvfs2;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.Pvfs2Server;
import org.systole.cib.view.resource.TargetRole;
import org.systole.core.command.ExitCode;
import org.systole.core.command.SharedFiles;
import org.systole.core.command.pvfs2.file.Pvfs2File;
import org.systole.core.command.pvfs2.file.Pvfs2FileChange;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.ProblemCode;
import org.systole.support.CommandLines;
import org.systole.support.Pvfs2Setting;

/** {@code systole pvfs2 apply}: makes all nodes and servers use this node's version of a configuration file. */
public record Pvfs2Apply(Session session) {
    private static final Duration REPORT_PATIENCE = Duration.ofSeconds(10);

    public ExitCode run() throws Refusal, UsageError {
        List<String> operands = session.words().operands();
        Pvfs2File file = Pvfs2File.ofOperand(session.terminal(), operands.size() == 3 ? operands.get(2) : "");
        if (!session.terminal().caller().administrator()) {
            throw new Refusal(
                    ExitCode.NOT_ALLOWED, "Permission denied: only an administrator may replace a file on all nodes.");
        }
        List<Pvfs2Server> servers = servers(file);
        SharedFiles files = session.cluster()
                .sharedFiles()
                .orElseThrow(() -> new Refusal(ExitCode.NOT_CONNECTED, "This command needs a running cluster."));
        Pvfs2Review review = new Pvfs2Review(session, file);
        review.requireValid();

        Pvfs2Copies copies = new Pvfs2Copies(session, files, file.path());
        Optional<String> unreachable = copies.unreachable();
        if (unreachable.isPresent()) {
            throw new Refusal(ExitCode.UNAVAILABLE, "Nothing was changed: " + unreachable.get() + ".");
        }
        List<Pvfs2File> running = copies.runningVersionsExcept(file);
        review.refuse(aliasMismatches(file, servers, running, copies));
        review.requireSafe(session.cib(), running);
        Pvfs2Restart restart = new Pvfs2Restart(session, file, running);
        restart.requirePossible(copies);

        boolean copied = copies.install(file, copies.users());
        boolean restarted = restart.run(copies);
        boolean retried = retryFailedServers(file, servers);
        copies.warnOfOfflineNodes();
        if (!copied && !restarted && !retried) {
            session.println("Nothing to do: all nodes and running servers already have this version.");
        } else if (!session.isDryRun()) {
            awaitReports(file);
        }
        return ExitCode.OK;
    }

    /** The nodes report their versions every few seconds, and the next command must not see the old ones. */
    private void awaitReports(Pvfs2File file) throws Refusal {
        long end = session.nanoTime() + REPORT_PATIENCE.toNanos();
        session.await(
                end,
                () -> session.snapshot()
                        .status()
                        .health()
                        .all()
                        .noneMatch(problem -> problem.subject().equals(file.path())
                                && (problem.code() == ProblemCode.SHARED_FILE
                                        || problem.code() == ProblemCode.SHARED_FILE_CONFLICT)));
    }

    /** An earlier version of the file may be why they failed. A new server is left to {@code setup}. */
    private boolean retryFailedServers(Pvfs2File file, List<Pvfs2Server> servers) throws Refusal, UsageError {
        Pvfs2Starts starts = new Pvfs2Starts(session);
        List<String> retried = starts.retry(starts.notRunning(servers.stream()
                .filter(server ->
                        !server.awaitsFirstStart() && server.primitive().targetRole() != TargetRole.STOPPED)
                .map(Pvfs2Server::id)
                .toList()));
        if (!retried.isEmpty() && !session.isDryRun()) {
            starts.await();
            List<String> down = starts.notRunning(retried);
            if (!down.isEmpty()) {
                throw new Refusal(
                        ExitCode.ERROR,
                        "All nodes have this version of " + file.path() + ", but " + starts.causes(down));
            }
        }
        return !retried.isEmpty();
    }

    private List<Pvfs2Server> servers(Pvfs2File file) throws Refusal {
        Configuration configuration = Configuration.of(session.cib());
        List<Pvfs2Server> servers = Pvfs2Server.allOf(configuration, file.path());
        if (servers.isEmpty()) {
            List<String> others = Pvfs2Server.allOf(configuration).stream()
                    .map(Pvfs2Server::file)
                    .distinct()
                    .limit(5)
                    .toList();
            throw new Refusal(
                    ExitCode.NO_SUCH_OBJECT,
                    "No server has fsconfig=" + file.path() + ". "
                            + (others.isEmpty()
                                    ? "Create the servers with systole pvfs2 setup."
                                    : "Edit and apply a file that servers read: " + String.join(", ", others)));
        }
        return servers;
    }

    private List<String> aliasMismatches(
            Pvfs2File file, List<Pvfs2Server> servers, List<Pvfs2File> running, Pvfs2Copies copies) {
        List<String> declared =
                file.settings().aliases().stream().map(Pvfs2Setting::value).toList();
        List<String> down = new Pvfs2Starts(session)
                .notRunning(servers.stream().map(Pvfs2Server::id).toList());
        List<String> started = servers.stream()
                .filter(server -> !server.awaitsFirstStart() || !down.contains(server.id()))
                .map(Pvfs2Server::alias)
                .toList();
        List<String> problems = new ArrayList<>();
        servers.stream()
                .filter(server -> started.contains(server.alias()))
                .filter(server -> !server.alias().isEmpty() && !declared.contains(server.alias()))
                .forEach(server -> problems.add(file.path() + ": " + server.id() + " could not start without its alias "
                        + server.alias() + "; add it, or use a newer version of the file"));
        // An alias that running servers already know may belong to a server outside the cluster.
        Stream<String> added = copies.servers(any -> true).isEmpty() && !started.contains("")
                ? declared.stream()
                : running.stream().flatMap(version -> new Pvfs2FileChange(version, file).addedAliases().stream());
        added.filter(alias -> !started.contains(alias))
                .forEach(alias -> problems.add(file.path() + ": no client could start without the new server " + alias
                        + "; add it with: systole pvfs2 setup " + CommandLines.quote(file.path()) + " --create-storage "
                        + alias
                        + "=DEVICE"));
        return problems.stream().distinct().limit(10).toList();
    }
}
