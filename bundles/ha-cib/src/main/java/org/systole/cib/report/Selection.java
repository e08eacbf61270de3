package org.systole.cib.report;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.systole.cib.InstanceIds;
import org.systole.cib.report.ClusterReport.Bundle;
import org.systole.cib.report.ClusterReport.Clone;
import org.systole.cib.report.ClusterReport.Group;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.Item;
import org.systole.cib.report.ClusterReport.NodeLine;

/**
 * What of a report is about some nodes, or some resources.
 *
 * @param nodes their names; empty for all nodes
 * @param resources their ids, of whole groups and clones too; empty for all resources
 */
public record Selection(Optional<Set<String>> nodes, Optional<Set<String>> resources) {
    /** The report without all else; the summary stays that of the cluster. */
    public ClusterReport of(ClusterReport all) {
        Predicate<String> node = name -> nodes.isEmpty() || nodes.get().contains(name);
        Predicate<String> resource = id -> resources.isEmpty() || isOf(all, id);
        return new ClusterReport(
                all.summary(),
                all.nodes().stream()
                        .filter(n -> node.test(n.name()))
                        .map(n -> history(n, resource))
                        .toList(),
                all.resources().stream().flatMap(r -> item(r).stream()).toList(),
                all.failures().stream()
                        .filter(f -> node.test(f.node()) && named(f.resource()))
                        .toList(),
                all.fencing().stream().filter(f -> node.test(f.target())).toList(),
                all.bans().stream()
                        .filter(b -> node.test(b.node()) && resource.test(b.resource()))
                        .toList(),
                all.leftovers(),
                all.tickets());
    }

    private static String plain(String id) {
        return InstanceIds.withoutNumber(id);
    }

    private boolean named(String id) {
        return resources.isEmpty()
                || resources.get().contains(id)
                || resources.get().contains(plain(id));
    }

    private boolean isOf(ClusterReport all, String id) {
        return all.resources().stream()
                .flatMap(r -> item(r).stream())
                .anyMatch(r -> r.id().equals(id)
                        || r.instances().stream().anyMatch(i -> plain(i.id()).equals(plain(id))));
    }

    private static NodeLine history(NodeLine n, Predicate<String> resource) {
        return new NodeLine(
                n.id(),
                n.name(),
                n.type(),
                n.online(),
                n.pending(),
                n.unclean(),
                n.standby(),
                n.standbyOnFail(),
                n.maintenance(),
                n.shutdown(),
                n.expectedUp(),
                n.coordinator(),
                n.running(),
                n.attributes(),
                n.history().stream().filter(h -> resource.test(h.resource())).toList());
    }

    private Optional<Item> item(Item item) {
        return item.accept(new Item.Visitor<>() {
            @Override
            public Optional<Item> instance(Instance instance) {
                return named(instance.id()) ? Optional.of(there(instance)) : Optional.empty();
            }

            @Override
            public Optional<Item> group(Group group) {
                List<Instance> members = members(group, named(group.id()));
                return members.isEmpty() ? Optional.empty() : Optional.of(group.withMembers(members));
            }

            @Override
            public Optional<Item> clone(Clone c) {
                boolean whole = named(c.id()) || named(c.child());
                List<Group> copies = c.copies().stream()
                        .map(g -> g.withMembers(members(g, whole)))
                        .filter(g -> !g.members().isEmpty())
                        .toList();
                SortedMap<String, String> idle = new TreeMap<>(c.idleNodes());
                nodes.ifPresent(idle.keySet()::retainAll);
                return copies.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new Clone(
                                c.id(),
                                c.child(),
                                c.ofGroup(),
                                c.promotable(),
                                c.unique(),
                                c.managed(),
                                c.disabled(),
                                c.maintenance(),
                                c.restrained(),
                                c.needsPrimary(),
                                copies,
                                idle));
            }

            @Override
            public Optional<Item> bundle(Bundle bundle) {
                return named(bundle.id()) || bundle.instances().stream().anyMatch(i -> named(i.id()))
                        ? Optional.of(bundle)
                        : Optional.empty();
            }
        });
    }

    private List<Instance> members(Group group, boolean whole) {
        return group.members().stream()
                .filter(m -> whole || named(m.id()))
                .map(this::there)
                .toList();
    }

    private Instance there(Instance i) {
        return i.withPlaces(i.places().stream()
                .filter(p -> nodes.isEmpty() || nodes.get().contains(p.node()))
                .toList());
    }
}
