package org.systole.cib.change;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.view.ClusterOptions;
import org.systole.cib.view.WorkerDeclarations;
import org.systole.cib.view.rule.EvaluationTime;

/**
 * Finds {@code <node>} elements that contradict the membership, and would block starts. The scheduler waits for the
 * fencing of a machine outside the cluster, which is impossible, and it ignores a voter that is marked as remote
 * or as a ping node.
 */
public final class ForeignNodes {
    private ForeignNodes() {}

    /**
     * Why a change must be refused. An entry of type {@code remote} for a new name is accepted: it declares a worker.
     *
     * @param before the {@code <cib>} of the running cluster, with its status
     * @param members the names of all nodes of the cluster
     */
    public static Optional<String> refusal(Element before, Element after, List<String> members) {
        Set<String> known = new TreeSet<>(members);
        Optional<String> foreign = names(after)
                .filter(name -> !known.contains(name))
                .filter(name -> !(names(before).anyMatch(name::equals) && fencesAtStartup(before)))
                .findFirst()
                .filter(name -> fencesAtStartup(after))
                .map(name -> name + " is not a node of this cluster, so with fencing enabled its <node> would block"
                        + " all starts. Add the machine first, with 'systole invite'. Or make sure that it runs no"
                        + " resources, and delete that element");
        known.removeAll(WorkerDeclarations.registered(before));
        return foreign.or(() -> entries(after.childOrEmpty("configuration"))
                .filter(node -> known.contains(name(node)) && isHidden(node))
                .filter(node -> entries(before.childOrEmpty("configuration"))
                        .noneMatch(old -> name(old).equals(name(node)) && isHidden(old)))
                .findFirst()
                .map(node -> name(node) + " is a voter of this cluster, so its <node> cannot have type=\""
                        + node.attribute("type", "") + "\"; delete that attribute"));
    }

    /**
     * An earlier {@code <configuration>} of this cluster, without the nodes that have been removed since, and without
     * the resources that would declare them as workers again. The others keep their present ID and type, because a
     * worker may have joined again as a voter.
     */
    public static Element withPresentNodes(Element earlier, Element present) {
        List<Element> entries = entries(present).toList();
        Set<String> formerWorkers = WorkerDeclarations.connections(earlier);
        formerWorkers.removeAll(WorkerDeclarations.connections(present));
        entries.stream().filter(ForeignNodes::isRemote).map(ForeignNodes::name).forEach(formerWorkers::remove);
        Element pruned = WorkerDeclarations.withoutConnections(earlier, formerWorkers);
        Element rest = pruned.mapChildren(section -> section.name().equals("nodes")
                ? section.mapChildren(node -> entries.stream()
                        .filter(entry -> name(entry).equals(name(node)))
                        .findFirst()
                        .map(entry -> withIdentityOf(entry, node))
                        .orElse(null))
                : section);
        return NodeEntryReferences.resolved(pruned, rest);
    }

    private static Element withIdentityOf(Element entry, Element node) {
        Element renumbered = node.with("id", entry.id());
        return isRemote(entry) == isRemote(node)
                ? renumbered
                : entry.attribute("type")
                        .map(type -> renumbered.with("type", type))
                        .orElse(renumbered.without("type"));
    }

    private static Stream<Element> entries(Element configuration) {
        return configuration.childOrEmpty("nodes").children("node");
    }

    private static boolean isHidden(Element node) {
        return isRemote(node) || node.attribute("type", "").equals("ping");
    }

    private static Stream<String> names(Element cib) {
        return entries(cib.childOrEmpty("configuration"))
                .filter(node -> !isRemote(node))
                .map(ForeignNodes::name);
    }

    private static boolean isRemote(Element node) {
        return node.attribute("type", "").equals("remote");
    }

    private static String name(Element node) {
        return node.attribute("uname", node.id());
    }

    private static boolean fencesAtStartup(Element cib) {
        ClusterOptions options = ClusterOptions.of(cib.childOrEmpty("configuration"), EvaluationTime.recordedIn(cib));
        return (options.fencingEnabled() && options.startupFencing()) || fencingDependsOnTime(cib);
    }

    private static boolean fencingDependsOnTime(Element cib) {
        return cib.childOrEmpty("configuration").childOrEmpty("crm_config").children().stream()
                .filter(set -> set.anyMatch(part -> part.name().equals("date_expression")))
                .anyMatch(set -> set.anyMatch(
                        pair -> pair.attribute("name", "").matches("(stonith|fencing)-enabled|startup-fencing")));
    }
}
