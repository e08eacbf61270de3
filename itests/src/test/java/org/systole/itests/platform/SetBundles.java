package org.systole.itests.platform;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Random;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Builds the parts of a set: the library {@code demo.lib}, and {@code demo.users} with an agent and a fencing driver.
 * Both call the library, and read {@code demo.users.cfg}.
 */
public final class SetBundles {
    /** Settings with which both work. */
    public static final String SETTINGS = "directory = /var/tmp\ngateway = right\ntries = 1\n";

    private static final String USERS = """
            public class Sample {
                @Component(configurationPid = "demo.users", property = ResourceAgent.TYPE + "=ocf:demo:Users")
                public static class Agent implements ResourceAgent {
                    private volatile java.io.File flag;
                    @Activate @Modified void set(Map<String, String> settings) {
                        flag = new java.io.File(settings.get("directory"), "users-running");
                        Integer.parseInt(settings.get("tries"));
                    }
                    public Metadata metadata() { return new Metadata("users", List.of(), Map.of()); }
                    public Result run(Request request) {
                        demo.lib.Library.get();
                        switch (request.operation()) {
                            case START -> flag.mkdir();
                            case STOP -> flag.delete();
                            case MONITOR -> { return flag.exists() ? Result.ok() : Result.notRunning("no flag"); }
                            default -> {}
                        }
                        return Result.ok();
                    }
                }

                @Component(configurationPid = "demo.users", property = FencingDriver.TYPE + "=fence_users")
                public static class Driver implements FencingDriver {
                    private volatile String gateway;
                    @Activate @Modified void set(Map<String, String> settings) { gateway = settings.get("gateway"); }
                    public Metadata metadata() { return new Metadata("users", List.of()); }
                    public Outcome fence(Request request) {
                        var states = new TreeMap<String, PowerState>();
                        request.plugs().forEach(plug -> states.put(plug, PowerState.ON));
                        return demo.lib.Library.get().equals(gateway)
                                ? new Outcome.Confirmed(states, List.of())
                                : new Outcome.Failed("cannot reach " + gateway, List.of());
                    }
                }
            }
            """;

    private SetBundles() {}

    /** A library with which the agent and the driver work. */
    public static Path library(Path directory, String version) {
        return new SampleBundles(directory).library(version, "return \"right\";");
    }

    /** The agent and the driver, which import the library in its major version. */
    public static Path users(Path directory, String version, Path library) {
        return new SampleBundles(directory, library).of("users", version, USERS, Map.of());
    }

    /** Copies a jar, and adds so many MiB of random bytes. */
    public static void copyPadded(Path jar, Path to, int mebibytes) throws IOException {
        try (ZipFile from = new ZipFile(jar.toFile());
                JarOutputStream out = new JarOutputStream(
                        Files.newOutputStream(to),
                        new Manifest(from.getInputStream(from.getEntry("META-INF/MANIFEST.MF"))))) {
            out.setLevel(0);
            for (ZipEntry entry : Collections.list(from.entries())) {
                if (!entry.getName().startsWith("META-INF/")) {
                    out.putNextEntry(new JarEntry(entry.getName()));
                    from.getInputStream(entry).transferTo(out);
                }
            }
            out.putNextEntry(new JarEntry("padding"));
            pad(out, mebibytes);
        }
    }

    private static void pad(OutputStream out, int mebibytes) throws IOException {
        byte[] block = new byte[1 << 20];
        new Random(mebibytes).nextBytes(block);
        for (int i = 0; i < mebibytes; i++) {
            out.write(block);
        }
    }
}
