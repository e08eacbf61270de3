package org.systole.core.plugin;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The bundles and settings that one rollout changes together.
 *
 * @param targets by symbolic name; an empty value is a removal
 */
public record PluginSet(SortedMap<String, Optional<PluginJar>> targets) {
    /** The size limit of all files of a set together. */
    public static final int MAX_BYTES = 128 << 20;

    public static final int MAX_FILES = 200;

    private static final int SHOWN = 5;

    public PluginSet {
        if (targets.isEmpty()) {
            throw new IllegalArgumentException("a set of plug-ins is empty");
        }
        targets = Collections.unmodifiableSortedMap(new TreeMap<>(targets));
    }

    /** A set of one. */
    public static PluginSet of(String name, Optional<PluginJar> target) {
        return new PluginSet(new TreeMap<>(Map.of(name, target)));
    }

    public Set<String> names() {
        return targets.keySet();
    }

    /** Release 0.3.0 knows only such sets. */
    public boolean isSingle() {
        return targets.size() == 1;
    }

    public List<PluginJar> jars() {
        return targets.values().stream().flatMap(Optional::stream).toList();
    }

    /** The names that it removes. */
    public List<String> removed() {
        return names().stream().filter(name -> targets.get(name).isEmpty()).toList();
    }

    /** Such as "the installation of example 1.0.0 (0123456789ab)". */
    public String describe() {
        return describe("the installation of ", "the removal of ", SHOWN);
    }

    /** Lists what is installed and what is removed, each after its words and with at most so many members. */
    public String describe(String installing, String removing, int shown) {
        List<String> installed = names().stream()
                .flatMap(name -> targets.get(name).map(jar -> name + " " + jar).stream())
                .toList();
        return (installed.isEmpty() ? "" : installing + list(installed, shown))
                + (installed.isEmpty() || removed().isEmpty() ? "" : " and ")
                + (removed().isEmpty() ? "" : removing + list(removed(), shown));
    }

    private static String list(List<String> members, int shown) {
        return members.stream().limit(shown).collect(Collectors.joining(", "))
                + (members.size() > shown ? " and " + (members.size() - shown) + " more" : "");
    }
}
