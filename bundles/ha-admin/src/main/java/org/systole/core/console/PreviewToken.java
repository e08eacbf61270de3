package org.systole.core.console;

import java.util.Optional;

/** The last line of a dry run, whose token {@code --expect} takes. */
public final class PreviewToken {
    private static final String PREFIX = "Preview token: ";

    private PreviewToken() {}

    public static boolean isValid(String token) {
        return token.matches("[0-9a-f]{16}");
    }

    public static String line(String token) {
        return PREFIX + token;
    }

    /** The token with which a command's standard output ends. */
    public static Optional<String> in(String output) {
        return output.lines()
                .reduce((_, later) -> later)
                .filter(line -> line.startsWith(PREFIX))
                .map(line -> line.substring(PREFIX.length()))
                .filter(PreviewToken::isValid);
    }
}
