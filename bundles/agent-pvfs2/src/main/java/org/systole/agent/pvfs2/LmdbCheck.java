package org.systole.agent.pvfs2;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.process.Bounded;
import org.systole.support.Booleans;

/** Recognizes metadata in LMDB, which OrangeFS 2.10 does not flush even with {@code TroveSyncMeta yes}. */
final class LmdbCheck {
    /** A meta attribute, because a changed parameter would restart the server. */
    private static final String ACCEPTED = "pvfs2-accept-lmdb";

    private LmdbCheck() {}

    static Optional<String> warning(ServerConfig server, Request request, Duration timeout)
            throws InterruptedException {
        if (Booleans.isTrue(request.meta().getOrDefault(ACCEPTED.replace('-', '_'), ""))
                || !Bounded.run(timeout, () -> usesLmdb(Path.of(server.metadata())))
                        .orElse(false)) {
            return Optional.empty();
        }
        return Optional.of("with LMDB, a power cut can lose acknowledged files, even with synchronous writes; use a"
                + " build with Berkeley DB, or accept this: systole resource meta "
                + request.resource().value() + " " + ACCEPTED + "=true");
    }

    private static boolean usesLmdb(Path metadata) {
        try (Stream<Path> entries = Files.list(metadata)) {
            return entries.anyMatch(
                    entry -> entry.toString().endsWith(".db") && Files.exists(entry.resolve("data.mdb")));
        } catch (IOException | UncheckedIOException e) {
            return false; // the monitor of the file system reports a disk that cannot be read
        }
    }
}
