package org.systole.pvfs2.command;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.Configuration;
import org.systole.core.command.ExitCode;
import org.systole.core.command.SharedFiles;
import org.systole.core.command.file.FileCopies;
import org.systole.core.command.file.FileRollout;
import org.systole.core.command.file.ResourceStarts;
import org.systole.core.command.operation.DraftSubmitter;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.pvfs2.command.file.Pvfs2File;
import org.systole.pvfs2.command.file.Pvfs2FileChange;
import org.systole.pvfs2.command.file.Pvfs2Server;
import org.systole.support.CommandLines;

/**
 * The part of {@code systole pvfs2 setup} that needs a running cluster: it stores the file, waits for new servers, and
 * only then restarts the others, which must learn of them.
 */
final class Pvfs2SetupRollout {
    private final Session session;
    private final Pvfs2File file;
    private final FileCopies copies;
    private final List<Pvfs2File> running;
    private final List<Pvfs2Server> existing;
    private final List<ResourceId> newServers;
    private final FileRollout rollout;
    private final boolean addsServers;

    private Pvfs2SetupRollout(Session session, Pvfs2File file, FileCopies copies, Element before, Element after)
            throws Refusal {
        this.session = session;
        this.file = file;
        this.copies = copies;
        this.running = Pvfs2Apply.versionsInUse(session, copies, file);
        this.rollout = new FileRollout(
                session, copies, file.content(), running.stream().findFirst().map(Pvfs2File::content));
        this.existing = Pvfs2Server.allOf(Configuration.of(before), file.path());
        List<String> established = existing.stream()
                .filter(server -> !server.awaitsFirstStart())
                .map(Pvfs2Server::id)
                .toList();
        List<Pvfs2Server> all = Pvfs2Server.allOf(Configuration.of(after), file.path());
        this.newServers = all.stream()
                .map(Pvfs2Server::id)
                .filter(id -> !established.contains(id))
                .map(ResourceId::new)
                .toList();
        this.addsServers = all.size() > existing.size()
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
                        session, file, new FileCopies(session, files.get(), file.path()), before, after));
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
    void storeFile(List<String> placementNodes) throws Refusal {
        Set<NodeId> differing = new TreeSet<>(copies.differing(file.version()).keySet());
        if (!addsServers) {
            if (!running.isEmpty() || differing.stream().anyMatch(copies::isUsedOn)) {
                session.warn("Warning: not all nodes and servers have this version of the file. To change that, run:"
                        + " systole pvfs2 apply " + CommandLines.quote(file.path()));
            }
            return;
        }
        Pvfs2Review review = new Pvfs2Review(session, file);
        if (existing.isEmpty()) {
            differing.removeIf(node -> !placementNodes.contains(node.value()));
            review.refuse(
                    differing.isEmpty()
                            ? List.of()
                            : List.of(file.path() + " is different on " + FileCopies.list(differing)
                                    + ", and would be replaced; make the files identical, or remove the others"));
        }
        rollout.requirePossible();
        rollout.storeFor(newServers);
    }

    /** Submits the change that creates the servers. If that or their start fails, the others keep their file. */
    ExitCode startServers(Element before, Element after, Map<String, String> disks) throws Refusal, UsageError {
        ExitCode code;
        try {
            code = new DraftSubmitter(session).submit(before, after);
            if (!session.isDryRun()) {
                Session quiet = FileRollout.quiet(session);
                ResourceStarts starts = new ResourceStarts(quiet);
                starts.retry(starts.notRunning(awaited()));
                new StorageInitialization(quiet, file.path()).finish(disks);
            }
        } catch (Refusal e) {
            boolean isCertain = e.code() != ExitCode.TIMEOUT && e.code() != ExitCode.NO_QUORUM;
            if (isCertain && addsServers && !session.isDryRun() && rollout.withdraw()) {
                throw new Refusal(
                        e.code(),
                        e.getMessage()
                                + "\nThe other servers keep the previous version of the file. To withdraw the new"
                                + " server instead, delete its group, and this node's file.");
            }
            throw e;
        }
        if (addsServers && !existing.isEmpty()) {
            rollout.apply();
            rollout.finish(true);
        }
        return code;
    }
}
