package org.systole.core.controller;

import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.resource.Resource;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.report.DrillConstraint;
import org.systole.core.state.report.MoveConstraint;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/** Deletes the temporary constraint of a drill or a move whose command cannot do that. */
final class AbandonedConstraints {
    private final Knowledge known;
    private Element searched;
    private Optional<Element> drill = Optional.empty();
    private List<Element> moves = List.of();
    private boolean proposed;

    AbandonedConstraints(Knowledge known) {
        this.known = known;
    }

    /** @param plan for the current state; empty while it is being made */
    @SuppressWarnings("ReferenceEquality") // an unchanged configuration is the same object
    void decide(Optional<Plan> plan) {
        if (searched != known.state.configuration()) {
            searched = known.state.configuration();
            drill = DrillConstraint.elementIn(searched);
            moves = searched.childOrEmpty("constraints")
                    .children("rsc_location")
                    .filter(constraint -> MoveConstraint.parse(constraint).isPresent())
                    .toList();
        }
        drill.ifPresent(found -> reasonToEndDrill(found).ifPresent(reason -> delete(found, "drill", reason)));
        for (Element found : moves) {
            MoveConstraint move = MoveConstraint.parse(found).orElseThrow();
            reasonToEnd(move.owner(), move.incarnation(), move.deadline())
                    .filter(_ -> plan.isPresent() && !isUnderWay(move, plan.get()))
                    .ifPresent(reason -> delete(found, "move", reason));
        }
    }

    private Optional<String> reasonToEndDrill(Element found) {
        return DrillConstraint.parse(found)
                .map(parsed -> reasonToEnd(
                        parsed.owner(), parsed.incarnation(), parsed.deadline().getEpochSecond()))
                .orElse(Optional.of("its constraint has no owner or no deadline"));
    }

    /** During maintenance, an absent node is not declared lost. */
    private Optional<String> reasonToEnd(NodeId owner, long counter, long deadline) {
        NodeRecord record = known.state.node(owner);
        boolean runs = record.online()
                && record.incarnation().stream().anyMatch(current -> current.counter() == counter)
                && (!known.inMaintenance() || known.view.members().containsKey(owner));
        return runs
                ? Optional.of("its time limit has expired").filter(_ -> known.at() >= deadline)
                : Optional.of(owner + ", which ran the command, has left the cluster or restarted");
    }

    /** The service may have stopped already, so the move is completed first. */
    private boolean isUnderWay(MoveConstraint move, Plan plan) {
        List<String> members = known.state.view().resource(new ResourceId(move.resource())).stream()
                .flatMap(Resource::primitives)
                .map(primitive -> primitive.id().value())
                .toList();
        return plan.runnable(_ -> false).stream()
                .anyMatch(step -> step.action() instanceof Action.ResourceAction start
                        && (start.operation() == Action.Operation.START
                                || start.operation() == Action.Operation.MIGRATE_FROM)
                        && start.node().value().equals(move.target())
                        && members.contains(start.resource().value().replaceFirst(":[0-9]+$", "")));
    }

    private void delete(Element found, String command, String reason) {
        if (proposed) {
            return;
        }
        Element constraints = searched.childOrEmpty("constraints")
                .mapChildren(other -> other.id().equals(found.id()) ? null : other);
        Element edited = known.state.configurationDocument().replacing(searched.replacing(constraints));
        String message = command + " of " + found.attribute("rsc", "") + " was ended, because " + reason;
        proposed = true;
        known.submit(
                new Entry.Configure(
                        ConfigurationPatch.of(known.state, edited), "systole", command, message, known.at()),
                answer -> {
                    proposed = false;
                    if (answer.how() == Event.Submission.How.ACCEPTED) {
                        known.warn("SY-2120 The " + message + ". Its constraint is deleted.");
                    }
                });
    }
}
