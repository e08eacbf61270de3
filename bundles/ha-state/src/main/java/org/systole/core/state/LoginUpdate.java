package org.systole.core.state;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.cib.Element;

/** A change that a login or a logout makes to an account. It never undoes a concurrent change of the password. */
public sealed interface LoginUpdate {
    String user();

    ClusterUsers.User applyTo(ClusterUsers.User account, long now);

    default ClusterUsers applyTo(ClusterUsers users, long now) {
        return users.with(user(), users.user(user()).map(account -> applyTo(account, now)));
    }

    Element element();

    static LoginUpdate read(Element element) {
        String user = StoredXml.need(element, "user");
        return element.attribute("session").isPresent()
                ? new Logout(user, StoredXml.need(element, "session"), StoredXml.number(element, "until"))
                : new Rehash(user, StoredXml.need(element, "old"), StoredXml.need(element, "new"));
    }

    /** Replaces a hash with a stronger one of the same password. */
    record Rehash(String user, String oldHash, String newHash) implements LoginUpdate {
        @Override
        public ClusterUsers.User applyTo(ClusterUsers.User account, long now) {
            return account.digest().equals(oldHash)
                    ? new ClusterUsers.User(account.role(), newHash, account.logouts())
                    : account;
        }

        @Override
        public Element element() {
            return Element.of("login", "user", user, "old", oldHash, "new", newHash);
        }

        @Override
        public String toString() {
            return "new hash for " + user;
        }
    }

    /** Ends a session that would last until the given second. */
    record Logout(String user, String session, long until) implements LoginUpdate {
        static final int MAX_PER_USER = 200;

        @Override
        public ClusterUsers.User applyTo(ClusterUsers.User account, long now) {
            SortedMap<String, Long> logouts = new TreeMap<>(account.logouts());
            logouts.put(session, until);
            logouts.values().removeIf(end -> end < now);
            if (logouts.size() > MAX_PER_USER) {
                logouts.values().remove(Collections.min(logouts.values()));
            }
            return new ClusterUsers.User(account.role(), account.digest(), logouts);
        }

        /** A full list also covers all sessions that are older than those in it. */
        public boolean isRecordedIn(ClusterUsers.User account) {
            return account.logouts().containsKey(session)
                    || (account.logouts().size() >= MAX_PER_USER
                            && until <= Collections.min(account.logouts().values()));
        }

        @Override
        public Element element() {
            return Element.of("login", "user", user, "session", session, "until", Long.toString(until));
        }
    }
}
