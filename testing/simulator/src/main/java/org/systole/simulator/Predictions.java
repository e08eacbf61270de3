package org.systole.simulator;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.view.rule.RuleZone;
import org.systole.core.controller.event.PlanRequest;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.state.ClusterZone;
import org.systole.core.state.codec.CibRendering;
import org.systole.policy.Plan;
import org.systole.policy.simulate.Moment;
import org.systole.policy.simulate.SimulateReport;

/**
 * S16: what {@code crm_simulate} says of the saved document is what the coordinator does. Where services that are being
 * stopped are to start again, and for how long nodes that asked to leave stay, only the coordinator knows; so it is not
 * asked meanwhile.
 */
final class Predictions {
    /** Plans looked at, of all that are made: each is made twice then, and the document printed and read. */
    private static final int ONE_OF = 20;

    private final Simulation simulation;
    private final boolean sensible;

    Predictions(Simulation simulation) {
        this.simulation = simulation;
        this.sensible = simulation.brain.get() instanceof PolicyBrain;
    }

    void check(PlanRequest request, Plan plan) {
        boolean together = request.manner() == PlanRequest.Manner.TOGETHER;
        if (!sensible
                || request.number() % ONE_OF != 0
                || !together
                || !request.returning().isEmpty()
                || !request.early().isEmpty()) {
            return;
        }
        RuleZone zone = ClusterZone.of(request.state()).map(RuleZone::of).orElse(RuleZone.UTC);
        Moment moment = new Moment(Instant.ofEpochSecond(request.at()), "", zone);
        Element saved = saved(CibRendering.cib(request.state(), true));
        Plan said = SimulateReport.of(saved, moment, List.of(), List.of()).plan();
        if (!said.equals(plan)) {
            simulation.world.violation("S16 crm_simulate says " + without(said, plan) + " and the coordinator "
                    + without(plan, said) + ", at " + request.at());
        }
    }

    /** What only one of the plans has. */
    private static List<String> without(Plan plan, Plan other) {
        List<String> all = Stream.concat(
                        plan.steps().stream().map(Object::toString),
                        Stream.of(
                                plan.placement().toString(),
                                plan.reasons().toString(),
                                plan.warnings().toString()))
                .collect(Collectors.toCollection(ArrayList::new));
        all.removeAll(Stream.concat(
                        other.steps().stream().map(Object::toString),
                        Stream.of(
                                other.placement().toString(),
                                other.reasons().toString(),
                                other.warnings().toString()))
                .toList());
        return all;
    }

    private static Element saved(Element cib) {
        try {
            return Xml.parse("saved.xml", Xml.print(cib));
        } catch (Xml.Malformed e) {
            throw new IllegalStateException(e);
        }
    }
}
