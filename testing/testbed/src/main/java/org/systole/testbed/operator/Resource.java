package org.systole.testbed.operator;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A primitive of the configuration.
 *
 * @param group the group it is in; empty for none
 * @param meta its meta attributes, and those of its group where it has none of that name itself
 * @param banned the nodes where a constraint forbids it, or its group
 */
record Resource(
        String id,
        String group,
        String type,
        SortedMap<String, String> parameters,
        SortedMap<String, String> meta,
        SortedSet<String> banned) {

    Resource {
        parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
        meta = Collections.unmodifiableSortedMap(new TreeMap<>(meta));
        banned = Collections.unmodifiableSortedSet(new TreeSet<>(banned));
    }

    /** What is started, moved and stopped as one: its group, or itself. */
    String unit() {
        return group.isEmpty() ? id : group;
    }

    String parameter(String name) {
        return parameters.getOrDefault(name, "");
    }

    boolean isDisabled() {
        return meta.getOrDefault("target-role", "Started").equalsIgnoreCase("stopped");
    }

    boolean isManaged() {
        return !meta.getOrDefault("is-managed", "true").equals("false");
    }

    boolean isAddress() {
        return type.startsWith("IPaddr");
    }

    boolean isMount() {
        return type.equals("Filesystem");
    }

    boolean isDaemon() {
        return type.equals("PVFS2");
    }

    /** The same in another group; empty for outside of groups. */
    Resource in(String other) {
        return new Resource(id, other, type, parameters, meta, banned);
    }

    Resource named(String name) {
        return new Resource(name, group, type, parameters, meta, banned);
    }
}
