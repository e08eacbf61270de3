package org.systole.core.command.forecast;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.systole.api.model.ResourceId;
import org.systole.cib.InstanceIds;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.TargetRole;
import org.systole.core.command.check.Outage;
import org.systole.policy.Plan;

/** What stopped resources mean to composite services, for {@code --safe}. */
record CompositeImpact(Configuration configuration) {
    /** No client notices that a check stops or moves. */
    boolean isOfCheck(Outage outage) {
        return configuration.composites().isCheck(new ResourceId(outage.primitive()));
    }

    /** A line for each enabled service that is not named, and of which a part would run nowhere afterwards. */
    List<String> stopped(List<Outage> outages, Plan after, Set<String> named) {
        Set<String> placed = after.placement().entrySet().stream()
                .filter(instance -> !instance.getValue().isEmpty())
                .map(instance -> InstanceIds.withoutNumber(instance.getKey().value()))
                .collect(Collectors.toSet());
        Map<String, String> lines = new TreeMap<>();
        for (Outage outage : outages) {
            for (String service : configuration.composites().needing(new ResourceId(outage.primitive()))) {
                if (!placed.contains(outage.primitive()) && !named.contains(service) && isEnabled(service)) {
                    lines.putIfAbsent(service, service + " is down without its part " + outage.primitive());
                }
            }
        }
        return List.copyOf(lines.values());
    }

    private boolean isEnabled(String service) {
        return configuration
                .resource(new ResourceId(service))
                .orElseThrow()
                .primitives()
                .anyMatch(check -> check.targetRole() != TargetRole.STOPPED);
    }
}
