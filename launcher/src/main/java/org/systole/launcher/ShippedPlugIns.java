package org.systole.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The plug-ins of the distribution as they were when the node started. The process uses copies of its own: when the
 * distribution is upgraded under it, old core and old plug-ins go on together until the node is restarted.
 */
final class ShippedPlugIns {
    private ShippedPlugIns() {}

    /** Copies them, and answers the directory they are in; what an earlier process left there goes. */
    static Path copy(Path home, Path cache) throws Refusal {
        Path own = cache.resolve("plugins");
        try {
            Files.createDirectories(own);
            for (Path old : files(own)) {
                Files.delete(old);
            }
            for (Path shipped : files(home.resolve("plugins"))) {
                Files.copy(shipped, own.resolve(shipped.getFileName()));
            }
            return own;
        } catch (IOException e) {
            throw new Refusal(
                    Refusal.CANNOT_CREATE,
                    "the plug-ins of " + home + " cannot be copied to " + own + ": " + e
                            + "; free disk space or repair the file system, and start the node again");
        }
    }

    /** An empty directory, for a node that runs none of them. */
    static Path none(Path cache) throws Refusal {
        Path empty = cache.resolve("no-plugins");
        try {
            return Files.createDirectories(empty);
        } catch (IOException e) {
            throw new Refusal(
                    Refusal.CANNOT_CREATE,
                    "cannot create " + empty + ": " + e + "; free disk space or repair the file system");
        }
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }
}
