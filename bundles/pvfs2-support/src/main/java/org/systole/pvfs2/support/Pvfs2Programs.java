package org.systole.pvfs2.support;

import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the programs of PVFS2, for its agent and for {@code systole verify}. */
public record Pvfs2Programs(List<String> directories) {
    public static final String SERVER = "pvfs2-server";
    public static final String CHECK = "pvfs2-check-server";

    public Pvfs2Programs {
        directories = List.copyOf(directories);
    }

    /** Searches the usual directories, and then the {@code PATH}. */
    public static Pvfs2Programs installed() {
        String path = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:"
                + System.getenv().getOrDefault("PATH", "");
        return new Pvfs2Programs(Stream.of(path.split(":", -1))
                .filter(directory -> directory.startsWith("/"))
                .distinct()
                .toList());
    }

    /** Takes the parameter {@code server_path}, which may be empty. */
    public Optional<String> server(String configured) {
        return find(configured.isEmpty() ? SERVER : configured);
    }

    /** Takes the parameter {@code check_path}, which may be empty. */
    public Optional<String> check(String configured) {
        return find(configured.isEmpty() ? CHECK : configured);
    }

    /** Takes an absolute path or a name. */
    public Optional<String> find(String program) {
        return (program.startsWith("/")
                        ? Stream.of(program)
                        : directories.stream().map(directory -> directory + "/" + program))
                .filter(file -> new File(file).isFile() && new File(file).canExecute())
                .findFirst();
    }

    /** Whether the server that printed this for {@code -h} is of version 2.7 or later, and refuses a second file. */
    public static boolean takesAlias(String help) {
        return help.contains("--alias");
    }
}
