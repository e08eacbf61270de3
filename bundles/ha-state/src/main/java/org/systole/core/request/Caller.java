package org.systole.core.request;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.core.model.Role;

/**
 * Who asks for something, as the way in has made sure of it: by the kernel, or by a password.
 *
 * @param name the user
 * @param groups the groups of the user on the node that was asked
 * @param administrator whether nothing is forbidden to the user
 */
public record Caller(String name, SortedSet<String> groups, boolean administrator) {
    /** Whoever is in it may use the commands, as with Pacemaker. */
    public static final String MEMBERS = "haclient";

    public Caller {
        Objects.requireNonNull(name);
        groups = Collections.unmodifiableSortedSet(new TreeSet<>(groups));
    }

    /** Somebody who may do everything. */
    public static Caller administrator(String name) {
        return new Caller(name, new TreeSet<>(), true);
    }

    /** A user of the cluster, whom ACLs know by his name and the group of his role. */
    public static Caller of(String name, Role role) {
        return role == Role.ADMINISTRATOR ? administrator(name) : user(name, List.of(role.group()));
    }

    /** Somebody who may do what the configuration says. */
    public static Caller user(String name, Collection<String> groups) {
        return new Caller(name, new TreeSet<>(groups), false);
    }
}
