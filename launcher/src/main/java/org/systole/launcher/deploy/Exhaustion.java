package org.systole.launcher.deploy;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.support.DiskSpace;

/** Recognizes failures that end when disk space, file descriptors or threads are available again. */
public final class Exhaustion {
    /** Java reports EMFILE and ENFILE only as text. The node runs in the C locale. */
    private static final Pattern MESSAGES = Pattern.compile("Too many open files|unable to create native thread");

    /** A chain of causes can be circular. */
    private static final int MOST_CAUSES = 20;

    private Exhaustion() {}

    /** The message of the first such failure in the chain of causes. */
    public static Optional<String> among(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MOST_CAUSES)
                .map(Throwable::getMessage)
                .filter(message -> message != null && explains(message))
                .findFirst();
    }

    public static boolean explains(String failure) {
        return DiskSpace.reportsNoSpace(failure) || MESSAGES.matcher(failure).find();
    }
}
