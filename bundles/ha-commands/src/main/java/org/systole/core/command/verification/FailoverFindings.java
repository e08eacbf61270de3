package org.systole.core.command.verification;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.systole.cib.Element;
import org.systole.cib.load.Loading;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Finding.Severity;
import org.systole.core.command.session.Session;
import org.systole.core.controller.FailoverReadiness;
import org.systole.core.controller.fencing.FencingReport;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.status.AssumedCluster;

/** The failover readiness as findings of {@code crm_verify}. */
final class FailoverFindings {
    private FailoverFindings() {}

    static List<Finding> ofCluster(Session session, List<Finding> others) {
        FailoverReadiness readiness = session.snapshot().status().readiness();
        List<Finding> findings = findings(readiness, others);
        if (!session.cluster().fencing().reports().all().isEmpty()) {
            FencingReport report = readiness.fencingReport();
            report.nodes().stream()
                    .filter(target -> report.enabled()
                            && !target.verified()
                            && !target.devices().isEmpty())
                    .forEach(target -> findings.add(new Finding(
                            Severity.WARNING,
                            "fencing-not-proved",
                            Element.Location.NONE,
                            target.node(),
                            "no device check has verified that " + target.node() + " can be fenced",
                            "run: systole fencing drill")));
        }
        return findings;
    }

    static Loading addTo(Loading loading, Session session) {
        if (!(loading instanceof Loading.Loaded loaded)
                || !loaded.usable()
                || AssumedCluster.members(loaded.cib()).size() < 2) {
            return loading;
        }
        List<Finding> all = new ArrayList<>(loaded.findings());
        all.addAll(findings(
                AssumedCluster.of(loaded.cib(), session.clock().instant().getEpochSecond()), all));
        all.add(new Finding(
                Severity.INFO,
                "failover-assumed",
                Element.Location.NONE,
                "",
                "quorum and fencing were checked as if all nodes, drivers, devices and watchdogs worked",
                "systole status also checks those, and where the services would go"));
        return new Loading.Loaded(loaded.cib(), loaded.notes(), all);
    }

    private static List<Finding> findings(FailoverReadiness readiness, List<Finding> others) {
        return readiness.problems().stream()
                .filter(problem -> others.stream().noneMatch(other -> repeats(problem, other)))
                .filter(problem -> problem.code() != ProblemCode.FAILOVER_NO_QUORUM
                        && problem.code() != ProblemCode.CIRCUIT_BREAKER)
                .map(problem -> new Finding(
                        Severity.WARNING,
                        problem.code().key(),
                        Element.Location.NONE,
                        problem.subject(),
                        problem.cause() + ". " + problem.remedy(),
                        ""))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static boolean repeats(Problem problem, Finding other) {
        return problem.code() == ProblemCode.FAILOVER_NO_FENCING
                && (other.code().equals("no-fence-device")
                        || (other.code().equals("node-without-fencing")
                                && other.object().equals(problem.subject())));
    }
}
