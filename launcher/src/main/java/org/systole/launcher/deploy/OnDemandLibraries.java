package org.systole.launcher.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.osgi.framework.BundleContext;
import org.systole.launcher.Platform;

/** The libraries in the distribution's {@code lib/NAME/}, which a node loads only when a deployed jar needs them. */
final class OnDemandLibraries {
    private OnDemandLibraries() {}

    static List<Path> jars(BundleContext context, String name) throws IOException {
        String home = context.getProperty(Platform.HOME);
        if (home == null || !Files.isDirectory(Path.of(home, "lib", name))) {
            throw new IOException("the distribution has no lib/" + name + "; reinstall it");
        }
        try (Stream<Path> files = Files.list(Path.of(home, "lib", name))) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }
}
