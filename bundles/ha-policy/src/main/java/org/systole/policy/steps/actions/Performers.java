package org.systole.policy.steps.actions;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.systole.api.model.ResourceId;
import org.systole.policy.state.Instance;
import org.systole.policy.state.RuntimeResource;

/** Which instances act when a resource acts as a whole. */
final class Performers {
    private final Map<ResourceId, ResourceActions> works;
    /** Hundreds of resources may be ordered after one clone. */
    private final Map<ResourceId, List<ResourceActions>> lastOfCopies = new LinkedHashMap<>();

    Performers(Map<ResourceId, ResourceActions> works) {
        this.works = works;
    }

    Map<ResourceId, ResourceActions> works() {
        return works;
    }

    ResourceActions work(Instance instance) {
        return works.get(instance.id());
    }

    /** Those that act when the unit acts. */
    List<ResourceActions> begun(RuntimeResource unit) {
        return unit.instances().map(this::work).toList();
    }

    /** Those that must act for the unit to have acted: of each copy the last. */
    List<ResourceActions> done(RuntimeResource unit) {
        return unit instanceof RuntimeResource.Clone clones
                ? lastOfCopies.computeIfAbsent(clones.id(), id -> lastOfCopies(clones))
                : begun(unit);
    }

    private List<ResourceActions> lastOfCopies(RuntimeResource.Clone clones) {
        List<ResourceActions> ends = new ArrayList<>();
        for (RuntimeResource copy : clones.copies()) {
            List<ResourceActions> members = begun(copy);
            if (!members.isEmpty()) {
                ends.add(members.get(members.size() - 1));
            }
        }
        return List.copyOf(ends);
    }
}
