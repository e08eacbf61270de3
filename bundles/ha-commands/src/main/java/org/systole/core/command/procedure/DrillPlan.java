package org.systole.core.command.procedure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport.Item;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.Steps;
import org.systole.core.command.check.Outage;
import org.systole.core.command.monitoring.Status;
import org.systole.core.command.session.PendingWork;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.Session;
import org.systole.core.controller.FailoverReadiness;
import org.systole.core.model.ClusterHealth;
import org.systole.core.model.Problem;
import org.systole.core.state.report.DrillConstraint;
import org.systole.core.status.StatusModel;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/**
 * What a drill would do. The dry run and the drill both begin with it, so they refuse the same.
 *
 * @param source the node on which the service runs
 * @param target its failover target
 * @param steps what the cluster does on the way to the target
 * @param others the other services that this interrupts
 * @param composites those that need the service
 */
record DrillPlan(
        DrillService service,
        String source,
        String target,
        boolean fence,
        List<String> steps,
        List<String> others,
        List<DrillComposite> composites) {

    static DrillPlan of(Session session, Snapshot now, DrillService service, DrillConstraint drill) throws Refusal {
        requireHealthy(session, now);
        String source = service.node(now)
                .orElseThrow(() -> new Refusal(
                        ExitCode.NOT_RUNNING,
                        service.id() + " is not running on one node; see systole why " + service.id()));
        StatusModel.Forecast forecast = now.status().ifLost(source);
        Optional<Problem> failedCheck = now.status().failedCheckOn(forecast.destinations());
        if (failedCheck.isPresent()) {
            throw unhealthy("DEGRADED", failedCheck.get());
        }
        List<String> targets = forecast.destinations().getOrDefault(service.id(), List.of());
        if (targets.size() != 1) {
            throw unsafe(service.id() + " has no failover target: the loss of " + source + " is " + forecast.summary()
                    + ". See systole why " + service.id());
        }
        Optional<String> unreachable = DrillService.unreachableOn(now, service.id(), targets.get(0));
        if (unreachable.isPresent()) {
            throw unsafe("The drill would take the service down, because " + unreachable.get() + ".");
        }
        DrillPlan bare = new DrillPlan(
                service,
                source,
                targets.get(0),
                session.words().has("fence"),
                List.of(),
                List.of(),
                DrillComposite.needing(now, service.id()));
        return bare.fence ? bare.byFencing(now, forecast) : bare.byMoving(session, now, drill);
    }

    private static void requireHealthy(Session session, Snapshot now) throws Refusal {
        StatusModel status = now.status();
        ClusterHealth health = status.areForecastsCheap() ? status.healthWithForecasts() : status.health();
        Optional<Problem> problem = health.problems().stream()
                .filter(found -> !FailoverCheck.isSettledByRequest(found))
                .findFirst();
        if (problem.isPresent()) {
            throw unhealthy(health.verdict(), problem.get());
        }
        if (!PendingWork.of(session).isEmpty()) {
            throw unsafe("A drill needs an idle cluster, and this one has actions pending; first run: systole wait");
        }
    }

    private static Refusal unhealthy(String verdict, Problem problem) {
        return unsafe("A drill needs a HEALTHY cluster, and this one is " + verdict + ": " + Status.line(problem)
                + ". See systole diagnose.");
    }

    private DrillPlan byFencing(Snapshot now, StatusModel.Forecast forecast) throws Refusal {
        NodeId node = new NodeId(source);
        FailoverReadiness readiness = now.status().readiness();
        if (now.self().equals(node)) {
            throw unsafe("This command runs on " + source + ", which the drill would fence. Run it on another node.");
        }
        if (!readiness.needsFencing(node)) {
            throw unsafe("Fencing is disabled, so " + source + " cannot be fenced. Drill without --fence.");
        }
        Optional<String> device = readiness.deviceWithoutReboot(node);
        if (device.isPresent()) {
            throw unsafe("The fence device " + device.get() + " does not reboot " + source + ", so the node would not"
                    + " return by itself. Drill without --fence, or test it with: systole fence " + source);
        }
        List<String> all = new ArrayList<>(List.of("fence " + source + " (reboot)"));
        List<String> interrupted = new ArrayList<>();
        for (Item item : now.report().resources()) {
            List<String> nodes = forecast.destinations().get(item.id());
            if (nodes != null && !DrillService.isFenceDevice(item)) {
                all.add(
                        nodes.isEmpty()
                                ? "leave " + item.id() + " stopped until " + source + " has returned"
                                : "run " + item.id() + " on " + String.join(" ", nodes));
                interrupted.add(item.id());
            }
        }
        return with(all, interrupted);
    }

    private DrillPlan byMoving(Session session, Snapshot now, DrillConstraint drill) throws Refusal {
        if (!service.canBePromotedOn(now, target)) {
            throw unsafe("The agent of " + service.id() + " gives " + target + " no promotion score while the primary"
                    + " runs, so a move could promote an outdated replica. Drill it with --fence.");
        }
        Plan plan = planWith(session, now, service.preference(drill, now, target));
        if (!service.isPlacedOn(plan, now, target)) {
            throw unsafe(service.id() + " would stay on " + source + ", where a move, a constraint or its stickiness"
                    + " holds it; see systole why " + service.id() + ". A drill bans no node, so use --fence.");
        }
        List<String> stopped = stoppedBy(plan, session.planFor(now.cib()));
        if (!stopped.isEmpty()) {
            throw unsafe("Moving " + service.id() + " to " + target + " would leave " + String.join(", ", stopped)
                    + " stopped.");
        }
        Set<String> touched = plan.runnable(action -> false).stream()
                .map(Plan.Step::action)
                .filter(Action.ResourceAction.class::isInstance)
                .map(Action.ResourceAction.class::cast)
                .filter(action -> action.operation().name().matches("STOP|DEMOTE|MIGRATE_TO"))
                .map(action -> action.resource().value())
                .collect(Collectors.toCollection(TreeSet::new));
        return with(
                Steps.inOrder(plan),
                now.report().resources().stream()
                        .filter(item -> !DrillService.isFenceDevice(item))
                        .filter(item -> item.instances().stream().anyMatch(i -> touched.contains(i.primitive())))
                        .map(Item::id)
                        .toList());
    }

    /** Whether the preference for the node would bring the service there, and leave nothing else stopped. */
    boolean canMove(Session session, Snapshot now, Element preference, String node) {
        Plan plan = planWith(session, now, preference);
        return service.isPlacedOn(plan, now, node)
                && stoppedBy(plan, session.planFor(now.cib())).isEmpty();
    }

    private static List<String> stoppedBy(Plan plan, Plan otherwise) {
        return Outage.between(otherwise, plan).stream()
                .filter(outage -> outage.then().equals("stops"))
                .map(Outage::resource)
                .toList();
    }

    private static Plan planWith(Session session, Snapshot now, Element constraint) {
        Element configuration = now.cib().childOrEmpty("configuration");
        Element constraints = configuration
                .childOrEmpty("constraints")
                .mapChildren(other -> other.id().equals(constraint.id()) ? null : other)
                .and(constraint);
        return session.planFor(now.cib().replacing(configuration.replacing(constraints)));
    }

    private DrillPlan with(List<String> allSteps, List<String> interrupted) {
        return new DrillPlan(
                service,
                source,
                target,
                fence,
                List.copyOf(allSteps),
                interrupted.stream()
                        .filter(id -> !id.equals(service.id()) && !composites.contains(new DrillComposite(id)))
                        .toList(),
                composites);
    }

    private static Refusal unsafe(String message) {
        return new Refusal(ExitCode.UNSAFE, "Nothing was changed. " + message);
    }

    /** For the operator who confirms it. */
    String text() {
        String name = service.name();
        StringBuilder text = new StringBuilder(
                fence
                        ? "The drill fences " + source + ", so that " + name + " fails over to " + target + ":\n"
                        : "The drill moves " + name + " from " + source + " to " + target + ":\n");
        steps.forEach(step -> text.append("  ").append(step).append('\n'));
        text.append(fence ? "When " + source + " has rejoined, it moves " : "Then it moves ")
                .append(name + " back" + (fence ? ", unless its constraints prevent that" : ""))
                .append(". Both ways interrupt the service.\n");
        if (!others.isEmpty()) {
            text.append("It also interrupts " + String.join(", ", others)
                    + (fence ? ", and does not move them back itself.\n" : ".\n"));
        }
        composites.forEach(composite -> text.append(
                "Both ways also interrupt " + composite.id() + ", which must pass its own check after each.\n"));
        return text.toString();
    }

    void addData(Session session) {
        session.data("service", service.id());
        session.data("from", source);
        session.data("to", target);
        session.data("fence", fence);
        session.data("plan", steps);
        session.data("also_interrupted", others);
        session.data("passed", false);
        session.data("ways", List.of());
    }
}
