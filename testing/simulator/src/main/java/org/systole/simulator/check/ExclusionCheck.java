package org.systole.simulator.check;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.systole.api.model.NodeId;
import org.systole.simulator.cluster.Observation;

/** Nothing runs twice, and no clone has more instances or primaries than it may. */
public final class ExclusionCheck implements Check {
    private final ObservedFacts facts;

    /** The services that ran on a machine whose agent could not tell, as resource and node. */
    private final Set<List<String>> unverifiable = new HashSet<>();

    public ExclusionCheck(ObservedFacts facts) {
        this.facts = facts;
    }

    @Override
    public void observed(Observation seen) {
        List<String> key = List.of(seen.resource(), seen.node().value());
        switch (seen.kind()) {
            case FAILED -> {
                if (facts.world.machine(seen.node()).faults.withoutProgram.contains(seen.resource())) {
                    unverifiable.add(key);
                }
            }
            case STOPPED, DIED -> unverifiable.remove(key);
            case STARTED, MIGRATED -> {
                unverifiable.remove(key);
                count(seen.resource(), false);
            }
            case PROMOTED -> count(seen.resource(), true);
            default -> {}
        }
    }

    private void count(String id, boolean promoted) {
        List<NodeId> places = facts.places(id, promoted);
        if (places.size() > 1) {
            facts.episode()
                    .inEveryVersion(
                            id,
                            (configured, resource) -> Optional.of(
                                            id + (promoted ? " is promoted on " : " runs on ") + places)
                                    .filter(any -> places.size() > limit(resource, promoted)))
                    .ifPresent(text -> facts.world.report(kind(id, promoted, places), text));
        }
    }

    private static int limit(Resource resource, boolean promoted) {
        if (!resource.isCloned()) {
            return 1;
        }
        return Integer.parseInt(
                promoted
                        ? resource.top().meta("promoted-max", "1")
                        : resource.top().meta("clone-max", "1000"));
    }

    private String kind(String id, boolean promoted, List<NodeId> places) {
        if (places.stream().anyMatch(node -> unverifiable.contains(List.of(id, node.value())))) {
            return "runs-twice/agent-cannot-tell";
        }
        if (places.stream().anyMatch(node -> facts.world.machine(node).services.get(id).hidden)) {
            return "runs-twice/after-failed-stop";
        }
        return promoted
                ? "promoted-twice"
                : facts.configured().resource(id).filter(Resource::isCloned).isPresent()
                        ? "exceeds-clone-max"
                        : "runs-twice";
    }
}
