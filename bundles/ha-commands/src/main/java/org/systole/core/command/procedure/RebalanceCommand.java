package org.systole.core.command.procedure;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.rule.RuleZone;
import org.systole.core.command.ExitCode;
import org.systole.core.command.operation.PlannedMove;
import org.systole.core.command.operation.ResourceMoves;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.Plan;
import org.systole.policy.SnapshotInput;
import org.systole.policy.placement.LocationScores;

/** {@code systole rebalance}: moves resources back to their preferred nodes, one at a time. */
public record RebalanceCommand(Session session) {
    public ExitCode run() throws Refusal, UsageError {
        Map<String, String> preferred = preferredNodes();
        List<String> moved = new ArrayList<>();
        for (String id : preferred.keySet()) {
            String node = preferred.get(id);
            if (ResourceMoves.runningOn(session, id).equals(List.of(node))) {
                continue;
            }
            Optional<String> obstacle = obstacle(id, preferred);
            if (obstacle.isPresent()) {
                session.println(id + " is not moved to " + node + ": " + obstacle.get() + ".");
                continue;
            }
            if (session.isDryRun()) {
                session.println(id + " would move to " + node + ".");
            }
            new PlannedMove(session, id, node).runOrCancel();
            moved.add(id);
        }
        session.data("moves", moved, "resource node", id -> List.of(id, preferred.get(id)));
        return moved.isEmpty() ? session.unchanged("Nothing to move.") : ExitCode.OK;
    }

    /** For each running group or primitive, the node with its highest location score. The current node wins a tie. */
    private Map<String, String> preferredNodes() throws Refusal {
        Element cib = session.cib();
        LocationScores scores = new LocationScores(ClusterSnapshot.of(new SnapshotInput(
                cib,
                session.snapshot().quorate(),
                session.clock().instant(),
                RuleZone.of(session.clock().getZone()))));
        Map<String, String> preferred = new LinkedHashMap<>();
        for (Element resource :
                cib.childOrEmpty("configuration").childOrEmpty("resources").children()) {
            List<String> current = resource.name().matches("group|primitive")
                    ? ResourceMoves.runningOn(session, resource.id())
                    : List.of();
            if (current.size() == 1) {
                scores.preferredNode(new ResourceId(resource.id()), new NodeId(current.get(0)))
                        .ifPresent(node -> preferred.put(resource.id(), node.value()));
            }
        }
        return preferred;
    }

    private Optional<String> obstacle(String id, Map<String, String> preferred) throws Refusal {
        Element cib = session.cib();
        if (!ResourceMoves.leftBy(cib, id, Optional.empty()).isEmpty()) {
            return Optional.of("a move or ban applies; end it with systole resource clear " + id);
        }
        Optional<String> risk = PlannedMove.fileRisk(session, id, preferred.get(id));
        if (risk.isPresent()) {
            return risk;
        }
        Element configuration = cib.childOrEmpty("configuration");
        Plan before = session.planFor(cib);
        Plan after = session.planFor(cib.replacing(configuration.replacing(
                configuration.childOrEmpty("constraints").and(PlannedMove.preference(id, preferred.get(id))))));
        ResourceTree tree = new ResourceTree(cib);
        if (!places(after, tree.resource(id), preferred.get(id))) {
            return Optional.of("it cannot run there now; see systole why " + id);
        }
        for (Map.Entry<String, String> other : preferred.entrySet()) {
            Element resource = tree.resource(other.getKey());
            if (places(before, resource, other.getValue()) && !places(after, resource, other.getValue())) {
                return Optional.of(other.getKey() + " would leave its preferred node");
            }
        }
        return before.placement().keySet().stream()
                .filter(other ->
                        nodes(after, other).size() < nodes(before, other).size())
                .findFirst()
                .map(other -> other.value() + " would stop");
    }

    private static boolean places(Plan plan, Element resource, String node) {
        return ResourceTree.primitivesIn(resource).stream()
                .anyMatch(member -> nodes(plan, new ResourceId(member)).contains(new NodeId(node)));
    }

    private static Set<NodeId> nodes(Plan plan, ResourceId resource) {
        return plan.placement().getOrDefault(resource, new TreeSet<>());
    }
}
