package org.systole.testbed.story;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.testbed.BedException;

/**
 * The PVFS2 programs that a test bed runs: an installed OrangeFS, or the stand-in.
 *
 * @param directories where they are searched
 */
public record Pvfs2Programs(boolean isReal, List<Path> directories) {
    /** The environment variable with the prefix of an installation outside the usual places. */
    public static final String HOME = "PVFS2_HOME";

    private static final String SERVER = "pvfs2-server";

    public static Pvfs2Programs standIn(Workspace workspace) {
        return new Pvfs2Programs(false, List.of(workspace.tools()));
    }

    public static Pvfs2Programs installedOrStandIn(Workspace workspace) {
        return installed(System.getenv().getOrDefault(HOME, ""), List.of(Path.of("/usr/local"), Path.of("/usr")))
                .orElseGet(() -> standIn(workspace));
    }

    static Optional<Pvfs2Programs> installed(String home, List<Path> usualPrefixes) {
        Pvfs2Programs programs = new Pvfs2Programs(
                true,
                (home.isEmpty() ? usualPrefixes : List.of(Path.of(home).toAbsolutePath()))
                        .stream()
                                .flatMap(prefix -> Stream.of(prefix.resolve("sbin"), prefix.resolve("bin")))
                                .toList());
        if (!home.isEmpty() && programs.find(SERVER).isEmpty()) {
            throw new BedException(HOME + "=" + home + " has no sbin/" + SERVER + "; correct or unset it");
        }
        return programs.find(SERVER).map(server -> programs);
    }

    public Optional<Path> find(String program) {
        return directories.stream()
                .map(directory -> directory.resolve(program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    public Path require(String program) {
        return find(program).orElseThrow(() -> new BedException(program + " is not in " + directories));
    }

    /** For the output of a test. */
    public String description() {
        return "PVFS2 server: " + (isReal ? "the real " + require(SERVER) : "the stand-in, not OrangeFS");
    }

    /** What the nodes see as /usr/local/sbin. It hides an installation there, so the programs are copied. */
    public Path nodeDirectory(Workspace workspace) {
        if (!isReal) {
            return workspace.tools();
        }
        try {
            Path parent = Files.createDirectories(workspace.root().resolve("testing/testbed/target/pvfs2"));
            Path directory = Files.createTempDirectory(parent, "sbin");
            directory.toFile().deleteOnExit();
            for (Path program : List.of(
                    require(SERVER),
                    require("pvfs2-check-server"),
                    require("pvfs2-cp"),
                    require("pvfs2-statfs"),
                    require("pvfs2-ls"),
                    require("pvfs2-mkdir"),
                    require("pvfs2-touch"),
                    workspace.tools().resolve("fence_relay"),
                    workspace.tools().resolve("fence_access"))) {
                Files.copy(program, directory.resolve(program.getFileName()), StandardCopyOption.COPY_ATTRIBUTES)
                        .toFile()
                        .deleteOnExit();
            }
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
