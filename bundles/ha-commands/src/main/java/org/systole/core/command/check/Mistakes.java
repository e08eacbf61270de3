package org.systole.core.command.check;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import org.systole.cib.verify.Verifier;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.check.Mistake.Certainty;
import org.systole.core.command.check.Mistake.Kind;

/** The checks for mistakes in a change. The coordinator also verifies the result, and asks the agents. */
public final class Mistakes {
    private Mistakes() {}

    /** The unknown names and missing parameters. Without a running cluster, no agent is known or checked. */
    public static List<Mistake> inNames(ProposedChange change, ClusterAccess cluster) {
        return inNames(change, cluster, cluster.snapshot());
    }

    /** The same for a caller that has a snapshot, because each new one renders the state again. */
    public static List<Mistake> inNames(ProposedChange change, ClusterAccess cluster, ClusterAccess.Snapshot now) {
        List<Mistake> all = new ArrayList<>();
        if (change.touches("resources")) {
            SortedSet<String> offered = AgentNames.offered(now);
            if (!offered.isEmpty()) {
                all.addAll(new AgentCheck(cluster, offered, id -> ServiceImpact.isActive(now, id)).of(change));
            }
        }
        all.addAll(NameCheck.of(change, now.plugins()));
        return all;
    }

    /** The addresses and devices that another resource has.  */
    public static List<Mistake> duplicates(ProposedChange change) {
        if (change.newObjects().child("resources").isEmpty()) {
            return List.of();
        }
        return Verifier.addedBy(change.before(), change.after()).stream()
                .filter(finding -> !finding.isError())
                .filter(finding -> finding.code().matches("duplicate-(device|address)"))
                .map(finding -> new Mistake(
                        Kind.DUPLICATE,
                        Certainty.HIGH,
                        finding.object(),
                        finding.location(),
                        finding.sentence() + "; " + finding.fix() + "."))
                .toList();
    }
}
