package org.systole.testbed.story;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A real PVFS2 server on this machine. Nodes see the machine's own programs, so it is there for them as well. */
final class InstalledServer {
    /** Where the machine keeps what it built itself; the stand-in covers it. */
    static final Path LOCAL = Path.of("/usr/local/sbin");

    private static final List<Path> PLACES =
            List.of(LOCAL, Path.of("/usr/local/bin"), Path.of("/usr/sbin"), Path.of("/usr/bin"));

    private InstalledServer() {}

    /** The server where agents look for it by themselves; empty where none is installed. */
    static Optional<Path> find() {
        return in(PLACES.stream());
    }

    static Optional<Path> in(Stream<Path> places) {
        return places.map(p -> p.resolve("pvfs2-server"))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
