package org.systole.core.node.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Arrays;
import java.util.function.Predicate;
import org.systole.core.command.SharedFiles;
import org.systole.core.model.SharedFileReport;
import org.systole.support.AtomicFile;
import org.systole.support.AtomicFile.Durability;
import org.systole.support.InputLimit;

/** Replaces a configuration file, and keeps its previous content, its owner, its mode and any link to it. */
final class FileReplacement {
    private FileReplacement() {}

    /**
     * A new file is readable only by its owner, because it may contain passwords.
     *
     * @param isKnown whether a digest is that of an earlier version. Any other content is an edit, and is never lost
     */
    static void install(Path file, byte[] content, Predicate<String> isKnown) throws IOException {
        if (!Files.exists(file)) {
            if (!Files.isDirectory(file.getParent())) {
                Files.createDirectories(file.getParent());
            }
            write(file, content);
            return;
        }
        Path target = file.toRealPath();
        PosixFileAttributes before = Files.readAttributes(target, PosixFileAttributes.class);
        if (!before.isRegularFile()) {
            throw new IOException(file + " is not a regular file");
        }
        byte[] previous = InputLimit.SETTINGS.read(target);
        if (Arrays.equals(previous, content)) {
            return;
        }
        if (isKnown.test(SharedFileReport.version(previous))) {
            write(Path.of(SharedFiles.backup(file.toString())), previous);
        } else {
            saveEdit(Path.of(SharedFiles.savedEdit(file.toString())), previous);
        }
        write(target, content);
        PosixFileAttributeView attributes = Files.getFileAttributeView(target, PosixFileAttributeView.class);
        attributes.setOwner(before.owner());
        attributes.setGroup(before.group());
        attributes.setPermissions(before.permissions());
    }

    private static void saveEdit(Path saved, byte[] edit) throws IOException {
        if (Files.exists(saved)) {
            byte[] older = InputLimit.SETTINGS.read(saved);
            write(Path.of(saved + "-" + SharedFileReport.version(older)), older);
        }
        write(saved, edit);
    }

    /** Several nodes can have the same file, on a network file system. */
    private static void write(Path file, byte[] content) throws IOException {
        Path temporary = Files.createTempFile(file.getParent(), "." + file.getFileName(), ".new");
        try {
            AtomicFile.writeOwnerOnly(file, temporary, content, Durability.FILE_AND_DIRECTORY);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }
}
