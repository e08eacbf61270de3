package org.systole.core.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.model.Position;
import org.systole.core.replication.storage.FileOperations;
import org.systole.core.replication.storage.LogRecovery;
import org.systole.core.replication.storage.LogStore;
import org.systole.core.replication.storage.Newcomer;

/**
 * A log that has lost against the diverged log of its peer, in {@code var/raft.outdated-ID}. Systole never deletes it.
 * Its file {@code unresolved} holds the position of the fork, until it is clear what becomes of the later changes.
 */
public final class SetAsideLog {
    private static final Logger log = LoggerFactory.getLogger(SetAsideLog.class);
    private static final String INFIX = ".outdated-";
    private static final String UNRESOLVED = "unresolved";
    private static final Pattern POSITION = Pattern.compile("(\\d{1,18})\\.(\\d{1,18})\\s*");

    private final Path directory;

    private SetAsideLog(Path directory) {
        this.directory = directory;
    }

    /** The empty log that replaces it can join the cluster, but never found one. */
    static void create(Path directory, String logId, Position fork, FileOperations files) throws IOException {
        Newcomer.at(directory).create(files);
        files.replace(directory.resolve(UNRESOLVED), fork + "\n");
        String name = directory.getFileName() + INFIX + logId;
        Path aside = directory.resolveSibling(name);
        for (int copy = 2; Files.exists(aside); copy++) { // a restored disk brings the same log back
            aside = directory.resolveSibling(name + "-" + copy);
        }
        try {
            files.rename(directory, aside);
        } catch (IOException e) {
            throw new IOException(
                    "the other node has continued without this node's Raft log, which cannot be renamed: "
                            + e.getMessage() + ". Move the contents of " + directory + " to a new directory " + aside
                            + ", and start the node again",
                    e);
        }
        files.forceDirectory(directory.getParent());
        log.warn(
                "SY-1222 The other node has continued without this node's Raft log, so the log was moved to {}."
                        + " This node fetches all data from the other node",
                aside);
    }

    /** The logs in this node directory about which the operator has not decided yet. */
    public static List<SetAsideLog> unresolved(Path base) throws IOException {
        Path var = base.resolve("var");
        return Files.notExists(var)
                ? List.of()
                : FileOperations.REAL.list(var).stream()
                        .filter(path -> path.getFileName().toString().startsWith("raft" + INFIX))
                        .filter(path -> Files.exists(path.resolve(UNRESOLVED)))
                        .map(SetAsideLog::new)
                        .toList();
    }

    public Path directory() {
        return directory;
    }

    /** {@link Position#NONE} if it is unknown. */
    public Position fork() throws IOException {
        Matcher position = POSITION.matcher(Files.readString(directory.resolve(UNRESOLVED)));
        return position.matches()
                ? new Position(Long.parseLong(position.group(1)), Long.parseLong(position.group(2)))
                : Position.NONE;
    }

    /**
     * Applies the whole log. The last entries may have been acknowledged although the log does not record that yet.
     *
     * @param applied called after the snapshot and after each entry
     */
    public void replay(ReplicatedLog.StateMachine user, Consumer<Position> applied) throws IOException {
        if (Files.notExists(directory.resolve("ballot"))) {
            throw new IOException(directory + " contains no Raft log");
        }
        LogRecovery.Recovered found = LogRecovery.recover(directory, FileOperations.REAL, LogStore.Limits.NORMAL);
        found.ballot().close();
        LogMachine machine = new LogMachine(user);
        found.snapshot().ifPresent(snapshot -> {
            machine.restore(snapshot);
            applied.accept(machine.position());
        });
        for (long index = machine.position().index() + 1;
                index <= found.content().last();
                index++) {
            LogStore.Entry entry = found.content().get(index);
            machine.apply(new Position(entry.term(), index), entry.body());
            applied.accept(machine.position());
        }
    }

    /** The log stays, but is no longer reported. */
    public void resolve() throws IOException {
        FileOperations.REAL.rename(directory.resolve(UNRESOLVED), directory.resolve("resolved"));
        FileOperations.REAL.forceDirectory(directory);
    }
}
