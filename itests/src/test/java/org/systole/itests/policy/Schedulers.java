package org.systole.itests.policy;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.systole.cib.Xml;
import org.systole.cib.legacy.LegacyImport;
import org.systole.policy.simulate.SimulateReport;

/** Gives a CIB to Systole's scheduler and to the reference. */
record Schedulers(ReferenceScheduler reference) {
    /** Empty if the reference has no plan. */
    Optional<PlanComparison> compare(Tag cib) {
        return reference.simulate(cib).map(theirs -> new PlanComparison(cib, simulate(cib), theirs));
    }

    Optional<PlanComparison> compareUnvalidated(Tag cib) {
        return reference.simulateUnvalidated(cib).map(theirs -> new PlanComparison(cib, simulate(cib), theirs));
    }

    /** A crash counts as a difference, so that its input is shrunk and reported too. */
    private static SimulationOutput simulate(Tag cib) {
        try {
            return SimulationOutput.parse(
                    SimulateReport.of(LegacyImport.saved(Xml.parse("input", cib.xml())), Instant.EPOCH)
                            .text());
        } catch (Xml.Malformed | RuntimeException e) {
            return new SimulationOutput(List.of("Crash " + e), List.of());
        }
    }
}
