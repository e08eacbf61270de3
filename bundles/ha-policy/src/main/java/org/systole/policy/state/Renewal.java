package org.systole.policy.state;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Group;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.policy.ClusterSnapshot;

/** What has to be made anew where the histories of a few resources have changed and nothing else. */
final class Renewal {
    private Renewal() {}

    /**
     * The units of the top level of which something else is known than before. Null where more depends on it: copies of
     * clones share what nodes know, and what is not configured is told by what nobody else has got.
     */
    static List<RuntimeResource> of(ClusterSnapshot snapshot, ResourceStates sightings, Instances before) {
        boolean clones = before.units().stream().anyMatch(RuntimeResource.Clone.class::isInstance);
        if (snapshot.reports().stream().anyMatch(r -> r.node().remote())
                || clones && !sightings.sameOrder(before.sightings())) {
            return null;
        }
        Map<ResourceId, Resource> tops = new LinkedHashMap<>();
        for (String name : sightings.news(before.sightings())) {
            Optional<Resource> top = top(snapshot, name);
            if (top.isEmpty()) {
                return null;
            }
            tops.put(top.get().id(), top.get());
        }
        Map<String, List<ResourceState>> states = new LinkedHashMap<>();
        tops.values().stream()
                .flatMap(Resource::primitives)
                .map(p -> p.id().value())
                .filter(sightings.states()::containsKey)
                .forEach(name -> states.put(name, sightings.states().get(name)));
        RuntimeResourceMaker maker = new RuntimeResourceMaker(snapshot, sightings, before, states);
        return tops.values().stream().map(maker::unit).toList();
    }

    /** The primitive or group of the top level that the name belongs to; empty where it is something else. */
    private static Optional<Resource> top(ClusterSnapshot snapshot, String name) {
        Optional<Resource> found = snapshot.configuration()
                .resource(new ResourceId(name))
                .filter(r -> r.id().value().equals(name));
        while (found.isPresent() && found.get().parent().isPresent()) {
            found = snapshot.configuration().resource(found.get().parent().get());
        }
        return found.filter(r -> r instanceof Primitive || r instanceof Group);
    }
}
