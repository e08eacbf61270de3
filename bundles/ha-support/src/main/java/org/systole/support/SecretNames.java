package org.systole.support;

import java.util.regex.Pattern;

/** The one list of parameter names that suggest a secret. */
public final class SecretNames {
    private static final Pattern NAME =
            Pattern.compile("(?i)passw|passphrase|secret|community|token|authkey|\\Apass\\z");

    private SecretNames() {}

    /** Also true for a name such as {@code passwd_script}; callers decide which of those only refer to a secret. */
    public static boolean matches(String name) {
        return NAME.matcher(name).find();
    }
}
