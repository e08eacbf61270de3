package org.systole.launcher.deploy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A directory of files that have passed their trial, one for each name. Several of them change at once: the new ones
 * are staged in a hidden directory, whose renaming is the commit. One change is in progress at a time.
 */
final class PlugInStore {
    /** The syntax that OSGi specifies for a symbolic name, which is also a safe file name. */
    private static final Pattern NAME = Pattern.compile("(?=.{1,200}$)[\\w-]+(\\.[\\w-]+)*");

    private static final String REMOVED = ".removed";

    private final Path directory;
    private final Path staged;
    private final Path committed;

    PlugInStore(Path directory) {
        this.directory = directory;
        this.staged = directory.resolve(".change");
        this.committed = directory.resolve(".committed");
    }

    static boolean isValidName(String symbolicName) {
        return NAME.matcher(symbolicName).matches();
    }

    Path directory() {
        return directory;
    }

    Path pathOf(String symbolicName) {
        return directory.resolve(symbolicName + ".jar");
    }

    /** Completes a change that was committed, and discards one that was not. */
    synchronized void recover() throws IOException {
        for (Path file : list(committed)) {
            String name = file.getFileName().toString();
            if (name.endsWith(REMOVED)) {
                Files.deleteIfExists(directory.resolve(name.substring(0, name.length() - REMOVED.length())));
            } else {
                Files.move(file, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
            }
        }
        if (Files.exists(committed)) {
            sync(directory);
            deleteAll(committed);
        }
        deleteAll(staged);
    }

    /** Copies a file that is to become the stored one, and returns the copy. */
    Path stage(Path from, Path stored, Set<PosixFilePermission> mode) throws IOException {
        Path copy = Files.createDirectories(staged).resolve(stored.getFileName());
        copy(from, copy, mode);
        return copy;
    }

    void stageRemoval(Path stored) throws IOException {
        Files.createFile(Files.createDirectories(staged).resolve(stored.getFileName() + REMOVED));
    }

    /** Leaves one file out of the change. */
    void unstage(Path stored) throws IOException {
        Files.deleteIfExists(staged.resolve(stored.getFileName()));
    }

    synchronized void commit() throws IOException {
        if (Files.exists(staged)) {
            sync(staged);
            Files.move(staged, committed, StandardCopyOption.ATOMIC_MOVE);
            sync(directory);
            recover();
        }
    }

    /** Only the node's user can modify the copy, and nobody else can read it before it has its mode. */
    static void copy(Path from, Path to, Set<PosixFilePermission> mode) throws IOException {
        Files.deleteIfExists(to);
        Files.createFile(to, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try (OutputStream out = Files.newOutputStream(to)) {
            Files.copy(from, out);
        }
        Files.setLastModifiedTime(to, Files.getLastModifiedTime(from));
        sync(to);
        Set<PosixFilePermission> allowed = PosixFilePermissions.fromString("rwxr-xr-x");
        allowed.retainAll(mode);
        Files.setPosixFilePermissions(to, allowed);
    }

    static List<Path> list(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    private static void deleteAll(Path directory) throws IOException {
        for (Path file : list(directory)) {
            Files.delete(file);
        }
        if (Files.exists(directory)) {
            Files.delete(directory);
        }
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
