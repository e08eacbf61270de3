package org.systole.core.state;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.ResourceRecord;

/**
 * The resources that the cluster has neither started nor adopted with their present parameters. Whatever makes the
 * probe of such a resource fail does not belong to the cluster. So it is not stopped, and the resource starts on no
 * node.
 *
 * @param failures for each such primitive, the nodes on which its latest probe failed, with the reason.
 *     A numbered clone instance has an entry of its own.
 */
public record NewResources(SortedMap<ResourceId, SortedMap<NodeId, String>> failures) {
    public static final NewResources NONE = new NewResources(Collections.emptySortedMap());

    public boolean contains(ResourceId resource) {
        return !failures.isEmpty() && (failures.containsKey(resource) || failures.containsKey(primitive(resource)));
    }

    private static ResourceId primitive(ResourceId instance) {
        int colon = instance.value().lastIndexOf(':');
        return colon < 0 ? instance : new ResourceId(instance.value().substring(0, colon));
    }

    /** Why the resource must not start. */
    public Optional<String> blocked(ResourceId resource) {
        return Optional.ofNullable(failures.get(resource))
                .filter(nodes -> !nodes.isEmpty())
                .map(nodes -> "its first probe failed on " + nodes.firstKey() + ": " + nodes.get(nodes.firstKey()));
    }

    public List<Problem> problems() {
        return failures.entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .map(id -> ProblemCode.RECOVERY_BLOCKED
                        .of(id, id + " is blocked, because " + blocked(id).orElseThrow())
                        .withRemedy("Nothing was started or stopped. Correct or delete the resource, or fix the node."
                                + " The probe is retried every minute, or at once after:"
                                + " systole resource cleanup " + primitive(id)))
                .toList();
    }

    public NewResources including(ResourceId resource) {
        SortedMap<ResourceId, SortedMap<NodeId, String>> all = new TreeMap<>(failures);
        all.putIfAbsent(resource, Collections.emptySortedMap());
        return new NewResources(all);
    }

    /** Records the result of a probe; an empty failure clears an earlier one. */
    public NewResources withProbe(ResourceId resource, NodeId node, Optional<String> failure) {
        return withFailures(resource, nodes -> nodes.compute(node, (key, before) -> failure.orElse(null)));
    }

    /** If one online node is probed again, its failure stays until the result, so that a retry raises no alerts. */
    public NewResources cleanedUp(ResourceId resource, Optional<NodeRecord> node) {
        return node.filter(NodeRecord::online).isPresent()
                ? this
                : withFailures(
                        resource, nodes -> node.map(NodeRecord::node).ifPresentOrElse(nodes::remove, nodes::clear));
    }

    private NewResources withFailures(ResourceId resource, Consumer<Map<NodeId, String>> change) {
        if (!contains(resource)) {
            return this;
        }
        SortedMap<NodeId, String> before = failures.getOrDefault(resource, Collections.emptySortedMap());
        SortedMap<NodeId, String> nodes = new TreeMap<>(before);
        change.accept(nodes);
        if (nodes.equals(before)) {
            return this;
        }
        SortedMap<ResourceId, SortedMap<NodeId, String>> all = new TreeMap<>(failures);
        all.put(resource, nodes);
        return new NewResources(all);
    }

    /** A resource that is added, or changed while it is stopped, is new and gets probed. */
    public static ClusterState configured(ClusterState before, ClusterState after) {
        if (before.configuration()
                .child("resources")
                .equals(after.configuration().child("resources"))) {
            return after;
        }
        SortedMap<ResourceId, SortedMap<NodeId, String>> all = new TreeMap<>(after.newResources().failures);
        all.keySet()
                .removeIf(id -> after.facts().of(id).isEmpty()
                        && records(after, id)
                                .allMatch(record -> record.pending().isEmpty()));
        all.replaceAll((id, nodes) -> after.facts().of(id).isEmpty() ? Collections.emptySortedMap() : nodes);
        ClusterState next = after;
        for (ResourceId id : after.facts().services()) {
            if (!before.facts().definition(id).equals(after.facts().definition(id))
                    && (all.containsKey(id) || records(after, id).allMatch(NewResources::isIdle))) {
                all.put(id, Collections.emptySortedMap());
                for (ResourceId instance : instances(after, id)) {
                    all.replace(instance, Collections.emptySortedMap());
                    next = next.mapNodes(node -> node.withoutHistoryOf(instance));
                }
            }
        }
        return next.withNewResources(new NewResources(all));
    }

