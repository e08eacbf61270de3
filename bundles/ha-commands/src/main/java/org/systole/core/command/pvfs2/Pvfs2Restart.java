package org.systole.core.command.pvfs2;

import java.util.ArrayList;
import java.util.List;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.Pvfs2Server;
import org.systole.core.command.ExitCode;
import org.systole.core.command.SharedFiles;
import org.systole.core.command.edit.NameValueSets;
import org.systole.core.command.pvfs2.file.Pvfs2File;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.NodeRanges;
import org.systole.support.Pvfs2Setting;

/**
 * Restarts the servers that run with another version of their file, all at once. It changes a parameter, so that the
 * cluster completes the restart even if the command or its node does not survive.
 *
 * @param previous the versions that servers were running with; the first is restored if a server does not start
 */
record Pvfs2Restart(Session session, Pvfs2File file, List<Pvfs2File> previous) {
    /** A server that was starting while the file was copied needs a second round. */
    private static final int MAX_ROUNDS = 2;

    /** Refuses if only some of the servers could be restarted. */
    void requirePossible(Pvfs2Copies copies) throws Refusal {
        if (!session.snapshot().quorate()) {
            throw new Refusal(ExitCode.NO_QUORUM, "Nothing was changed, because this node has no quorum.");
        }
        List<String> outdated = outdated(copies, file);
        List<String> unmanaged = session.snapshot().report().instances().stream()
                .filter(server -> outdated.contains(server.id()) && !server.managed())
                .map(ClusterReport.Instance::id)
                .toList();
        if (!unmanaged.isEmpty()) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was changed, because the cluster may not restart " + NodeRanges.list(unmanaged, ", ")
                            + ". End the maintenance, or set is-managed=true.");
        }
    }

    private static List<String> outdated(Pvfs2Copies copies, Pvfs2File wanted) {
        return copies.servers(version -> !version.equals(wanted.version()));
    }

    /** Call it after the file has been copied. Returns whether any server was restarted. */
    boolean run(Pvfs2Copies before) throws Refusal, UsageError {
        Pvfs2Copies copies = before.refreshed();
        List<String> restarted = new ArrayList<>();
        for (int round = 0; !outdated(copies, file).isEmpty(); round++) {
            List<String> servers = outdated(copies, file);
            if (round == MAX_ROUNDS) {
                throw new Refusal(
                        ExitCode.ERROR,
                        NodeRanges.list(servers, ", ") + " did not load this version of " + file.path()
                                + ". Does something else change that file? See systole diagnose.");
            }
            restart(servers, copies);
            if (session.isDryRun()) {
                return true;
            }
            servers.stream().filter(id -> !restarted.contains(id)).forEach(restarted::add);
            copies = copies.refreshed();
        }
        if (!restarted.isEmpty() && !session.isQuiet()) {
            session.println("Restarted " + NodeRanges.list(restarted, ", ") + ". Clients that have the file system"
                    + " mounted use the new version after they remount it.");
        }
        return !restarted.isEmpty();
    }

    private void restart(List<String> servers, Pvfs2Copies copies) throws Refusal, UsageError {
        Pvfs2Starts starts = new Pvfs2Starts(session);
        try {
            setVersion(servers, file);
        } catch (Refusal e) {
            boolean certain = e.code() == ExitCode.CONFIGURATION || e.code() == ExitCode.UNSAFE;
            if (!certain || session.isDryRun()) {
                throw e;
            }
            throw new Refusal(e.code(), e.getMessage() + quietly().restore(copies, List.of()));
        }
        if (!session.isDryRun()) {
            starts.await();
            List<String> down = starts.notRunning(servers);
            if (!down.isEmpty()) {
                String causes = starts.causes(down);
                throw new Refusal(ExitCode.ERROR, causes + quietly().restore(copies, down));
            }
        }
    }

    /** The epoch makes the value differ even if the same version was applied before. */
    private void setVersion(List<String> servers, Pvfs2File wanted) throws Refusal {
        String value = wanted.version() + "." + session.cib().attribute("epoch", "0");
        session.effect().substitute(value, wanted.version());
        new Pvfs2Starts(session).set(servers, NameValueSets.PARAMETERS, "fsconfig_version", value);
    }

    private Pvfs2Restart quietly() {
        return new Pvfs2Restart(Pvfs2Copies.quiet(session), file, previous);
    }

    private String restore(Pvfs2Copies stale, List<String> down) throws Refusal, UsageError {
        if (previous.isEmpty()) {
            return "\nThe previous version is unknown, so it was not restored. Correct the file, and run this command"
                    + " again.";
        }
        Pvfs2File old = previous.get(0);
        Pvfs2Copies copies = stale.refreshedQuietly();
        copies.install(old, copies.users());
        Pvfs2Starts starts = new Pvfs2Starts(session);
        List<String> aliases =
                old.settings().aliases().stream().map(Pvfs2Setting::value).toList();
        List<String> outdated = outdated(copies, old);
        // A server that was just added cannot run with the previous version.
        setVersion(
                Pvfs2Server.allOf(Configuration.of(session.cib()), file.path()).stream()
                        .filter(server -> outdated.contains(server.id())
                                && (server.alias().isEmpty() || aliases.contains(server.alias())))
                        .map(Pvfs2Server::id)
                        .toList(),
                old);
        starts.retry(down);
        starts.await();
        List<String> stillDown = starts.notRunning(down);
        return "\nThe previous version was restored"
                + (stillDown.isEmpty()
                        ? ", and the servers are running with it"
                        : ", but " + NodeRanges.list(stillDown, ", ") + " did not start; see systole diagnose")
                + ". Your version is in " + SharedFiles.backup(file.path()) + ".";
    }
}
