package org.systole.itests.conformance;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the differences between the calls of the two products in one step. */
final class CallComparison {
    private CallComparison() {}

    /** One line for each call that is missing or extra on Systole, and for each value that differs in a common call. */
    static List<String> differences(List<Call> pacemaker, List<Call> systole) {
        List<String> differences = new ArrayList<>();
        Stream.concat(pacemaker.stream(), systole.stream())
                .map(Call::sequenceName)
                .distinct()
                .forEach(name -> compareSequences(sequence(pacemaker, name), sequence(systole, name), differences));
        return differences;
    }

    private static List<Call> sequence(List<Call> calls, String name) {
        return calls.stream().filter(call -> call.sequenceName().equals(name)).toList();
    }

    private static void compareSequences(List<Call> pacemaker, List<Call> systole, List<String> differences) {
        List<Call> remaining = systole;
        for (Call expected : pacemaker) {
            int index = remaining.stream().map(Call::label).toList().indexOf(expected.label());
            if (index < 0) {
                differences.add(describe(expected, "missing"));
            } else {
                remaining.subList(0, index).forEach(call -> differences.add(describe(call, "extra")));
                compareValues(expected, remaining.get(index), differences);
                remaining = remaining.subList(index + 1, remaining.size());
            }
        }
        remaining.forEach(call -> differences.add(describe(call, "extra")));
    }

    private static void compareValues(Call pacemaker, Call systole, List<String> differences) {
        Set<String> names = new TreeSet<>(pacemaker.values().keySet());
        names.addAll(systole.values().keySet());
        for (String name : names) {
            if (!value(pacemaker, name).equals(value(systole, name))) {
                differences.add(
                        describe(pacemaker, name + " " + value(pacemaker, name) + " -> " + value(systole, name)));
            }
        }
    }

    private static String value(Call call, String name) {
        return call.values().containsKey(name) ? "'" + call.values().get(name) + "'" : "unset";
    }

    private static String describe(Call call, String difference) {
        return call.kind() + " " + call.label() + ": " + difference;
    }
}
