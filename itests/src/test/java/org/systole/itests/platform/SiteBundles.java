package org.systole.itests.platform;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/** Builds versions of a site's agent. */
public record SiteBundles(Path directory) {
    /** Replaces a text in its source first. */
    public Path build(int version, String text, String replacement) throws IOException {
        try (InputStream in = SiteBundles.class.getResourceAsStream("/demo/SiteAgent.java.txt")) {
            String source = new String(in.readAllBytes(), UTF_8);
            assertThat(source).contains(text);
            return new PlugInBuilder(directory)
                    .build("demo.site", version + ".0.0", "demo/SiteAgent.java", source.replace(text, replacement), "");
        }
    }
}
