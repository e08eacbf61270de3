package org.systole.core.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.Item;
import org.systole.cib.report.OperationLine;
import org.systole.cib.view.CompositeServices;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.OutageHistory;
import org.systole.core.state.OutageRecord;
import org.systole.core.state.ServiceOutages;

/** The verdict on each composite service, which is that of its outage records, and the results of its checks. */
public final class CompositeProblems {
    private CompositeProblems() {}

    /** The latest result of the recurring monitor of a check on one node. */
    public record Check(String resource, String node, Optional<OperationLine> result) {
        public boolean passed() {
            return result.filter(line -> !line.failed() && !line.degraded()).isPresent();
        }
    }

    /** One for each active instance of the service's own resources. */
    public static List<Check> checks(ClusterReport report, Item service) {
        return service.instances().stream()
                .flatMap(instance -> instance.places().stream()
                        .filter(place -> !place.unclean())
                        .map(place ->
                                new Check(instance.id(), place.node(), result(report, instance.id(), place.node()))))
                .toList();
    }

    private static Optional<OperationLine> result(ClusterReport report, String resource, String node) {
        return report.node(node).stream()
                .flatMap(line -> line.history().stream())
                .filter(history -> history.resource().equals(resource))
                .flatMap(history -> history.operations().stream())
                .filter(line -> line.interval() > 0 && !line.copyOfFailure())
                .max(Comparator.comparingInt(OperationLine::call));
    }

    static List<Problem> of(CompositeServices composites, ClusterReport report, OutageHistory outages) {
        List<Problem> found = new ArrayList<>();
        for (Item service : report.resources()) {
            if (!composites.ids().contains(service.id()) || service.disabled()) {
                continue;
            }
            Optional<OutageRecord> outage = outages.service(service.id()).flatMap(ServiceOutages::openOutage);
            List<Check> checks = checks(report, service);
            if (outage.isPresent()) {
                found.add(down(outage.get()));
            } else if (!checks.isEmpty()
                    && checks.stream().allMatch(check -> check.result().isEmpty())) {
                found.add(ProblemCode.RESOURCE_CHANGING
                        .of(service.id(), service.id() + " is being checked")
                        .withRemedy("Wait for the result of its monitor."));
            }
            checks.forEach(check -> check.result()
                    .filter(OperationLine::failed)
                    .ifPresent(line -> found.add(ProblemCode.CLIENT_CHECK_FAILED.of(
                            service.id(),
                            service.id() + " fails its check on " + check.node() + ": "
                                    + (line.reason().isEmpty() ? line.rcText() : line.reason())))));
        }
        return found;
    }

    private static Problem down(OutageRecord outage) {
        String cause = outage.detail().isEmpty() ? "a part of it is not running" : outage.detail();
        return ProblemCode.SERVICE_DOWN.of(outage.service(), outage.service() + " is down: " + cause);
    }
}
