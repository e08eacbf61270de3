package org.systole.core.command.procedure;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport.Item;
import org.systole.cib.view.rule.RuleZone;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.session.Session;
import org.systole.core.state.LogLevel;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.SnapshotInput;
import org.systole.policy.placement.LocationScores;

/** Selects the services of this node that may move back after its reboot. The coordinator decides which of them do. */
final class DisplacedServices {
    private static final int MAX_SERVICES = 100;

    private DisplacedServices() {}

    /**
     * A second outage needs evidence that the operator wants the services spread out: the service has the node to
     * itself, or has a preferred node. And the reboot must send it to a node that runs another service.
     */
    static List<String> of(Session session, Snapshot now) {
        if (now.status().readiness().state().level() < LogLevel.RETURN_AFTER_REBOOT) {
            return List.of();
        }
        Set<String> movable = now.cib().childOrEmpty("configuration").childOrEmpty("resources").children().stream()
                .filter(resource -> resource.name().matches("group|primitive"))
                .filter(resource -> !resource.attribute("type", "").equals("remote"))
                .map(Element::id)
                .collect(Collectors.toSet());
        Map<String, List<String>> byNode = now.report().resources().stream()
                .filter(item -> movable.contains(item.id()) && item.nodes().size() == 1)
                .filter(item -> !DrillService.isFenceDevice(item))
                .collect(Collectors.groupingBy(
                        item -> item.nodes().iterator().next(), Collectors.mapping(Item::id, Collectors.toList())));
        List<String> own = byNode.getOrDefault(now.self().value(), List.of());
        Map<String, List<String>> destinations =
                now.status().ifInStandby(now.self().value()).destinations();
        LocationScores scores = new LocationScores(ClusterSnapshot.of(new SnapshotInput(
                now.cib(),
                now.quorate(),
                session.clock().instant(),
                RuleZone.of(session.clock().getZone()))));
        return own.stream()
                .filter(id -> destinations.getOrDefault(id, List.of()).stream().anyMatch(byNode::containsKey))
                .filter(id -> own.size() == 1
                        || scores.preferredNode(new ResourceId(id), now.self()).isPresent())
                .limit(MAX_SERVICES)
                .toList();
    }
}
