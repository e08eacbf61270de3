package org.systole.core.command.file;

import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.report.ClusterReport;
import org.systole.core.command.ExitCode;
import org.systole.core.command.SharedFiles;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.NodeRanges;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.SharedFileReport;
import org.systole.core.request.Verb;
import org.systole.core.state.FileUpdate;
import org.systole.core.state.StoredFile;

/**
 * Makes the cluster use one version of a shared file. Storing it and restarting the resources that run with another
 * are one request, so the cluster completes both even if the command or its node does not survive.
 */
public final class FileRollout {
    private static final Duration REPORT_PATIENCE = Duration.ofSeconds(10);

    private final Session session;
    private final FileCopies before;
    private final byte[] content;
    private final String version;
    private final Optional<byte[]> previous;
    private List<ResourceId> added = List.of();

    /** @param previous the version to return to if a resource does not start */
    public FileRollout(Session session, FileCopies before, byte[] content, Optional<byte[]> previous) {
        this.session = session;
        this.before = before;
        this.content = content.clone();
        this.version = SharedFileReport.version(content);
        this.previous = previous;
    }

    /** The same command for steps that must complete even if the caller has gone, whose output would end it. */
    public static Session quiet(Session session) {
        return session.with(session.words().with("quiet", ""));
    }

    /** Refuses if only some of the resources could be restarted. */
    public void requirePossible() throws Refusal {
        if (!session.snapshot().quorate()) {
            throw new Refusal(ExitCode.NO_QUORUM, "Nothing was changed, because this node has no quorum.");
        }
        List<String> outdated = outdated(before);
        List<String> unmanaged = session.snapshot().report().instances().stream()
                .filter(instance -> outdated.contains(instance.primitive()) && !instance.managed())
                .map(ClusterReport.Instance::id)
                .toList();
        if (!unmanaged.isEmpty()) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was changed, because the cluster may not restart " + NodeRanges.list(unmanaged, ", ")
                            + ". End the maintenance, or set is-managed=true.");
        }
    }

    private List<String> outdated(FileCopies copies) {
        return copies.running(loaded -> !loaded.equals(version));
    }

    /** Stores the file for resources that are about to be created, and restarts nothing yet. */
    public void storeFor(List<ResourceId> newReaders) throws Refusal {
        added = List.copyOf(newReaders);
        session.submit(request(update(before, content)));
    }

    /** Undoes {@link #storeFor}. This node keeps its file, so that the operator can repeat the command. */
    public boolean withdraw() throws Refusal {
        if (previous.isPresent()) {
            restore(Optional.of(session.snapshot().self()));
        }
        return previous.isPresent();
    }

    /** Stores the file, and restarts the outdated resources. Returns whether anything had to be done. */
    public boolean apply() throws Refusal, UsageError {
        FileCopies copies = before.refreshed(session);
        List<String> outdated = outdated(copies);
        NavigableMap<NodeId, String> differing = copies.differing(version);
        boolean isStored = copies.stored()
                .map(StoredFile::current)
                .filter(current -> current.digest().equals(version))
                .isPresent();
        if (isStored && outdated.isEmpty() && differing.keySet().stream().noneMatch(copies::isUsedOn)) {
            return false;
        }
        FileUpdate update = update(copies, content);
        boolean restarts = !isStored || !outdated.isEmpty();
        session.submit(request(restarts ? update.restartingAllExcept(undisturbed(copies, version)) : update));
        if (!session.isDryRun() && !outdated.isEmpty()) {
            awaitRestart(outdated);
        }
        return true;
    }

    private List<ResourceId> undisturbed(FileCopies copies, String wanted) {
        List<String> others = copies.running(loaded -> !loaded.equals(wanted));
        return Stream.concat(
                        added.stream(),
                        copies.running(wanted::equals).stream()
                                .filter(id -> !others.contains(id))
                                .map(ResourceId::new))
                .toList();
    }

    private FileUpdate update(FileCopies copies, byte[] wanted) {
        return FileUpdate.of(
                        copies.path(),
                        copies.stored().map(StoredFile::revision).orElse(0L),
                        wanted,
                        Stream.concat(copies.readers().stream(), added.stream())
                                .distinct()
                                .toList())
                .superseding(
                        copies.differing(SharedFileReport.version(wanted)).values().stream()
                                .distinct()
                                .toList(),
                        Optional.empty());
    }

    private Verb request(FileUpdate update) {
        return new Verb.StoreFile(update, session.origin());
    }

    private void awaitRestart(List<String> resources) throws Refusal, UsageError {
        ResourceStarts starts = new ResourceStarts(quiet(session));
        starts.await();
        List<String> down = starts.notRunning(resources);
        if (!down.isEmpty()) {
            throw new Refusal(ExitCode.ERROR, starts.causes(down) + rollBack(starts, down));
        }
        if (!session.isQuiet()) {
            session.println("Restarted " + NodeRanges.list(resources, ", ") + ".");
        }
    }

    private String rollBack(ResourceStarts starts, List<String> down) throws Refusal, UsageError {
        if (previous.isEmpty()) {
            return "\nThe previous version is unknown, so it was not restored. Correct the file, and run this command"
                    + " again.";
        }
        restore(Optional.empty());
        starts.retry(down);
        starts.await();
        List<String> stillDown = starts.notRunning(down);
        return "\nThe previous version was restored"
                + (stillDown.isEmpty()
                        ? ", and the resources are running with it"
                        : ", but " + NodeRanges.list(stillDown, ", ") + " did not start; see systole diagnose")
                + ". Your version is in " + SharedFiles.backup(before.path()) + ".";
    }

    private void restore(Optional<NodeId> sparedNode) throws Refusal {
        FileCopies copies = before.refreshed(session);
        byte[] old = previous.orElseThrow();
        quiet(session)
                .submit(request(update(copies, old)
                        .superseding(List.of(), sparedNode)
                        .restartingAllExcept(undisturbed(copies, SharedFileReport.version(old)))));
    }

    /** Ends a command that applies a file. The next one must not see the nodes' earlier reports. */
    public ExitCode finish(boolean changed) throws Refusal {
        if (!changed) {
            session.requireCurrentState();
            session.println("Nothing to do: the cluster and all running resources already have this version.");
        } else if (!session.isDryRun()) {
            session.await(
                    session.nanoTime() + REPORT_PATIENCE.toNanos(),
                    () -> session.snapshot()
                            .status()
                            .health()
                            .all()
                            .noneMatch(problem -> problem.subject().equals(before.path())
                                    && (problem.code() == ProblemCode.SHARED_FILE
                                            || problem.code() == ProblemCode.SHARED_FILE_CONFLICT)));
        }
        return ExitCode.OK;
    }
}
