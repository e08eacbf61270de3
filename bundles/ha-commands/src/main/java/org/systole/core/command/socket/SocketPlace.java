package org.systole.core.command.socket;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The socket in its directory, with the rights that keep everybody out but the owner, and the members of a group if
 * this machine has it. They can pass through the directory and not look into it; what else is there stays the owner's.
 */
final class SocketPlace {
    private static final Logger log = LoggerFactory.getLogger(SocketPlace.class);

    private final Path socket;
    private final Path directory;
    private final String group;

    SocketPlace(Path socket, String group) {
        this.socket = socket;
        this.directory = socket.getParent();
        this.group = group;
    }

    /** Makes the directory ready, before the socket is there. */
    void prepare() throws IOException {
        Files.createDirectories(directory);
        set(directory, "rwx------");
        try (DirectoryStream<Path> others = Files.newDirectoryStream(directory)) {
            for (Path other : others) {
                keepOwners(other);
            }
        }
        Optional<GroupPrincipal> members = members();
        if (members.isPresent() && give(directory, members.get())) {
            set(directory, "rwx--x---");
        }
    }

    /** Lets callers in: nobody can pass through the directory before it is ready. */
    void open() throws IOException {
        set(socket, "rw-------");
        Optional<GroupPrincipal> members = members();
        if (members.isPresent() && give(socket, members.get())) {
            set(socket, "rw-rw----");
        }
    }

    private Optional<GroupPrincipal> members() throws IOException {
        if (group.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    socket.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByGroupName(group));
        } catch (UserPrincipalNotFoundException e) {
            log.debug("only the node's own user can run commands, because group {} does not exist", group);
            return Optional.empty();
        }
    }

    /** A node that is not run by root may not be in the group, and cannot give it anything. */
    private static boolean give(Path path, GroupPrincipal to) {
        try {
            Files.getFileAttributeView(path, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                    .setGroup(to);
            return true;
        } catch (IOException e) {
            log.warn("SY-1707 members of {} cannot run commands: {}", to.getName(), e.toString());
            return false;
        }
    }

    private static void set(Path path, String mode) throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
    }

    private static void keepOwners(Path path) throws IOException {
        if (!Files.isSymbolicLink(path)) {
            Set<PosixFilePermission> mode = EnumSet.copyOf(Files.getPosixFilePermissions(path));
            mode.retainAll(PosixFilePermissions.fromString("rwx------"));
            Files.setPosixFilePermissions(path, mode);
        }
    }
}
