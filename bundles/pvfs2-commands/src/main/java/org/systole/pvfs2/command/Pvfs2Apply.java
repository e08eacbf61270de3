package org.systole.pvfs2.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.cib.view.Configuration;
import org.systole.core.command.ExitCode;
import org.systole.core.command.SharedFiles;
import org.systole.core.command.file.FileCopies;
import org.systole.core.command.file.FileRollout;
import org.systole.core.command.file.ResourceStarts;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.pvfs2.command.file.Pvfs2File;
import org.systole.pvfs2.command.file.Pvfs2FileChange;
import org.systole.pvfs2.command.file.Pvfs2Server;
import org.systole.pvfs2.support.Pvfs2Setting;
import org.systole.support.CommandLines;

/** {@code systole pvfs2 apply}: makes all nodes and servers use this node's version of a configuration file. */
public record Pvfs2Apply(Session session) {
    public ExitCode run() throws Refusal, UsageError {
        List<String> operands = session.words().operands();
        Pvfs2File file = Pvfs2File.ofOperand(session.terminal()::read, operands.size() == 3 ? operands.get(2) : "");
        List<Pvfs2Server> servers = servers(file);
        SharedFiles files = FileCopies.require(session);
        Pvfs2Review review = new Pvfs2Review(session, file);
        review.requireValid();

        FileCopies copies = new FileCopies(session, files, file.path());
        Optional<String> unreachable = copies.unreachable();
        if (unreachable.isPresent()) {
            throw new Refusal(ExitCode.UNAVAILABLE, "Nothing was changed: " + unreachable.get() + ".");
        }
        List<Pvfs2File> running = versionsInUse(session, copies, file);
        review.refuse(aliasMismatches(file, servers, running, copies));
        review.requireSafe(session.cib(), running);
        FileRollout rollout = new FileRollout(
                session, copies, file.content(), running.stream().findFirst().map(Pvfs2File::content));
        rollout.requirePossible();

        boolean applied = rollout.apply();
        if (!copies.running(version -> !version.equals(file.version())).isEmpty() && !session.isQuiet()) {
            session.println("Clients that have the file system mounted use the new version after they remount it.");
        }
        // A new server is left to setup.
        List<String> established = servers.stream()
                .filter(server -> !server.awaitsFirstStart())
                .map(Pvfs2Server::id)
                .toList();
        return rollout.finish(new ResourceStarts(session).retryWith(file.path(), established) || applied);
    }

    /** The other versions that the servers' storage has been used with. */
    static List<Pvfs2File> versionsInUse(Session session, FileCopies copies, Pvfs2File file) throws Refusal {
        boolean hasRun = !copies.running(_ -> true).isEmpty()
                || Pvfs2Server.allOf(Configuration.of(session.cib()), file.path()).stream()
                        .anyMatch(server -> !server.awaitsFirstStart());
        return hasRun
                ? copies.versionsInUseExcept(file.version()).stream()
                        .map(content -> new Pvfs2File(file.path(), content))
                        .toList()
                : List.of();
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
            Pvfs2File file, List<Pvfs2Server> servers, List<Pvfs2File> running, FileCopies copies) {
        List<String> declared =
                file.settings().aliases().stream().map(Pvfs2Setting::value).toList();
        List<String> down = new ResourceStarts(session)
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
        Stream<String> added = copies.running(any -> true).isEmpty() && !started.contains("")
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
