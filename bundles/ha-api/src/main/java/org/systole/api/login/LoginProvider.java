package org.systole.api.login;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Checks passwords and assigns roles for the console, JMX, Jolokia and the metrics.
 *
 * <p>Register one OSGi service with the property {@link #SOURCE}. A node uses the oldest enabled provider, and asks it
 * only about names other than {@code admin} and those of the cluster's users. It calls the provider on a few threads of
 * its own, and throttles and caches the logins. An exception counts as {@link Unavailable}. When the service is
 * unregistered, calls in progress are interrupted and the sessions of its users end.
 */
@ConsumerType
public interface LoginProvider {
    /**
     * Service property, mandatory, {@code String}: up to 16 lower-case letters and digits. A user is known as
     * {@code SOURCE:NAME} to ACLs and in the audit log.
     */
    String SOURCE = "org.systole.login.source";

    /** Whether the site has configured this provider. The node asks once, when the service is registered. */
    boolean isEnabled();

    /**
     * Why no user can log in on this node, as a sentence with the remedy for the status. The node asks an enabled
     * provider every few seconds, so do not contact the directory here.
     */
    default Optional<String> problem() {
        return Optional.empty();
    }

    /**
     * Checks the password, and then does what {@link #recheck} does.
     *
     * @param password not empty, and without a NUL character; never log it
     * @throws InterruptedException when the node stops waiting; release connections and processes
     */
    Result authenticate(Request request, String password) throws InterruptedException;

    /**
     * Checks that the account of a user who has logged in is still valid, and looks up its current role. The node calls
     * this about twice a minute while the user is active. A refusal ends the user's sessions.
     * No password was checked, so do not change the account, for example by clearing its failed logins.
     *
     * @throws InterruptedException when the node stops waiting; release connections and processes
     */
    Result recheck(Request request) throws InterruptedException;

    /**
     * The user to check.
     *
     * @param user as typed, or for a recheck as accepted; only letters, digits and {@code . _ @ \ -}
     * @param address the IP address from which the user logs in, or last did
     * @param timeout how long the call may take
     */
    record Request(String user, String address, Duration timeout) {
        public Request {
            Objects.requireNonNull(user);
            Objects.requireNonNull(address);
            Objects.requireNonNull(timeout);
        }
    }

    /** The roles of cluster users, in the order of increasing rights. */
    enum Role {
        VIEWER,
        OPERATOR,
        ADMINISTRATOR
    }

    /** The result of a check. Reasons go to the node's log file, and never to the client. */
    sealed interface Result {}

    /**
     * The user may log in.
     *
     * @param user the account's canonical name, which may differ from what was typed
     */
    record Accepted(String user, Role role) implements Result {
        public Accepted {
            Objects.requireNonNull(user);
            Objects.requireNonNull(role);
        }
    }

    /**
     * The password is wrong, or the account may not log in.
     *
     * @param reason must not contain an unverified user name, which may be a password typed into the wrong field
     */
    record Refused(String reason) implements Result {}

    /** It is unknown whether the user may log in, for example because the directory does not respond. */
    record Unavailable(String reason) implements Result {}
}
