package org.systole.cib.verify;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.ResourceId;
import org.systole.cib.verify.MountAndAddressRule.Use;
import org.systole.cib.view.Colocation;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.Order;
import org.systole.cib.view.resource.Group;
import org.systole.cib.view.resource.Resource;

/**
 * Finds btrfs subvolumes of one disk that may be mounted on two nodes at once, even if only during a move. Each is a
 * mount of the whole file system.
 */
final class SubvolumeCheck {
    private SubvolumeCheck() {}

    static void check(List<Use> uses, Configuration configuration, Report report) {
        Map<String, Use> firstByDevice = new TreeMap<>();
        uses.stream().filter(use -> use.isMount() && !use.primitive().cloned()).forEach(use -> {
            Use first = firstByDevice.putIfAbsent(use.value("device"), use);
            if (first != null
                    && (isSubvolume(first) || isSubvolume(use))
                    && Collections.disjoint(prerequisites(first, configuration), prerequisites(use, configuration))) {
                report.error(
                        "subvolumes-apart",
                        use.at(),
                        use.at().text() + " mounts the same btrfs as another resource, and nothing ensures that both"
                                + " stop before one starts on another node; mounting it on two nodes corrupts it",
                        "put all resources of " + use.value("device") + " into one ordered group");
            }
        });
    }

    private static boolean isSubvolume(Use use) {
        return use.mountOptions().stream().anyMatch(option -> option.matches("subvol(id)?=.*"));
    }

    /**
     * The mount's group, or else the mount, and all that it is both colocated with and ordered after. Mounts with a
     * common prerequisite stop before it stops, and start after it has started.
     */
    private static Set<ResourceId> prerequisites(Use use, Configuration configuration) {
        Set<ResourceId> found = new TreeSet<>(Set.of(unit(use.primitive().id(), configuration)));
        Deque<ResourceId> open = new ArrayDeque<>(found);
        while (!open.isEmpty()) {
            ResourceId next = open.remove();
            configuration.orders().stream()
                    .filter(order -> order.then().equals(next) && isBinding(order))
                    .map(order -> unit(order.first().get(0), configuration))
                    .filter(first -> areColocated(first, next, configuration))
                    .filter(found::add)
                    .forEach(open::add);
        }
        return found;
    }

    private static boolean isBinding(Order order) {
        return order.kind() == Order.Kind.MANDATORY
                && order.symmetrical()
                && order.first().size() == 1
                && List.of("start", "promote").contains(order.firstAction())
                && order.thenAction().equals("start");
    }

    private static boolean areColocated(ResourceId one, ResourceId other, Configuration configuration) {
        return configuration.colocations().stream()
                .filter(colocation -> isOnOneNode(colocation, configuration))
                .map(c -> List.of(unit(c.dependent(), configuration), unit(c.primary(), configuration)))
                .anyMatch(ends -> ends.contains(one) && ends.contains(other));
    }

    /** A clone is on many nodes. */
    private static boolean isOnOneNode(Colocation colocation, Configuration configuration) {
        boolean cloned = configuration.resource(colocation.primary()).stream()
                .flatMap(Resource::primitives)
                .anyMatch(primitive -> primitive.cloned());
        return colocation.mandatory()
                && colocation.nodeAttribute().equals("#uname")
                && (!cloned || colocation.primaryPromoted());
    }

    /** The group that keeps the resource with its other members and in order with them, or else the resource. */
    private static ResourceId unit(ResourceId id, Configuration configuration) {
        return configuration
                .resource(id)
                .flatMap(Resource::parent)
                .flatMap(configuration::resource)
                .filter(parent -> parent instanceof Group group && group.ordered() && group.colocated())
                .map(Resource::id)
                .orElse(id);
    }
}
