package org.systole.support;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Locates the directory in {@code /run} that takes a node's temporary files while its disk is full. It has the layout
 * of the base directory, and exists only once it has been needed. Only root can create it. The script
 * {@code bin/systole} computes the same path.
 */
public final class OverflowDirectory {
    private static final String ROOT = "/run/systole-overflow";

    private OverflowDirectory() {}

    /** The overflow directory of the node in this base directory. */
    public static Path of(Path base) {
        try {
            return Path.of(ROOT + base.toRealPath());
        } catch (IOException e) {
            return Path.of(ROOT + base.toAbsolutePath().normalize());
        }
    }
}
