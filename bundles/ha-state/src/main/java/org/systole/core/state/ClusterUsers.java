package org.systole.core.state;

import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.core.model.Role;

/**
 * The users of the cluster, who come in by a password: known to every node through the log, and never rendered into a
 * document. Text forms tell no digest.
 */
public record ClusterUsers(SortedMap<String, User> all) {
    public static final ClusterUsers NONE = new ClusterUsers(new TreeMap<>());

    /**
     * One of them.
     *
     * @param digest what his password is compared with
     * @param logouts the sessions that were ended, each with the second at which it expires
     */
    public record User(Role role, String digest, SortedMap<String, Long> logouts) {
        public User(Role role, String digest) {
            this(role, digest, Collections.emptySortedMap());
        }

        public User {
            Objects.requireNonNull(role);
            Objects.requireNonNull(digest);
        }

        @Override
        public String toString() {
            return role.word();
        }
    }

    public ClusterUsers {
        all = Collections.unmodifiableSortedMap(new TreeMap<>(all));
    }

    public Optional<User> user(String name) {
        return Optional.ofNullable(all.get(name));
    }

    /** The same with this user; without him where there is none given. */
    public ClusterUsers with(String name, Optional<User> user) {
        TreeMap<String, User> next = new TreeMap<>(all);
        user.ifPresentOrElse(u -> next.put(name, u), () -> next.remove(name));
        return new ClusterUsers(next);
    }

    public static Element write(String name, Optional<User> user) {
        Element element = Element.of("user", "name", name);
        return user.map(u -> element.with("role", u.role().word())
                        .with("digest", u.digest())
                        .withChildren(u.logouts().entrySet().stream()
                                .map(l -> Element.of(
                                        "logout",
                                        "id",
                                        l.getKey(),
                                        "until",
                                        l.getValue().toString()))
                                .toList()))
                .orElse(element);
    }

    public static Optional<User> user(Element e) {
        SortedMap<String, Long> logouts = new TreeMap<>();
        e.children("logout").forEach(logout -> logouts.put(logout.id(), StoredXml.number(logout, "until")));
        return e.attribute("role")
                .map(word -> new User(
                        Role.of(word).orElseThrow(() -> new IllegalArgumentException("unknown role " + word)),
                        StoredXml.need(e, "digest"),
                        logouts));
    }

    public Stream<Element> write() {
        return all.entrySet().stream().map(u -> write(u.getKey(), Optional.of(u.getValue())));
    }

    public static ClusterUsers read(Stream<Element> written) {
        TreeMap<String, User> all = new TreeMap<>();
        written.forEach(e -> user(e).ifPresent(u -> all.put(StoredXml.need(e, "name"), u)));
        return new ClusterUsers(all);
    }
}
