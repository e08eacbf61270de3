package org.systole.management.bean;

import java.security.Principal;
import java.util.Optional;
import java.util.Set;
import javax.management.remote.JMXPrincipal;
import javax.security.auth.Subject;

/** Who called the MBean: the subject that remote JMX or Jolokia put on the thread; none means this process itself. */
public final class CallingUser {
    private static final ThreadLocal<Subject> SERVED = new ThreadLocal<>();

    private CallingUser() {}

    /** This thread acts for that user until it is told of the next one. */
    public static void serve(String user, String from) {
        SERVED.set(subject(user, from));
    }

    /** Whether this thread serves a Jolokia request. */
    static boolean isOverHttp() {
        return SERVED.get() != null;
    }

    /** Where a user came from. */
    private record Address(String getName) implements Principal {}

    /** For the thread of whoever came in. */
    public static Subject subject(String user, String from) {
        return new Subject(true, Set.of(new JMXPrincipal(user), new Address(from)), Set.of(), Set.of());
    }

    /** The same for a connection, which must end when the password changes. */
    public static Subject subject(String user, String from, String passwordSeal) {
        return new Subject(true, subject(user, from).getPrincipals(), Set.of(passwordSeal), Set.of());
    }

    public static Optional<String> passwordSeal() {
        return subject().flatMap(CallingUser::passwordSeal);
    }

    public static Optional<String> passwordSeal(Subject user) {
        return user.getPublicCredentials(String.class).stream().findFirst();
    }

    /** The name; {@code local} for a client that attached to the process, which only its own user can. */
    public static String name() {
        return of(JMXPrincipal.class).orElse("local");
    }

    /** The address; empty for one that attached to the process. */
    static String from() {
        return of(Address.class).orElse("");
    }

    private static Optional<String> of(Class<? extends Principal> kind) {
        return Optional.ofNullable(SERVED.get()).or(CallingUser::subject).stream()
                .flatMap(s -> s.getPrincipals(kind).stream())
                .map(Principal::getName)
                .findFirst();
    }

    private static Optional<Subject> subject() {
        return Optional.ofNullable(Subject.current());
    }
}
