package org.systole.core.command.pvfs2;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.Pvfs2Server;
import org.systole.core.command.ExitCode;
import org.systole.core.command.SharedFiles;
import org.systole.core.command.pvfs2.file.Pvfs2File;
import org.systole.core.command.pvfs2.file.Pvfs2FileChange;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.SharedFileReport;
import org.systole.support.CommandLines;

/**
 * The part of {@code systole pvfs2 setup} that needs a running cluster: it copies the file, waits for new servers, and
 * only then restarts the others, which must learn of them.
 */
final class Pvfs2SetupRollout {
    private final Session session;
    private final Pvfs2File file;
    private final Pvfs2Copies copies;
    private final List<Pvfs2File> running;
    private final List<Pvfs2Server> existing;
    private final boolean addsServers;

    private Pvfs2SetupRollout(Session session, Pvfs2File file, Pvfs2Copies copies, Element before, Element after)
            throws Refusal {
        this.session = session;
        this.file = file;
        this.copies = copies;
        this.running = copies.runningVersionsExcept(file);
        this.existing = Pvfs2Server.allOf(Configuration.of(before), file.path());
        this.addsServers =
                Pvfs2Server.allOf(Configuration.of(after), file.path()).size() > existing.size()
                        || (!awaited().isEmpty() && running.isEmpty())
                        || running.stream()
                                .anyMatch(version -> !new Pvfs2FileChange(version, file)
                                        .addedAliases()
                                        .isEmpty());
    }

    /** Empty if the command works on a file instead of a cluster. */
    static Optional<Pvfs2SetupRollout> of(Session session, Pvfs2File file, Element before, Element after)
            throws Refusal {
        Optional<SharedFiles> files = session.cluster().sharedFiles();
        return files.isEmpty()
                ? Optional.empty()
                : Optional.of(new Pvfs2SetupRollout(
                        session, file, new Pvfs2Copies(session, files.get(), file.path()), before, after));
    }

    List<Pvfs2File> runningVersions() {
        return running;
    }

    private List<String> awaited() {
        return existing.stream()
                .filter(Pvfs2Server::awaitsFirstStart)
                .map(Pvfs2Server::id)
                .toList();
    }

    /** Without a new server, a changed file is left to {@code systole pvfs2 apply}. */
    void copyFile(List<String> placementNodes) throws Refusal {
        Set<NodeId> differing = copies.nodes(report -> !report.installed().equals(file.version()));
        Set<NodeId> targets = copies.users();
        if (!addsServers) {
            if (!running.isEmpty() || targets.stream().anyMatch(differing::contains)) {
                session.warn("Warning: not all nodes and servers have this version of the file. To change that, run:"
                        + " systole pvfs2 apply " + CommandLines.quote(file.path()));
            }
            return;
        }
        placementNodes.stream().map(NodeId::new).forEach(targets::add);
        Pvfs2Review review = new Pvfs2Review(session, file);
        if (existing.isEmpty()) {
            Set<NodeId> foreign = new TreeSet<>(copies.nodes(SharedFileReport::isReadable));
            foreign.retainAll(differing);
            foreign.retainAll(targets);
            review.refuse(
                    foreign.isEmpty()
                            ? List.of()
                            : List.of(file.path() + " is different on " + Pvfs2Copies.list(foreign)
                                    + ", and would be replaced; make the files identical, or remove the others"));
            copies.unreachable().ifPresent(reason -> session.warn("Warning: " + reason + "; copy it there yourself."));
        } else {
            review.refuse(
                    copies
                            .unreachable()
                            .map(reason -> reason + ", so the servers could end up with different versions")
                            .stream()
                            .toList());
        }
        new Pvfs2Restart(session, file, running).requirePossible(copies);
        copies.install(file, targets);
        copies.warnOfOfflineNodes();
    }

    void startServers(Map<String, String> disks) throws Refusal, UsageError {
        if (!session.isDryRun()) {
            Pvfs2Starts starts = new Pvfs2Starts(session);
            starts.retry(starts.notRunning(awaited()));
            try {
                new StorageInitialization(Pvfs2Copies.quiet(session), file.path()).finish(disks);
            } catch (Refusal e) {
                throw new Refusal(e.code(), e.getMessage() + (e.code() == ExitCode.ERROR ? takeFileBack() : ""));
            }
        }
        if (addsServers && !existing.isEmpty()) {
            new Pvfs2Restart(session, file, running).run(copies);
        }
    }

    /** Otherwise the next failover would start one of the other servers with the new version. */
    private String takeFileBack() throws Refusal {
        if (running.isEmpty() || !addsServers) {
            return "";
        }
        Pvfs2Copies now = copies.refreshedQuietly();
        Set<NodeId> others = now.users();
        others.remove(session.snapshot().self());
        now.install(running.get(0), others);
        return "\nThe other servers and nodes keep the previous version of the file. To withdraw the new server instead,"
                + " delete its group, and run systole pvfs2 apply " + CommandLines.quote(file.path())
                + " on another node.";
    }
}
