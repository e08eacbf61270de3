package org.systole.core.controller;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.state.Entry;
import org.systole.policy.Action;

/**
 * Takes out of the log the failures that count no more: they are too old, or those of a configuration that has changed.
 * Else a service that was started with a corrected value would be taken for one that fails there.
 */
final class Forgetting {
    private final Knowledge known;
    private final SortedSet<String> underWay = new TreeSet<>();

    Forgetting(Knowledge known) {
        this.known = known;
    }

    /** Another leader may have acted since. */
    void forget() {
        underWay.clear();
    }

    /** Before anything of the plan begins: once a service has started, little tells that its failures were others. */
    void decide(Planning planning) {
        planning.chores().forEach(chore -> {
            if (chore.task() == Action.ClusterAction.Task.FORGET_FAILURES) {
                known.state.node(chore.node()).attributes().keySet().stream()
                        .filter(a -> counts(a, chore.resource().value()))
                        .filter(a -> planning.knows(chore.node(), a))
                        .toList()
                        .forEach(a -> remove(chore.node(), a));
            }
        });
    }

    static boolean counts(String attribute, String resource) {
        return Stream.of("fail-count-", "last-failure-")
                .map(kind -> kind + resource)
                .anyMatch(name -> attribute.equals(name) || attribute.startsWith(name + "#"));
    }

    private void remove(NodeId node, String attribute) {
        String one = node + " " + attribute;
        if (underWay.add(one)) {
            known.submit(
                    new Entry.SetAttribute(node, attribute, Optional.empty(), known.at()), s -> underWay.remove(one));
        }
    }
}
