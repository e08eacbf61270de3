package org.systole.core.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.model.ProblemCode;
import org.systole.core.node.service.BackgroundTask;
import org.systole.core.node.service.NodeServices;
import org.systole.support.DiskSpace;

/**
 * Reports a disk that is full or nearly so, and what that affects. The texts have no current figure, because each
 * change would count as a new problem.
 */
final class DiskSpaceCheck implements NodeServices.Service {
    private static final Logger log = LoggerFactory.getLogger(DiskSpaceCheck.class);
    private static final long MINIMUM_MIB = 64;
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(15);

    /** These need free space even to overwrite a file. */
    static final Set<String> COPY_ON_WRITE = Set.of("btrfs", "zfs", "bcachefs", "nilfs2");

    private final Path var;
    private boolean typeChecked;
    private volatile boolean lacksInodes;
    private volatile boolean copyOnWrite;

    /** How much room a file system has. */
    enum Space {
        ENOUGH,
        LOW,
        NO_BLOCKS,
        NO_INODES
    }

    DiskSpaceCheck(Path base) {
        this.var = base.resolve("var");
    }

    @Override
    public void register(NodeServices services) {
        BackgroundTask task = services.task("systole-disk-space", PROBE_INTERVAL, this::probe);
        services.onStart(() -> task.requestWithin(Duration.ZERO));
        services.reportProblems(ProblemCode.DISK, this::problems);
    }

    /** The probe writes, so a hanging disk would block it. */
    private Optional<Duration> probe() {
        if (!typeChecked) {
            typeChecked = true;
            checkFileSystemType();
        }
        lacksInodes = DiskSpace.lacksInodes(var);
        return Optional.of(PROBE_INTERVAL);
    }

    private void checkFileSystemType() {
        Path raft = var.resolve("raft");
        try {
            String type = Files.isDirectory(raft) ? Files.getFileStore(raft).type() : "";
            copyOnWrite = COPY_ON_WRITE.contains(type);
            if (copyOnWrite) {
                log.warn(
                        "SY-1240 {} is on {}, which cannot reserve space for the Raft log, so this node leaves the"
                                + " cluster if the disk fills up. Give it a file system of its own, or ext4 or XFS.",
                        raft,
                        type);
            }
        } catch (IOException e) {
            log.debug("The file system type of {} is unknown", raft, e);
        }
    }

    List<String> problems() {
        Space space = space();
        List<String> problems = new ArrayList<>();
        describe(var, space, copyOnWrite).ifPresent(problems::add);
        Path logs = var.resolve("log");
        if (space != Space.NO_BLOCKS && DiskSpace.lacksBlocks(logs)) {
            problems.add("the disk of " + logs + " is full, so the log file and the audit log are not written;"
                    + " free some space");
        }
        Path run = var.resolveSibling("run");
        if (space != Space.NO_BLOCKS && DiskSpace.lacksBlocks(run)) {
            problems.add("the disk of " + run + " is full, so this node may not know after a restart what it runs;"
                    + " free some space");
        }
        return problems;
    }

    /** A worker has no Raft log, and a diskless one has a small directory, so it gets no early warning. */
    private Space space() {
        Path raft = var.resolve("raft");
        if (DiskSpace.lacksBlocks(var)) {
            return Space.NO_BLOCKS;
        }
        if (lacksInodes) {
            return Space.NO_INODES;
        }
        boolean low = Files.isDirectory(raft) && DiskSpace.usableBytes(raft) < (MINIMUM_MIB << 20);
        return low ? Space.LOW : Space.ENOUGH;
    }

    static Optional<String> describe(Path directory, Space space, boolean copyOnWrite) {
        String effect = copyOnWrite
                ? "the node leaves the cluster, because this file system cannot reserve space"
                : "the node keeps working in reserved space, but cannot store its log file, history, cib.xml or new"
                        + " plug-ins";
        return switch (space) {
            case ENOUGH -> Optional.empty();
            case LOW ->
                Optional.of("less than " + MINIMUM_MIB + " MiB are free for " + directory
                        + "; free some space. On a full disk, " + effect);
            case NO_BLOCKS -> Optional.of("the disk of " + directory + " is full: " + effect + "; free some space");
            case NO_INODES ->
                Optional.of("the disk of " + directory + " has no free inodes: the node keeps working,"
                        + " but cannot store its history, cib.xml or new plug-ins; remove some files");
        };
    }
}
