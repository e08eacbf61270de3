package org.systole.support;

import java.util.Collection;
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
                    + "|((?<!by|com)pass|pwd?|(\\A|[_.-])cookie)\\z");
    private static final Pattern REFERENCE = Pattern.compile("(?i).*(_|-)(file|script|path|name|type|prot|protocol)");

    /** Settings about a secret. Unlike {@link #REFERENCE}, this has no part in the replicated state. */
    private static final Pattern ABOUT = Pattern.compile(
            "(?i)\\A(no|ask)-|(file|dir|[_.-](stdin|prompt|ttl|timeout|length|empty|enabled|required))\\z");

    private static final Pattern UNDECLARED = Pattern.compile(
            "(?i)((?<!host|host[_-]|pub|public[_-])key|creds|credentials?|auth|authorization|\\bsig)\\z");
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

    /** Whether a parameter of this name holds a secret, by its name or by a declaration. */
    public static boolean isSecret(String name) {
        return DECLARED.contains(name) || isSecretByName(name);
    }

    /** Whether the name needs no declaration. */
    public static boolean isSecretByName(String name) {
        return holdsSecret(name) && !ABOUT.matcher(name).find();
    }

    /** More names count where nobody can declare one: inside a value, and in the settings of a plug-in. */
    public static boolean isSecretWhereUndeclared(String name) {
        return isSecret(name)
                || (UNDECLARED.matcher(name).find() && !ABOUT.matcher(name).find());
    }
}
