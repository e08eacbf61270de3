package org.systole.core.model;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What a user of the cluster is there for. {@code docs/how-to/access.md} says what each may do. */
public enum Role {
    /** Sees everything but secrets, and changes nothing. */
    VIEWER,
    /** Runs what is configured: starts, stops, moves, cleans up, drains and fences. */
    OPERATOR,
    /** May do everything. */
    ADMINISTRATOR;

    /** As it is typed and shown. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The group that ACLs know users of this role by. */
    public String group() {
        return "systole-" + word();
    }

    public static Optional<Role> of(String word) {
        return Stream.of(values()).filter(r -> r.word().equals(word)).findFirst();
    }
}
