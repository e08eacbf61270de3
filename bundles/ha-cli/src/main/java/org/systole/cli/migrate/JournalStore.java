package org.systole.cli.migrate;

import static org.systole.support.CommandLines.quote;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.systole.support.AtomicFile;

/** Stores the {@link Journal}, and keeps a second command on this node or another from migrating at the same time. */
final class JournalStore implements AutoCloseable {
    static final String FILE_NAME = "migration.xml";

    private final Installation installation;
    private final Path file;
    private final String owner;
    private final FileChannel lock;

    JournalStore(Installation installation) throws IOException {
        this.installation = installation;
        this.file = Files.createDirectories(installation.base()).resolve(FILE_NAME);
        this.owner = quote(installation.base().resolve("migration.owner"));
        this.lock = FileChannel.open(
                installation.base().resolve("migration.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (lock.tryLock() == null) {
            lock.close();
            throw new MigrationException("another systole migrate is running on this node; wait until it has ended");
        }
    }

    /** The first node of the list arbitrates: only one command can create the link there. */
    void claimCluster() {
        NodeShell shell = installation.shell();
        String holder = shell.require(
                        installation.nodes().get(0),
                        "mkdir -p %s; ln -sT %s %3$s 2> /dev/null || true; readlink %3$s"
                                .formatted(quote(installation.base()), quote(shell.self()), owner))
                .strip();
        if (!holder.equals(shell.self())) {
            throw new MigrationException(
                    "a migration that was started on " + holder + " is unfinished; continue it there");
        }
    }

    Optional<Journal> read() throws IOException {
        return Files.exists(file)
                ? Optional.of(Journal.parse(file.toString(), Files.readString(file)))
                : Optional.empty();
    }

    /** The CIB may hold passwords. */
    Journal write(Journal journal) throws IOException {
        AtomicFile.writeOwnerOnly(
                file,
                file.resolveSibling("migration.new"),
                journal.format().getBytes(StandardCharsets.UTF_8),
                AtomicFile.Durability.FILE_AND_DIRECTORY);
        return journal;
    }

    void finish() throws IOException {
        installation.shell().require(installation.nodes().get(0), "rm -f " + owner);
        Files.deleteIfExists(file);
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
