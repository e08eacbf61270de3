package org.systole.testbed.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.testbed.watch.Operations.Operation;

/** Each change or failure is answered once: no resource may be started more often than something was done. */
final class Restarts {
    private Restarts() {}

    /**
     * One line for each resource that was started too often.
     *
     * @param done how many things were done to the cluster meanwhile
     * @param now a resource that cannot start is tried on every node, with those that are grouped with it
     */
    static List<String> tooMany(List<Operation> operations, int done, Configuration now, Soundness soundness) {
        SortedMap<String, Integer> starts = new TreeMap<>();
        operations.stream()
                .filter(operation -> operation.name().equals("start"))
                .forEach(operation -> starts.merge(operation.resource(), 1, Integer::sum));
        List<String> found = new ArrayList<>();
        starts.forEach((id, count) -> {
            boolean triedEverywhere = now.resource(id)
                    .map(resource -> now.units().get(resource.unit()))
                    .filter(unit -> unit.stream().anyMatch(member -> !soundness.isSound(member, now)))
                    .isPresent();
            if (count > done + (triedEverywhere ? now.nodes().size() : 0)) {
                found.add(id + " was started " + count + " times for " + done + " changes");
            }
        });
        return found;
    }
}
