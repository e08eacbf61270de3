package org.systole.launcher.deploy;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.boot.NodePlugins;
import org.systole.support.TrustedWriters;

/**
 * Keeps a copy of each local plug-in that works, and puts it back in place of an update that was refused. A starting
 * node activates the copy first, so that an update from the time it was stopped is tried too.
 *
 * @param directory empty in a process that is not a node
 */
record AcceptedJars(Optional<Path> directory) {
    private static final Logger log = LoggerFactory.getLogger(AcceptedJars.class);
    private static final String REFUSED = ".refused";

    private Optional<Path> copyOf(PlugInFile file) {
        return directory
                .filter(any ->
                        file.origin() == NodePlugins.Origin.LOCAL && ClusterStore.isValidName(file.symbolicName()))
                .map(path -> path.resolve(file.symbolicName() + ".jar"));
    }

    /** For each local file that differs from the last working version, that version. */
    Map<PlugInFile, PlugInFile> predecessors(List<PlugInFile> files) {
        Map<PlugInFile, PlugInFile> found = new HashMap<>();
        for (PlugInFile file : files) {
            lastWorking(file)
                    .filter(kept -> !kept.sha256().equals(file.sha256()))
                    .ifPresent(kept -> found.put(
                            file,
                            files.stream()
                                    .filter(other -> other.origin() == kept.origin()
                                            && other.sha256().equals(kept.sha256()))
                                    .findFirst()
                                    .orElse(kept)));
        }
        return found;
    }

    /** The copy of the file's plug-in that worked last. */
    Optional<PlugInFile> lastWorking(PlugInFile file) {
        Optional<Path> copy = copyOf(file).filter(Files::exists);
        try {
            if (copy.isEmpty()) {
                return Optional.empty();
            }
            Optional<String> violation = TrustedWriters.NODE.violationOfEntry(directory.orElseThrow());
            if (violation.isPresent()) {
                throw new IOException(directory.orElseThrow() + " is not trusted, because " + violation.get());
            }
            if (TrustedWriters.NODE.violationOfEntry(copy.get()).isPresent()) {
                // Version 0.2.0 has run this jar, and gave the copy its owner and mode. This happens once.
                copy(copy.get(), copy.get());
            }
            return Optional.of(PlugInFile.read(copy.get(), Stamp.of(copy.get()), file.origin()));
        } catch (IOException | PlugInFile.NotABundle e) {
            warn(file, e);
            return Optional.empty();
        }
    }

    /** Deletes the copies of plug-ins that are no longer in {@code deploy}. */
    void retain(Stream<PlugInFile> files) {
        List<Path> needed = files.flatMap(file -> copyOf(file).stream()).toList();
        directory.map(path -> path.toFile().listFiles()).stream()
                .flatMap(Stream::of)
                .filter(copy -> !needed.contains(copy.toPath()))
                .forEach(File::delete);
    }

    void keep(PlugInFile file) {
        try {
            Optional<Path> copy = copyOf(file).filter(path -> !hasContent(path, file));
            if (copy.isPresent()) {
                Files.createDirectories(copy.get().getParent());
                copy(file.path(), copy.get());
            }
        } catch (IOException e) {
            warn(file, e);
        }
    }

    /** Does nothing if the file has been replaced again. */
    void revert(PlugInFile refused, String cause, Optional<PlugInFile> active) {
        if (copyOf(refused).isEmpty() || !hasContent(refused.path(), refused)) {
            return;
        }
        Path renamed = Path.of(refused.path() + REFUSED);
        try {
            Files.writeString(hidden(renamed), cause);
            Files.move(refused.path(), renamed, StandardCopyOption.ATOMIC_MOVE);
            Optional<Path> copy = active.flatMap(file -> copyOf(file).filter(path -> hasContent(path, file)));
            Optional<Path> target = copy.map(path -> path.equals(active.get().path())
                            ? refused.path()
                            : active.get().path())
                    .filter(Files::notExists);
            if (target.isPresent()) {
                copy(copy.get(), target.get());
            }
        } catch (IOException e) {
            warn(refused, e);
        }
    }

    /** Why the file was refused, beginning with a verb; empty for any other file. */
    static Optional<String> reason(Path file) {
        try {
            return file.toString().endsWith(REFUSED)
                    ? Optional.of("was refused, because " + Files.readString(hidden(file))
                            + "; delete the file to clear this problem")
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static boolean hasContent(Path path, PlugInFile file) {
        return Checksums.orEmpty(path).equals(file.sha256());
    }

    /** Only the node's user can modify the copy. */
    private static void copy(Path from, Path to) throws IOException {
        Set<PosixFilePermission> mode = Files.getPosixFilePermissions(from);
        mode.retainAll(PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.deleteIfExists(hidden(to));
        Files.createFile(
                hidden(to), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try (OutputStream out = Files.newOutputStream(hidden(to))) {
            Files.copy(from, out);
        }
        Files.setPosixFilePermissions(hidden(to), mode);
        Files.setLastModifiedTime(hidden(to), Files.getLastModifiedTime(from));
        ClusterStore.sync(hidden(to));
        Files.move(hidden(to), to, StandardCopyOption.ATOMIC_MOVE);
    }

    private static Path hidden(Path file) {
        return file.resolveSibling("." + file.getFileName() + ".systole");
    }

    private static void warn(PlugInFile file, Exception e) {
        log.warn("SY-2040 Cannot keep or restore the working version of {}: {}", file.label(), e.toString());
    }
}
