package org.systole.core.controller;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.change.RebootTurnChanges;
import org.systole.cib.view.ReturningServices;
import org.systole.cib.view.resource.Group;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.report.AllowedNodes;
import org.systole.core.state.report.MoveConstraint;
import org.systole.core.state.report.SharedFileRisks;
import org.systole.core.state.report.TargetChecks;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/**
 * Moves {@link ReturningServices} back to their rebooted node, as far as that evens out the number of services on the
 * nodes. One change adds the constraints of the moves. A second deletes them, and the node's attribute.
 */
final class ReturnAfterReboot {
    private static final Duration MOVE_LIMIT = Duration.ofMinutes(20);

    private final Knowledge known;
    private Element searched;
    private List<ReturningServices> due = List.of();
    private boolean proposed;

    ReturnAfterReboot(Knowledge known) {
        this.known = known;
    }

    /** @param plan for the current state; empty while it is being made */
    @SuppressWarnings("ReferenceEquality") // an unchanged configuration is the same object
    void decide(Optional<Plan> plan) {
        if (searched != known.state.configuration()) {
            searched = known.state.configuration();
            due = ReturningServices.due(searched);
        }
        for (ReturningServices returning : due) {
            if (!proposed && plan.isPresent() && !isBusy(returning, plan.get())) {
                advance(returning, plan.get());
            }
        }
    }

    private boolean isBusy(ReturningServices returning, Plan plan) {
        Set<String> members = services()
                .filter(service -> returning.services().contains(service.id().value()))
                .flatMap(Resource::primitives)
                .map(primitive -> primitive.id().value())
                .collect(Collectors.toCollection(TreeSet::new));
        return plan.runnable(_ -> false).stream()
                .anyMatch(step -> step.action() instanceof Action.ResourceAction action
                        && (action.node().value().equals(returning.node())
                                || members.contains(action.resource().value())));
    }

    private void advance(ReturningServices returning, Plan plan) {
        NodeRecord node = known.state.node(new NodeId(returning.node()));
        Element constraints = searched.childOrEmpty("constraints");
        Element remaining = constraints.mapChildren(constraint -> isMoveOf(returning, constraint) ? null : constraint);
        boolean hasMoved = remaining.children().size() < constraints.children().size();
        List<String> moves = List.of();
        if (!hasMoved && AllowedNodes.at(known.state, known.state.time()).takesResources(node) && node.online()) {
            TargetChecks checks = new TargetChecks(known.state);
            if (checks.unchecked().contains(node.node())) {
                return;
            }
            moves = select(returning, plan, checks);
        }
        if (moves.isEmpty()) {
            Element edited = RebootTurnChanges.withoutReturning(searched.replacing(remaining), returning.node());
            submit(edited, "reboot of " + node.node() + ": no further service moves back");
            return;
        }
        long owner = node.incarnation().orElseThrow().counter();
        long deadline = known.at() + MOVE_LIMIT.toSeconds();
        for (String service : moves) {
            remaining = remaining.and(
                    new MoveConstraint(service, returning.node(), node.node(), owner, deadline).element());
        }
        submit(searched.replacing(remaining), "reboot of " + node.node() + ": moving back " + String.join(", ", moves));
    }

    private static boolean isMoveOf(ReturningServices returning, Element constraint) {
        return MoveConstraint.parse(constraint)
                .filter(move -> move.target().equals(returning.node())
                        && move.owner().value().equals(returning.node())
                        && returning.services().contains(move.resource()))
                .isPresent();
    }

    private List<String> select(ReturningServices returning, Plan plan, TargetChecks checks) {
        NodeId home = new NodeId(returning.node());
        Map<String, NodeId> places = new TreeMap<>();
        services()
                .forEach(service -> service.primitives()
                        .flatMap(member -> plan.placement().getOrDefault(member.id(), new TreeSet<>()).stream())
                        .findFirst()
                        .ifPresent(place -> places.put(service.id().value(), place)));
        Map<NodeId, Integer> load = new TreeMap<>(Map.of(home, 0));
        places.values().forEach(place -> load.merge(place, 1, Integer::sum));
        Set<ResourceId> unfit = checks.findings().stream()
                .filter(finding -> finding.node().equals(home))
                .filter(finding -> finding.failed() || checks.isBeingConfirmed(finding))
                .map(TargetChecks.Finding::service)
                .collect(Collectors.toCollection(TreeSet::new));
        SharedFileRisks files = new SharedFileRisks(known.state);
        services()
                .filter(service -> returning.services().contains(service.id().value()))
                .filter(service -> files.ifMovedByChoice(service.primitives().toList(), home)
                        .isPresent())
                .forEach(service -> unfit.add(service.id()));
        List<String> moves = new ArrayList<>();
        for (String service : returning.services()) {
            NodeId place = places.getOrDefault(service, home);
            if (load.get(place) >= load.get(home) + 2 && !unfit.contains(new ResourceId(service)) && !isHeld(service)) {
                load.merge(place, -1, Integer::sum);
                load.merge(home, 1, Integer::sum);
                moves.add(service);
            }
        }
        return moves;
    }

    /** An operator's move outranks the return. */
    private boolean isHeld(String service) {
        return searched.childOrEmpty("constraints").children().stream()
                .anyMatch(constraint -> constraint.id().equals(MoveConstraint.PREFIX + service));
    }

    private Stream<Resource> services() {
        return known.state.view().resources().stream()
                .filter(resource -> resource instanceof Group
                        || (resource instanceof Primitive single && !single.fencing() && !single.connection()));
    }

    private void submit(Element configuration, String message) {
        Element edited = known.state.configurationDocument().replacing(configuration);
        proposed = true;
        known.submit(
                new Entry.Configure(
                        ConfigurationPatch.of(known.state, edited), "systole", "reboot", message, known.at()),
                answer -> {
                    proposed = false;
                    if (answer.how() == Event.Submission.How.ACCEPTED) {
                        known.info("Recorded the " + message + ".");
                    }
                });
    }
}
