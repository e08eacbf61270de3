package org.systole.support;

import java.io.IOException;
import java.nio.file.Path;

/** A write found the file system full. It has changed no stored data, and can be repeated. */
public final class NoSpaceException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Reports that the file could not get this length. */
    public NoSpaceException(Path file, long bytes) {
        super("there is no space for " + bytes + " bytes in " + file + "; free disk space");
    }
}