    private static boolean isIdle(ResourceRecord record) {
        return record.certainlyInactive() && record.pending().isEmpty() && record.lockedSince() == 0;
    }

    /** The resources among these that are being started, or have been adopted, are no longer new. */
    public static ClusterState operated(ClusterState state, Stream<ResourceId> resources) {
        List<ResourceId> known = resources
                .filter(state.newResources()::contains)
                .filter(id -> state.newResources().blocked(id).isEmpty())
                .filter(id -> isStarting(state, id) || isAdopted(state, id))
                .flatMap(id -> Stream.of(id, primitive(id)))
                .toList();
        if (known.isEmpty()) {
            return state;
        }
        SortedMap<ResourceId, SortedMap<NodeId, String>> all = new TreeMap<>(state.newResources().failures);
        known.forEach(id -> all.remove(id));
        return state.withNewResources(new NewResources(all));
    }

    private static boolean isStarting(ClusterState state, ResourceId id) {
        return recordsInScope(state, id).anyMatch(ResourceRecord::isStarting);
    }

    private static boolean isAdopted(ClusterState state, ResourceId id) {
        return recordsInScope(state, id).anyMatch(ResourceRecord::runs)
                && recordsInScope(state, id).noneMatch(record -> record.known() == Known.UNHEARD);
    }

    /** Only the nodes in its scope probe or start a resource. */
    private static Stream<ResourceRecord> recordsInScope(ClusterState state, ResourceId id) {
        return state.facts()
                .scope(id)
                .filter(scope -> !isNumbered(state, id))
                .map(scope -> scope.stream()
                        .map(node -> state.node(node).resources().get(id))
                        .filter(Objects::nonNull))
                .orElseGet(() -> records(state, id));
    }

    private static Stream<ResourceRecord> records(ClusterState state, ResourceId id) {
        return (isNumbered(state, id) ? instances(state, id) : List.of(id))
                .stream()
                        .flatMap(instance -> state.nodes().values().stream()
                                .map(node -> node.resources().get(instance))
                                .filter(Objects::nonNull));
    }

    private static boolean isNumbered(ClusterState state, ResourceId id) {
        return state.facts().exclusive(id)
                && state.facts().primitive(id).filter(Primitive::cloned).isPresent();
    }

    /** The ids of its histories. Only a clone can have several. */
    private static List<ResourceId> instances(ClusterState state, ResourceId id) {
        boolean numbered = isNumbered(state, id);
        return state.nodes().values().stream()
                .map(NodeRecord::resources)
                .flatMap(records -> numbered
                        ? records.keySet().stream()
                                .filter(other -> primitive(other).equals(primitive(id)))
                        : Stream.of(id).filter(key -> records.containsKey(key)))
                .distinct()
                .toList();
    }

    public Stream<Element> write() {
        return failures.entrySet().stream()
                .map(entry -> Element.of("new-resource", "id", entry.getKey().value())
                        .withChildren(entry.getValue().entrySet().stream()
                                .map(failure -> Element.of(
                                        "failure", "node", failure.getKey().value(), "reason", failure.getValue()))
                                .toList()));
    }

    public static NewResources read(Element snapshot) {
        SortedMap<ResourceId, SortedMap<NodeId, String>> all = new TreeMap<>();
        snapshot.children("new-resource").forEach(resource -> {
            SortedMap<NodeId, String> nodes = new TreeMap<>();
            resource.children()
                    .forEach(failure -> nodes.put(StoredXml.node(failure, "node"), StoredXml.need(failure, "reason")));
            all.put(new ResourceId(resource.id()), nodes);
        });
        return new NewResources(all);
    }
}
