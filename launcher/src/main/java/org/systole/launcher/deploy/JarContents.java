package org.systole.launcher.deploy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** Looks into the classes of a jar without loading them. */
final class JarContents {
    /** Names are in the constant pool, with which a class file begins. */
    private static final int SEARCHED_BYTES = 1 << 20;

    private JarContents() {}

    /** The class files outside {@code META-INF}, without a module descriptor. */
    static List<JarEntry> classes(JarFile jar) {
        return jar.stream()
                .filter(entry -> entry.getName().endsWith(".class")
                        && !entry.getName().startsWith("META-INF/")
                        && !entry.getName().equals("module-info.class"))
                .toList();
    }

    /** Whether a class mentions one of these classes, such as {@code java/util/ServiceLoader}. */
    static boolean mentions(JarFile jar, String... names) throws IOException {
        for (JarEntry entry : classes(jar)) {
            try (InputStream content = jar.getInputStream(entry)) {
                String text = new String(content.readNBytes(SEARCHED_BYTES), StandardCharsets.ISO_8859_1);
                if (Stream.of(names).anyMatch(text::contains)) {
                    return true;
                }
            }
        }
        return false;
    }
}
