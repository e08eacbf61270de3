package org.systole.cli.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.systole.api.text.FileText;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.model.Problem;
import org.systole.core.settings.BadSettings;
import org.systole.core.settings.HaCf;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.machine.BackupState;
import org.systole.core.state.secret.MissingSecrets;
import org.systole.support.CommandLines;
import org.systole.support.InputLimit;

/** Writes the files of a backup to a machine that has no cluster data. It overwrites nothing. */
public final class BackupRestorer {
    /** How the {@code ha.cf} of a worker becomes that of a voter. */
    public static final String WORKER_REMEDY = "Before you start a restored voter, replace the voters line of its ha.cf"
            + " with the lines 'node NAME' and 'ucast DEVICE ADDRESS' of each voter.";

    private static final String CIB = "base/cib.xml";
    private static final String SETTINGS = "base/ha.cf";

    private final Path base;
    private final Path root;
    private final Deque<Path> created = new ArrayDeque<>();
    private final List<String> warnings = new ArrayList<>();

    public BackupRestorer(Path base, Path root) {
        this.base = base;
        this.root = root;
    }

    /** Returns the existing files that differ from the backup. After a failure, it removes what it has written. */
    public List<Path> restore(BackupArchive archive) throws IOException {
        if (Files.exists(base.resolve("var/raft"))
                || differs(archive, CIB)
                || differs(archive, "base/" + BackupState.FILE)) {
            throw new IOException(base + " already holds a cluster; to replace it, stop Systole on all nodes,"
                    + " and move that directory away on each");
        }
        List<Path> kept = new ArrayList<>();
        try {
            createDirectory(base.resolve("deploy"));
            // A node cannot start without ha.cf, so an interrupted restore leaves none that starts incomplete.
            Map<Boolean, List<String>> names =
                    archive.names().stream().collect(Collectors.partitioningBy(SETTINGS::equals));
            for (List<String> some : List.of(names.get(false), names.get(true))) {
                archive.extract(some, (name, content) -> {
                    Path file = target(name);
                    if (differs(archive, name)) {
                        kept.add(file);
                    } else if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                        createDirectory(file.getParent());
                        BackupArchive.writeOwnerOnly(file, content);
                        created.push(file);
                        restoreOwnership(archive, name, file);
                        Files.setPosixFilePermissions(file, archive.mode(name));
                    }
                });
            }
        } catch (IOException e) {
            for (Path path : created) {
                Files.deleteIfExists(path);
            }
            throw e;
        }
        return kept;
    }

    /** The secrets that the restored configuration refers to and the backup lacks, one sentence each. */
    public List<String> missingSecrets() throws IOException {
        Element configuration = restored(CIB).childOrEmpty("configuration");
        KeptSecrets secrets =
                KeptSecrets.read(restored("base/" + BackupState.FILE).children("secret"));
        return Problem.causes(MissingSecrets.of(configuration, secrets).problems());
    }

    private Element restored(String name) throws IOException {
        Path file = target(name);
        try {
            return Files.exists(file) ? Xml.parseStored(file.toString(), Files.readString(file)) : Element.of("absent");
        } catch (Xml.Malformed e) {
            return Element.of("malformed"); // the node reports that when it starts
        }
    }

    /** The files whose user or group could not be restored, one sentence each. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    private void restoreOwnership(BackupArchive archive, String name, Path file) {
        UserPrincipalLookupService accounts = file.getFileSystem().getUserPrincipalLookupService();
        PosixFileAttributeView view =
                Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        Optional<String> owner = archive.ownership(BackupArchive.OWNER, name);
        Optional<String> group = archive.ownership(BackupArchive.GROUP, name);
        try {
            if (owner.isPresent()) {
                view.setOwner(accounts.lookupPrincipalByName(owner.get()));
            }
            if (group.isPresent()) {
                view.setGroup(accounts.lookupPrincipalByGroupName(group.get()));
            }
        } catch (IOException e) {
            String principals = owner.orElse("") + group.map(":"::concat).orElse("");
            warnings.add(file + " belonged to " + principals + ", which "
                    + (e instanceof UserPrincipalNotFoundException ? "this machine lacks" : "could not be set")
                    + "; when the account exists, run as root: chown " + CommandLines.join(List.of(principals, file)));
        }
    }

    /** Whether the {@code ha.cf} in this directory is that of a worker. */
    public static boolean hasWorkerSettings(Path base) throws IOException {
        Path file = base.resolve("ha.cf");
        try {
            return Files.exists(file)
                    && HaCf.parse(file.toString(), FileText.lines(InputLimit.SETTINGS.read(file)))
                            .nodes()
                            .isEmpty();
        } catch (BadSettings e) {
            return false; // the node reports that when it starts
        }
    }

    private boolean differs(BackupArchive archive, String name) throws IOException {
        return Files.exists(target(name)) && !archive.matches(name, target(name));
    }

    private Path target(String name) {
        return (name.startsWith("base/") ? base : root).resolve(name.substring(name.indexOf('/') + 1));
    }

    private void createDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            createDirectory(directory.getParent());
            created.push(Files.createDirectory(directory));
            boolean secret = directory.startsWith(base.resolve("var")) || directory.endsWith("etc/systole");
            Files.setPosixFilePermissions(
                    directory, PosixFilePermissions.fromString(secret ? "rwx------" : "rwxr-xr-x"));
        }
    }
}
