package org.systole.core.status;

import java.util.List;
import java.util.Set;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.Item;

/**
 * Promotable resources whose agent scores a replica only after the primary is lost. With other agents, a replica
 * without a score is unfit for promotion, which the status must report.
 */
final class AgentElections {
    private static final Set<String> AGENTS = Set.of("ocf:heartbeat:mariadb");

    private AgentElections() {}

    /** Whether the agent elects a new primary for the resource if these nodes fail. */
    static boolean follow(Item item, Set<String> lost) {
        return item.instances().stream()
                .filter(instance -> AGENTS.contains(instance.agent()))
                .flatMap(instance -> instance.places().stream())
                .anyMatch(place -> place.role().equals("Promoted") && lost.contains(place.node()));
    }

    /** The CIB with a promotion score for each replica that such an election could choose. */
    static Element withAssumedScores(Element cib, ClusterReport report, Set<String> lost) {
        List<Instance> candidates = report.resources().stream()
                .filter(item -> follow(item, lost))
                .flatMap(item -> item.instances().stream())
                .toList();
        return candidates.isEmpty()
                ? cib
                : cib.replacing(cib.childOrEmpty("status").mapChildren(state -> withScores(state, candidates)));
    }

    private static Element withScores(Element state, List<Instance> candidates) {
        String node = state.attribute("uname", state.id());
        Element attributes = state.childOrEmpty("transient_attributes");
        for (Instance instance : candidates) {
            String name = "master-" + instance.id();
            boolean isReplica = instance.places().stream()
                    .anyMatch(place -> place.node().equals(node) && place.role().equals("Unpromoted"));
            if (isReplica && attributes.descendants().noneMatch(pair -> name.equals(pair.attribute("name", "")))) {
                attributes = attributes.replacing(attributes
                        .childOrEmpty("instance_attributes")
                        .and(Element.of("nvpair", "id", "assumed-" + node + "-" + name, "name", name, "value", "1")));
            }
        }
        return attributes.children().isEmpty() ? state : state.replacing(attributes);
    }
}
