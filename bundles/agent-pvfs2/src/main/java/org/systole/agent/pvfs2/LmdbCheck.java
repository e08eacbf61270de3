package org.systole.agent.pvfs2;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.process.Bounded;
import org.systole.support.Booleans;

/** Recognizes LMDB, whose metadata OrangeFS 2.10 does not flush even with {@code TroveSyncMeta yes}. */
record LmdbCheck(Request request) {
    /** A meta attribute, because a changed parameter would restart the server. */
    private static final String ACCEPTED = "pvfs2-accept-lmdb";

    private static final String RISK = "with LMDB, a power cut can lose acknowledged files, even with synchronous"
            + " writes; use a build with Berkeley DB, or accept this: systole resource ";

    /** The function that a program imports from the library, and a message of the library if it is linked in. */
    private static final List<String> SYMBOLS = List.of("mdb_env_open", "MDB_KEYEXIST");

    private static final int MAX_PROGRAM_BYTES = 64 << 20;

    Optional<String> warning(ServerConfig server, Duration timeout) throws InterruptedException {
        return !isAccepted() && Bounded.run(timeout, () -> usesLmdb(server)).orElse(false)
                ? Optional.of(RISK + "meta " + request.resource().value() + " " + ACCEPTED + "=true")
                : Optional.empty();
    }

    /** Why this program must not create a storage space. The server has no option that names its database. */
    Optional<String> refusal(String program) {
        return !isAccepted() && containsLmdb(Path.of(program)) ? Optional.of(refusalOf(program)) : Optional.empty();
    }

    /** The same for what it has just created, because it may be a script that runs the server. Blocks on the disk. */
    Optional<String> refusal(String program, ServerConfig created) {
        return !isAccepted() && usesLmdb(created) ? Optional.of(refusalOf(program)) : Optional.empty();
    }

    private static String refusalOf(String program) {
        return program + " may not create a storage space: " + RISK + "defaults " + ACCEPTED + "=true";
    }

    private boolean isAccepted() {
        return Booleans.isTrue(request.meta().getOrDefault(ACCEPTED.replace('-', '_'), ""));
    }

    private static boolean containsLmdb(Path program) {
        try (InputStream in = Files.newInputStream(program)) {
            String content = new String(in.readNBytes(MAX_PROGRAM_BYTES), StandardCharsets.ISO_8859_1);
            return SYMBOLS.stream().anyMatch(content::contains);
        } catch (IOException e) {
            return false; // what it creates is checked too
        }
    }

    private static boolean usesLmdb(ServerConfig server) {
        try (Stream<Path> entries = Files.list(Path.of(server.metadata()))) {
            return entries.anyMatch(
                    entry -> entry.toString().endsWith(".db") && Files.exists(entry.resolve("data.mdb")));
        } catch (IOException | UncheckedIOException e) {
            return false; // the monitor of the file system reports a disk that cannot be read
        }
    }
}
