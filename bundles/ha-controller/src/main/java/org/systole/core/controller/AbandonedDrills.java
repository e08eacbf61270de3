package org.systole.core.controller;

import java.util.Optional;
import org.systole.cib.Element;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.report.DrillConstraint;

/** Deletes the constraint of a drill whose command cannot do that: its node has left, or its deadline has passed. */
final class AbandonedDrills {
    private final Knowledge known;
    private Element searched;
    private Optional<Element> constraint = Optional.empty();
    private boolean proposed;

    AbandonedDrills(Knowledge known) {
        this.known = known;
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged configuration is the same object
    void decide() {
        if (searched != known.state.configuration()) {
            searched = known.state.configuration();
            constraint = DrillConstraint.elementIn(searched);
        }
        if (!proposed) {
            constraint.ifPresent(found -> reasonToEnd(found).ifPresent(reason -> delete(found, reason)));
        }
    }

    private Optional<String> reasonToEnd(Element found) {
        Optional<DrillConstraint> parsed = DrillConstraint.parse(found);
        if (parsed.isEmpty()) {
            return Optional.of("its constraint has no owner or no deadline");
        }
        DrillConstraint drill = parsed.get();
        NodeRecord owner = known.state.node(drill.owner());
        if (!owner.online()
                || owner.incarnation()
                        .filter(incarnation -> incarnation.counter() == drill.incarnation())
                        .isEmpty()) {
            return Optional.of(drill.owner() + ", which ran the command, has left the cluster or restarted");
        }
        return known.at() >= drill.deadline().getEpochSecond()
                ? Optional.of("its time limit has expired")
                : Optional.empty();
    }

    private void delete(Element found, String reason) {
        Element constraints = searched.childOrEmpty("constraints")
                .mapChildren(other -> other.id().equals(found.id()) ? null : other);
        Element edited = known.state.configurationDocument().replacing(searched.replacing(constraints));
        String message = "drill of " + found.attribute("rsc", "") + " was ended, because " + reason;
        proposed = true;
        known.submit(
                new Entry.Configure(
                        ConfigurationPatch.of(known.state, edited), "systole", "drill", message, known.at()),
                answer -> {
                    proposed = false;
                    if (answer.how() == Event.Submission.How.ACCEPTED) {
                        known.warn("SY-2120 The " + message + ". Its constraint is deleted.");
                    }
                });
    }
}
