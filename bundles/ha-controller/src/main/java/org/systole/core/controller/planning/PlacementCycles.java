package org.systole.core.controller.planning;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.InstanceIds;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.codec.CibRendering;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.policy.placement.PinConditions;
import org.systole.policy.placement.Pins;

/**
 * Detects plans that undo each other, and ends that with a {@link Pins pin}. They change the state of a resource on
 * a node in the same way repeatedly, while the cluster never becomes idle and nothing else gives a reason.
 */
final class PlacementCycles {
    private static final int REPETITIONS = 3;
    private static final List<Known> HEALTHY =
            List.of(Known.STOPPED, Known.STARTED, Known.PROMOTED, Known.SENT, Known.ARRIVING);

    private final Knowledge known;
    private final SortedMap<String, Integer> transitions = new TreeMap<>();
    private Element searched;
    private PinConditions conditions;
    private ClusterState examined;

    PlacementCycles(Knowledge known) {
        this.known = known;
    }

    /** The plan for the present state has nothing to do, so the next operation has a cause outside the plans. */
    void idle() {
        transitions.clear();
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged state or record is the same object
    void decide() {
        if (examined == known.state) {
            return;
        }
        ClusterState before = examined == null ? known.state : examined;
        examined = known.state;
        boolean pinned = pins().findAny().isPresent();
        if ((pinned || !transitions.isEmpty()) && (before == known.state || hasOtherCause(before))) {
            transitions.clear();
            if (pinned) {
                releaseOutdated();
            }
        }
        for (NodeRecord node : known.state.nodes().values()) {
            NodeRecord earlier = before.node(node.node());
            if (earlier != node) {
                node.changedSince(earlier).forEach(resource -> count(earlier, node, resource));
            }
        }
    }

    private void count(NodeRecord before, NodeRecord now, ResourceId resource) {
        Known from = stateOf(before, resource);
        Known to = stateOf(now, resource);
        if (HEALTHY.contains(from) && (to == Known.UNHEARD || to == Known.UNKNOWN)) {
            transitions.clear(); // a refresh: what its probe finds is a new cause
        } else if (from != to && HEALTHY.contains(from) && HEALTHY.contains(to)) {
            int times = transitions.merge(now.node() + " " + resource + " " + from + " " + to, 1, Integer::sum);
            if (times >= REPETITIONS) {
                transitions.clear();
                set(now.node(), Pins.PREFIX + primitive(resource), Optional.of(digest()));
            }
        }
    }

    private static Known stateOf(NodeRecord node, ResourceId resource) {
        ResourceRecord record = node.resources().get(resource);
        return record == null ? Known.UNHEARD : record.known();
    }

    private static String primitive(ResourceId resource) {
        return InstanceIds.withoutNumber(resource.value());
    }

    @SuppressWarnings("ReferenceEquality") // unchanged tickets are the same object
    private boolean hasOtherCause(ClusterState before) {
        return !before.resolvesLike(known.state)
                || before.tickets() != known.state.tickets()
                || known.state.nodes().values().stream().anyMatch(node -> hasChanged(before.node(node.node()), node));
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged record is the same object
    private boolean hasChanged(NodeRecord before, NodeRecord now) {
        if (before == now) {
            return false;
        }
        return before.life() != now.life()
                || !before.incarnation().equals(now.incarnation())
                || !before.agents().equals(now.agents())
                || Stream.concat(before.attributes().keySet().stream(), now.attributes().keySet().stream())
                        .filter(name -> !Objects.equals(
                                before.attributes().get(name), now.attributes().get(name)))
                        .anyMatch(name ->
                                name.startsWith(Pins.PREFIX) || conditions().includes(name));
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged configuration is the same object
    private PinConditions conditions() {
        if (searched != known.state.configuration()) {
            searched = known.state.configuration();
            conditions = new PinConditions(searched);
        }
        return conditions;
    }

    private String digest() {
        return PinConditions.digest(CibRendering.cib(known.state, true), known.state.evaluationTime(known.at()));
    }

    /** The scheduler already ignores these pins. Removing them ends the problem in the status. */
    private void releaseOutdated() {
        String digest = digest();
        for (NodeRecord node : known.state.nodes().values()) {
            Pins.among(node.attributes()).forEach((attribute, value) -> {
                if (!value.equals(digest)) {
                    set(node.node(), attribute, Optional.empty());
                }
            });
        }
    }

    private Stream<String> pins() {
        return known.state.nodes().values().stream().flatMap(node -> Pins.among(node.attributes()).keySet().stream());
    }

    private void set(NodeId node, String attribute, Optional<String> value) {
        known.submitOnce(this, List.of(node, attribute), new Entry.SetAttribute(node, attribute, value, known.at()));
    }

    List<Problem> problems() {
        return pins().distinct()
                .map(attribute -> problem(attribute.substring(Pins.PREFIX.length())))
                .toList();
    }

    private static Problem problem(String resource) {
        String cause = resource + " is pinned where it runs, with the resources that it depends on, because the cluster"
                + " kept starting and stopping it";
        return ProblemCode.SETTINGS
                .of(resource, cause)
                .withRemedy("Add capacity, give competing resources different priorities, or remove conflicting"
                        + " colocations. Any change or failure ends the pin, and can restart it again.");
    }
}
