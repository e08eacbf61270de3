package org.systole.core.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** The version of Systole, which the build copies from {@code pom.xml}. */
public final class ProductVersion {
    public static final String VALUE = read();

    private ProductVersion() {}

    private static String read() {
        try (InputStream text = ProductVersion.class.getResourceAsStream("version.txt")) {
            return new String(text.readAllBytes(), UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the version from ha-admin.jar; reinstall Systole", e);
        }
    }
}
