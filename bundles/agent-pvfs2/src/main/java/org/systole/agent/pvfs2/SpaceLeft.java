package org.systole.agent.pvfs2;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.process.Bounded;

/**
 * Whether a server's storage space is nearly full. A server without space goes on and acknowledges files that cannot be
 * read back, so this has to be told before.
 */
final class SpaceLeft {
    private static final long MIB = 1 << 20;

    private SpaceLeft() {}

    /**
     * What to warn of; empty for nothing, and where the disk does not answer in time, as other monitors tell that.
     *
     * @param percent so much of the file system should be free
     */
    static Optional<String> warning(ServerConfig server, int percent, Duration limit) throws InterruptedException {
        return Bounded.run(
                        limit,
                        () -> Stream.of(server.data(), server.metadata())
                                .distinct()
                                .flatMap(place -> warning(Path.of(place), percent).stream())
                                .findFirst())
                .flatMap(found -> found);
    }

    private static Optional<String> warning(Path place, int percent) {
        try {
            FileStore store = Files.getFileStore(place);
            long free = store.getUsableSpace();
            return free * 100 < store.getTotalSpace() * percent
                    ? Optional.of("storage space " + place + " has " + free / MIB + " MiB of "
                            + store.getTotalSpace() / MIB + " MiB left, less than " + percent
                            + " percent (storage_free); a full server acknowledges files that it cannot read back:"
                            + " free some space or enlarge the file system")
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // whoever needs it will say what is wrong with it
        }
    }
}
