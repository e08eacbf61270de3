package org.systole.itests.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.systole.testbed.Programs;

/** The files through which the recording agents of all nodes are controlled and observed. */
record SharedDirectory(Path path) {
    /** Removes the files that match a regular expression from a subdirectory, which is created if necessary. */
    void delete(String directory, String names) throws IOException {
        for (String name : list(directory)) {
            if (name.matches(names)) {
                Files.deleteIfExists(path.resolve(directory).resolve(name));
            }
        }
    }

    List<String> list(String directory) throws IOException {
        try (Stream<Path> files = Files.list(Files.createDirectories(path.resolve(directory)))) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    /** An agent never sees the file half written. */
    void write(String file, String line) throws IOException {
        Files.move(
                Files.writeString(path.resolve("new"), line + "\n"),
                path.resolve(file),
                StandardCopyOption.ATOMIC_MOVE);
    }

    Path calls() {
        return path.resolve("calls");
    }

    void clear() throws IOException {
        for (String directory : List.of("injected", "active", "off", "power-requests", "calls")) {
            delete(directory, ".*");
        }
        write("calls/journal", "");
        // Alert agents do not run as root.
        Programs.require(List.of("chmod", "a+w", calls().toString(), calls() + "/journal"));
    }

    /** Adds a line to the journal, with the time of the agents' clock. */
    void mark(String word) throws IOException {
        String uptime = Files.readAllLines(Path.of("/proc/uptime")).get(0).split(" ", -1)[0];
        Files.writeString(calls().resolve("journal"), word + " " + uptime + "\n", StandardOpenOption.APPEND);
    }
}
