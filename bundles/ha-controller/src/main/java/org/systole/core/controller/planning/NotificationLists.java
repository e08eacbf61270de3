package org.systole.core.controller.planning;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.InstanceIds;

/**
 * The {@code notify_*} lists of one clone, from the plan that began a change. Agents expect the same lists in every
 * call of that change, for example to see during a promotion which instance was demoted. Later plans list only what
 * remains.
 */
final class NotificationLists {
    /** In the order in which they happen. */
    static final List<String> ACTIONS = List.of("demote", "stop", "start", "promote");

    private final SortedSet<String> begun = new TreeSet<>();
    private SortedMap<String, String> original = new TreeMap<>();
    private SortedMap<String, String> latest = new TreeMap<>();

    SortedMap<String, String> variables() {
        return original;
    }

    /** Keeps the original lists if the new plan differs from them only by the actions that have begun. */
    void onPlan(SortedMap<String, String> planned) {
        boolean continues = !begun.isEmpty()
                && ACTIONS.stream().allMatch(action -> onlyProgressed(action, planned))
                && unaffected(original, "active").equals(unaffected(planned, "active"))
                && unaffected(original, "promoted").equals(unaffected(planned, "promoted"));
        if (!continues) {
            original = planned;
            begun.clear();
        }
        latest = planned;
    }

    void onBegin(String action, ResourceId resource, NodeId node) {
        begun.add(action + " " + instance(resource.value(), node.value()));
    }

    private boolean onlyProgressed(String action, SortedMap<String, String> planned) {
        SortedSet<String> before = instances(latest, action);
        SortedSet<String> now = instances(planned, action);
        return before.containsAll(now)
                && before.stream()
                        .allMatch(instance -> now.contains(instance) || begun.contains(action + " " + instance));
    }

    private SortedSet<String> unaffected(SortedMap<String, String> variables, String list) {
        SortedSet<String> instances = instances(variables, list);
        instances.removeIf(instance -> ACTIONS.stream().anyMatch(action -> begun.contains(action + " " + instance)));
        return instances;
    }

    private static SortedSet<String> instances(SortedMap<String, String> variables, String list) {
        String[] resources =
                variables.getOrDefault("notify_" + list + "_resource", "").split(" ", -1);
        String[] nodes = variables.getOrDefault("notify_" + list + "_uname", "").split(" ", -1);
        SortedSet<String> instances = new TreeSet<>();
        for (int i = 0; i < resources.length && !resources[i].isEmpty(); i++) {
            instances.add(instance(resources[i], nodes[i]));
        }
        return instances;
    }

    /** Each plan renumbers the instances of an anonymous clone. */
    private static String instance(String resource, String node) {
        return InstanceIds.withoutNumber(resource) + " " + node;
    }
}
