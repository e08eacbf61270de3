package org.systole.core.plugin;

import java.util.Objects;

/**
 * Identifies one build of a plug-in.
 *
 * @param sha256 of the jar, in lower-case hexadecimal
 */
public record PluginJar(String version, String sha256) {
    public PluginJar {
        Objects.requireNonNull(version);
        requireChecksum(sha256);
    }

    /** Returns the argument, which is then safe to use as a file name. */
    public static String requireChecksum(String sha256) {
        if (!sha256.matches("[0-9a-f]{64}")) {
            throw new IllegalArgumentException("not a SHA-256 checksum: " + sha256);
        }
        return sha256;
    }

    /** The version and the start of the checksum, for messages. */
    @Override
    public String toString() {
        return version + " (" + sha256.substring(0, 12) + ")";
    }
}
