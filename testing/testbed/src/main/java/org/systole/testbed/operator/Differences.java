package org.systole.testbed.operator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Compares what should be there with what the kernels of the nodes have. */
final class Differences {
    private final SortedMap<String, List<String>> there = new TreeMap<>();
    private final List<String> found = new ArrayList<>();

    private Differences(SortedMap<String, List<String>> there) {
        there.forEach((node, things) -> this.there.put(node, new ArrayList<>(things)));
    }

    /**
     * One line for each thing that is missing, too much, in two places, or in the wrong one; empty if all is as it
     * should.
     *
     * @param there node to the things its kernel has, one as often as it is there
     */
    static List<String> between(List<Expected> expected, SortedMap<String, List<String>> there) {
        Differences differences = new Differences(there);
        expected.forEach(differences::unit);
        differences.there.forEach((node, things) -> things.forEach(thing ->
                differences.found.add(thing + " is on " + node + ", where nothing that is configured wants it")));
        return List.copyOf(differences.found);
    }

    /** Takes what belongs to the unit out of what is there; what is left in the end is too much. */
    private void unit(Expected unit) {
        if (unit.nodes().isEmpty() || unit.things().isEmpty()) {
            return;
        }
        SortedSet<String> places = new TreeSet<>();
        for (String thing : unit.things()) {
            SortedSet<String> holders = holders(thing);
            if (holders.isEmpty()) {
                found.add(thing + " of " + unit.unit() + " is nowhere; it should be on one of " + unit.nodes());
                continue;
            }
            SortedSet<String> permitted = new TreeSet<>(holders);
            permitted.retainAll(unit.nodes());
            String place = permitted.isEmpty() ? holders.first() : permitted.first();
            there.get(place).remove(thing);
            places.add(place);
            if (permitted.isEmpty()) {
                found.add(
                        thing + " of " + unit.unit() + " is on " + place + "; it should be on one of " + unit.nodes());
            }
        }
        if (places.size() > 1) {
            found.add(unit.unit() + " is spread over " + Collections.unmodifiableSet(places));
        }
    }

    private SortedSet<String> holders(String thing) {
        SortedSet<String> holders = new TreeSet<>();
        there.forEach((node, things) -> {
            if (things.contains(thing)) {
                holders.add(node);
            }
        });
        return holders;
    }
}
