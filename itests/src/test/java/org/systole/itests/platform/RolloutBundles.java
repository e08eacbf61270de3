package org.systole.itests.platform;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Random;

/**
 * Builds the plug-in {@code demo.rollout}, with the agent {@code ocf:demo:Rollout}. Files in a node's {@code /var/tmp}
 * control its activation: it creates {@code activating-VERSION}, waits while {@code hold-VERSION} exists, and fails if
 * {@code fail-VERSION} exists.
 */
public final class RolloutBundles {
    public static final String NAME = "demo.rollout";

    /** Released versions install this plug-in too, and it uses nothing that their API lacks. */
    private static final String ANY_RELEASE = "org.systole.api.*;version=\"[1.0,2)\",";

    private static final String SOURCE = """
            package demo;

            import java.nio.file.*;
            import java.util.*;
            import org.osgi.service.component.annotations.*;
            import org.systole.api.agent.ResourceAgent;

            @Component(immediate = true, property = ResourceAgent.TYPE + "=ocf:demo:Rollout")
            public final class RolloutAgent implements ResourceAgent {
                public RolloutAgent() throws Exception {
                    Files.writeString(Path.of("/var/tmp/activating-VERSION"), "");
                    while (Files.exists(Path.of("/var/tmp/hold-VERSION"))) {
                        java.util.concurrent.locks.LockSupport.parkNanos(10_000_000);
                    }
                    if (Files.exists(Path.of("/var/tmp/fail-VERSION"))) {
                        throw new IllegalStateException("planted failure");
                    }
                }

                public Metadata metadata() {
                    java.time.Duration limit = java.time.Duration.ofSeconds(20);
                    return new Metadata("A test", List.of(),
                            Map.of(Operation.START, limit, Operation.STOP, limit, Operation.MONITOR, limit));
                }

                public Result run(Request request) throws InterruptedException {
                    java.io.File flag = new java.io.File("/var/tmp/rollout-running");
                    switch (request.operation()) {
                        case START -> flag.mkdir();
                        case STOP -> flag.delete();
                        default -> { return flag.exists() ? Result.ok() : Result.notRunning("stopped"); }
                    }
                    return Result.ok();
                }
            }
            """;

    private RolloutBundles() {}

    /** Builds one version, padded with so many random bytes. */
    public static Path build(Path directory, String version, int padding) throws IOException {
        Path plain = new PlugInBuilder(directory)
                .build(NAME, version, "demo/RolloutAgent.java", SOURCE.replace("VERSION", version), ANY_RELEASE);
        byte[] random = new byte[padding];
        new Random(version.hashCode()).nextBytes(random);
        try (FileSystem jar = FileSystems.newFileSystem(plain)) {
            Files.write(jar.getPath("padding"), random);
        }
        return plain;
    }

    public static String checksum(Path jar) throws IOException, NoSuchAlgorithmException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar)));
    }
}
