package org.systole.itests.platform;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;

/** Builds a plug-in from one source file in the resource directory {@code demo}. */
public final class DemoBundle {
    private DemoBundle() {}

    public static Path build(Path directory, String className) throws IOException {
        String file = "demo/" + className + ".java";
        try (InputStream source = DemoBundle.class.getResourceAsStream("/" + file)) {
            String text = new String(source.readAllBytes(), StandardCharsets.UTF_8);
            return new PlugInBuilder(directory)
                    .build("demo." + className.toLowerCase(Locale.ROOT), "1.0.0", file, text, "");
        }
    }
}
