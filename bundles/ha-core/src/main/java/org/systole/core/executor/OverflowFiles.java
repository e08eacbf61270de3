package org.systole.core.executor;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.systole.support.DiskSpace;

/** Stores each of a set of files in the first of several directories that has space for it. */
final class OverflowFiles {
    private OverflowFiles() {}

    /** Writes one file. */
    interface Writer {
        void write(Path file) throws IOException;
    }

    /** Writes the file, and then removes its other copies. Missing directories are created. */
    static void write(List<Path> directories, String name, Writer writer) throws IOException {
        for (Path directory : directories) {
            try {
                if (!Files.isDirectory(directory)) {
                    Files.createDirectories(directory.toAbsolutePath().getParent());
                    Files.createDirectories(
                            directory,
                            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
                }
                writer.write(directory.resolve(name));
                delete(
                        directories.stream()
                                .filter(other -> !other.equals(directory))
                                .toList(),
                        name);
                return;
            } catch (IOException e) {
                if (directory.equals(directories.get(directories.size() - 1)) || !DiskSpace.explains(e, directory)) {
                    throw e;
                }
            }
        }
    }

    static void delete(List<Path> directories, String name) throws IOException {
        for (Path directory : directories) {
            Files.deleteIfExists(directory.resolve(name));
        }
    }

    /** One file for each name. A process that was killed in {@link #write} leaves two, and both were valid then. */
    static List<Path> list(List<Path> directories, String glob) throws IOException {
        Map<Path, Path> byName = new TreeMap<>();
        for (Path directory : directories) {
            if (Files.isDirectory(directory)) {
                try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
                    files.forEach(file -> byName.put(file.getFileName(), file));
                }
            }
        }
        return new ArrayList<>(byName.values());
    }
}
