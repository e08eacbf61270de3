package org.systole.core.console;

import java.util.Objects;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;
import org.systole.core.model.Role;

/**
 * The users of the cluster, for everything that lets people in by a password. An OSGi service of the node;
 * thread-safe. All nodes have the same users, and a change counts from the next call on.
 */
@ProviderType
public interface Accounts {
    /**
     * The user, if the password is right. Costs a second or two of a processor, by design, whether it is right
     * or not. The caller must check one password at a time, so that wrong ones cannot overload the node.
     */
    Optional<Account> logIn(String name, String password);

    /** The user as he is now; costs nothing. */
    Optional<Account> account(String name);

    /** The account of a user whom a login provider has authenticated, under the current ACLs. */
    Account external(String name, Role role);

    /**
     * A seal under the text that only nodes of this cluster can make. It breaks when the user gets another password,
     * or is removed.
     *
     * @return empty if there is no such user
     */
    Optional<String> seal(String name, String text);

    /** Ends a session on all nodes. Waits a moment for that; without quorum, it follows when quorum returns. */
    void logOut(String name, String session, long until);

    boolean isLoggedOut(String name, String session, long until);

    /**
     * A user.
     *
     * @param readsAll whether nothing but secrets is hidden from him; where ACLs are in force they decide
     */
    record Account(String name, Role role, boolean readsAll) {
        public Account {
            Objects.requireNonNull(name);
            Objects.requireNonNull(role);
        }
    }
}
