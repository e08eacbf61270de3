package org.systole.support;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Pattern;

/**
 * The one list of parameter names that suggest a secret, and the names that plug-ins have declared secret.
 *
 * <p>Declared names belong to the process, so that no output can miss them. Nodes learn them at different times: use
 * them to hide a value, and never to compute the replicated state.
 */
public final class SecretNames {
    private static final Pattern NAME = Pattern.compile(
            "(?i)passw|passphrase|secret|community|token|authkey|(api|access)[_.-]?key|hexadecimal[_-]kg"
                    + "|(\\A|[_.-])(pass|pwd|cookie)\\z");
    private static final Pattern REFERENCE = Pattern.compile("(?i).*(_|-)(file|script|path|name|type|prot|protocol)");
    private static final Set<String> DECLARED = new ConcurrentSkipListSet<>();

    private SecretNames() {}

    /** Also true for a name such as {@code passwd_script}; callers decide which of those only refer to a secret. */
    public static boolean matches(String name) {
        return NAME.matcher(name).find();
    }

    /** Whether the name alone says that the value is a secret, and not where one is. The same on every node. */
    public static boolean holdsSecret(String name) {
        return matches(name) && !REFERENCE.matcher(name).matches();
    }

    /** Adds names for the rest of the life of this process. */
    public static void declare(Collection<String> names) {
        DECLARED.addAll(names);
    }

    public static boolean isDeclared(String name) {
        return DECLARED.contains(name);
    }

    /** The declared names, sorted. */
    public static List<String> declared() {
        return List.copyOf(DECLARED);
    }
}
