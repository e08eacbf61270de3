package org.systole.launcher;

import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * Checks the encodings in which Java passes file names, arguments and environment variables to the system. They are
 * fixed when the JVM starts; {@code bin/systole} selects UTF-8.
 */
final class NativeEncoding {
    private NativeEncoding() {}

    /** What is wrong with these system properties, and the remedy; empty if they select UTF-8. */
    static Optional<String> problem(Properties system) {
        return Stream.of("sun.jnu.encoding", "file.encoding")
                .filter(name -> !system.getProperty(name, "UTF-8").matches("(?i)utf-?8"))
                .findFirst()
                .map(name -> "Java runs with " + name + "=" + system.getProperty(name)
                        + ", so non-ASCII characters reach agents corrupted. Install the locale C.UTF-8, start the node"
                        + " with bin/systole, and do not set an encoding in SYSTOLE_JAVA_OPTS.");
    }
}
