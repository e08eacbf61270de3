package org.systole.testbed.operator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What should be there of a group, or of a resource outside of groups: all of it on one of the nodes.
 *
 * @param nodes where it may be; if there are none, nothing of it is to be there
 */
record Expected(String unit, List<String> things, SortedSet<String> nodes) {
    Expected {
        things = List.copyOf(things);
        nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
    }

    /** All that a calm cluster with this configuration and these nodes has running. */
    static List<Expected> of(Configuration configuration, Soundness soundness) {
        List<Expected> all = new ArrayList<>();
        configuration.units().forEach((unit, members) -> {
            SortedSet<String> nodes = new TreeSet<>(configuration.online());
            nodes.removeAll(configuration.standby());
            List<String> things = new ArrayList<>();
            for (int i = 0; i < members.size(); i++) {
                Resource member = members.get(i);
                // Who comes later in a group waits for who comes before.
                if (member.isDisabled() || !soundness.isSound(member, members.subList(0, i))) {
                    break;
                }
                things.add(Things.of(member));
                nodes.removeAll(member.banned());
            }
            all.add(new Expected(unit, things, nodes));
        });
        return all;
    }
}
