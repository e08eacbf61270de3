package org.systole.cli.comparison;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.systole.cib.Element;
import org.systole.cib.legacy.LegacyImport;
import org.systole.cib.view.rule.RuleZone;
import org.systole.policy.simulate.Moment;
import org.systole.policy.simulate.SimulateReport;

/**
 * Gives a CIB to Systole's scheduler and to Pacemaker's. Both plan at its {@code execution-date}.
 *
 * @param pacemaker returns nothing if Pacemaker has no plan
 * @param zone the time zone in which Pacemaker evaluates rules
 */
public record Schedulers(Function<Element, Optional<SimulationOutput>> pacemaker, ZoneId zone) {
    /** Empty if Pacemaker has no plan. */
    public Optional<PlanComparison> compare(Element cib) {
        return pacemaker.apply(cib).map(theirs -> new PlanComparison(cib, systole(cib), theirs));
    }

    /** A crash counts as a difference, so that its input is reported too. */
    public SimulationOutput systole(Element cib) {
        try {
            return SimulationOutput.parse(report(cib).text());
        } catch (RuntimeException e) {
            return SimulationOutput.ofCrash(e);
        }
    }

    /** Systole's plan, with its reasons. */
    public SimulateReport report(Element cib) {
        Moment moment = Moment.of(cib, Instant.EPOCH).in(RuleZone.of(zone));
        return SimulateReport.of(LegacyImport.saved(cib), moment, List.of(), List.of());
    }
}
