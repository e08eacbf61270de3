package org.systole.launcher.deploy;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.regex.Pattern;

/** This node's copies of the cluster's plug-ins, one {@code NAME.jar} each. Changes are atomic and synced. */
final class ClusterStore {
    /** The syntax that OSGi specifies for a symbolic name, which is also a safe file name. */
    private static final Pattern NAME = Pattern.compile("(?=.{1,200}$)[\\w-]+(\\.[\\w-]+)*");

    /** The leading dot keeps it from being deployed. One change is in progress at a time. */
    private static final String STAGED = ".staged";

    private final Path directory;

    ClusterStore(Path directory) {
        this.directory = directory;
    }

    static boolean isValidName(String symbolicName) {
        return NAME.matcher(symbolicName).matches();
    }

    /** Copies a jar into the directory without making it a plug-in. */
    Path stage(Path jar) throws IOException {
        Path staged = Files.createDirectories(directory).resolve(STAGED);
        try (var content = Files.newInputStream(jar)) {
            Files.copy(content, staged, StandardCopyOption.REPLACE_EXISTING);
        }
        sync(staged);
        return staged;
    }

    void discardStaged() throws IOException {
        Files.deleteIfExists(directory.resolve(STAGED));
    }

    /** Replaces the stored version with the staged one, and returns the file under its new name. */
    PlugInFile commit(PlugInFile staged) throws IOException {
        Path stored = pathOf(staged.symbolicName());
        Files.move(staged.path(), stored, StandardCopyOption.ATOMIC_MOVE);
        sync(directory);
        return new PlugInFile(
                stored, staged.stamp(), staged.origin(), staged.symbolicName(), staged.version(), staged.sha256());
    }

    /** Whether this version is the stored one. */
    boolean contains(PlugInFile file) {
        return Checksums.orEmpty(pathOf(file.symbolicName())).equals(file.sha256());
    }

    /** Returns whether there was a stored version. */
    boolean delete(String symbolicName) throws IOException {
        boolean existed = isValidName(symbolicName) && Files.deleteIfExists(pathOf(symbolicName));
        if (existed) {
            sync(directory);
        }
        return existed;
    }

    Path pathOf(String symbolicName) {
        return directory.resolve(symbolicName + ".jar");
    }

    static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
