package org.systole.testbed.operator;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.testbed.watch.Operations.Operation;

/** What the changes since the cluster was calm have to do with; all else is to be left alone. Not thread-safe. */
final class Scope {
    private final SortedSet<String> units = new TreeSet<>();
    private final SortedSet<String> ids = new TreeSet<>();
    private boolean everything;

    static Scope ofAll() {
        Scope all = new Scope();
        all.everything = true;
        return all;
    }

    /** Takes in what a change is made to: a resource or group by its name, or by its address, directory or alias. */
    void add(Change change, Configuration before) {
        everything |= isAboutAll(change.kind());
        units.add(change.target());
        before.resources().stream()
                .filter(resource -> resource.id().equals(change.target())
                        || resource.parameters().containsValue(change.target()))
                .forEach(resource -> units.add(resource.unit()));
        before.resources().stream()
                .filter(resource -> units.contains(resource.unit()))
                .forEach(resource -> ids.add(resource.id()));
    }

    private static boolean isAboutAll(Change.Kind kind) {
        return switch (kind) {
            case STANDBY, ONLINE, MAINTENANCE, UNMANAGE, CUT_POWER, KILL_NODE_PROCESS, REGROUP, RENAME -> true;
            default -> false;
        };
    }

    /** The operations that no change was a reason for. */
    List<Operation> beyond(List<Operation> operations, Configuration now) {
        now.resources().stream()
                .filter(resource -> units.contains(resource.unit()))
                .forEach(resource -> ids.add(resource.id()));
        return everything
                ? List.of()
                : operations.stream()
                        .filter(operation -> !ids.contains(operation.resource()))
                        .toList();
    }
}
