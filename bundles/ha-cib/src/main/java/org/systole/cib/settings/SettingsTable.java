package org.systole.cib.settings;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Every setting that the configuration language has. Validation, the aliases and defaults of cluster options, and
 * {@code docs/reference/options.md} come from it; {@code docs/internals/checklists/new-setting.md} says how to add a
 * row.
 */
public final class SettingsTable {
    /** A smaller {@code cluster-delay} would fence nodes that are only busy. */
    public static final Duration MIN_CLUSTER_DELAY = Duration.ofSeconds(30);

    private static final List<Setting> ALL = Stream.of(
                    rows(Scope.CLUSTER, ClusterOptionRows.ROWS),
                    rows(Scope.RESOURCE, ResourceSettingRows.META_ATTRIBUTES),
                    rows(Scope.OPERATION, ResourceSettingRows.OPERATIONS),
                    rows(Scope.DEVICE, DeviceAndAlertRows.DEVICES),
                    rows(Scope.ALERT, DeviceAndAlertRows.ALERTS))
            .flatMap(rows -> rows)
            .toList();

    private static final SortedMap<Scope, NavigableMap<String, Setting>> BY_NAME = index();

    private SettingsTable() {}

    private static Stream<Setting> rows(Scope scope, String text) {
        return text.lines().map(row -> Setting.parse(scope, row));
    }

    private static SortedMap<Scope, NavigableMap<String, Setting>> index() {
        SortedMap<Scope, NavigableMap<String, Setting>> index = new TreeMap<>();
        for (Setting setting : ALL) {
            for (String name : setting.names()) {
                if (index.computeIfAbsent(setting.scope(), s -> new TreeMap<>()).put(name, setting) != null) {
                    throw new IllegalStateException("the table of settings has two rows for " + name);
                }
            }
        }
        return index;
    }

    /** All rows, in the order of the manual. */
    public static List<Setting> all() {
        return ALL;
    }

    /** The row that has this name as its current or an older one. */
    public static Optional<Setting> find(Scope scope, String name) {
        return Optional.ofNullable(BY_NAME.get(scope).get(name));
    }

    /** All current and older names. */
    public static SortedSet<String> names(Scope scope) {
        return Collections.unmodifiableSortedSet(BY_NAME.get(scope).navigableKeySet());
    }
}
