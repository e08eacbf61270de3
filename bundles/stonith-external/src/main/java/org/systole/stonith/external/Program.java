package org.systole.stonith.external;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import org.systole.support.TrustedWriters;

/**
 * A program that cuts power, as root: whoever may change it or put another in its place may do anything. So it is
 * looked at before every call.
 */
record Program(Path path) {
    /** Why it must not be run; empty where it may. */
    String refusal() {
        try {
            Path real = path.toRealPath();
            PosixFileAttributes file = Files.readAttributes(real, PosixFileAttributes.class);
            if (!file.isRegularFile()) {
                return path + " is not a regular file";
            }
            if (!Files.isExecutable(real)) {
                return path + " is not executable; chmod 755 it";
            }
            return TrustedWriters.OWNER_ONLY
                    .violation(path)
                    .map(why -> path + " is not run, because " + why)
                    .orElse("");
        } catch (NoSuchFileException e) {
            return path + " is not installed";
        } catch (AccessDeniedException e) {
            return path + " cannot be accessed by this user: permission denied";
        } catch (IOException e) {
            return path + " cannot be accessed: " + e.getMessage();
        }
    }

    /** When it was last changed, to know when what it said of itself is out of date; 0 where that cannot be read. */
    long changed() {
        try {
            return Files.getLastModifiedTime(path).toMillis();
        } catch (IOException e) {
            return 0;
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
