package org.systole.core.command.procedure;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.Item;
import org.systole.cib.report.ClusterReport.NodeLine;
import org.systole.cib.view.RebootTurn;
import org.systole.cib.view.ReturningServices;
import org.systole.cib.view.Turns;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.session.PendingWork;
import org.systole.core.command.session.Session;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.ClusterLayout;
import org.systole.core.state.report.TargetChecks;
import org.systole.core.status.RebootDomains;
import org.systole.core.status.StatusModel;

/** Decides from one snapshot whether this node may take its turn, and whether it may go down. */
final class RebootReadiness {
    /** With these, another node cannot take this node's services. */
    private static final Set<ProblemCode> UNAVAILABLE = EnumSet.of(
            ProblemCode.NODE_UNCLEAN,
            ProblemCode.NODE_OFFLINE,
            ProblemCode.NODE_STOPPING,
            ProblemCode.NODE_STANDBY,
            ProblemCode.MAINTENANCE);

    private static final Set<ProblemCode> OUTAGES = EnumSet.of(
            ProblemCode.RESOURCE_FAILED,
            ProblemCode.RESOURCE_STOPPED,
            ProblemCode.RESOURCE_BANNED,
            ProblemCode.NO_PRIMARY);

    private static final int MAX_NAMED = 5;

    private final Snapshot now;
    private final Session session;
    private final StatusModel status;
    private final String self;
    private final Turns turns;
    private final RebootDomains domains;
    private final String domain;

    /** Why the node must not go down now. */
    record Obstacle(Kind kind, String reason) {
        enum Kind {
            /** It is expected to end by itself. */
            PENDING,
            /** Another node is unavailable, or clients cannot reach it, so this one is needed. */
            NODE_NEEDED,
            /** The cluster has nothing left to do, but a service is down or has not moved. */
            NOT_MOVED
        }
    }

    RebootReadiness(Snapshot now, Session session) {
        this.now = now;
        this.session = session;
        this.status = now.status();
        this.self = now.self().value();
        this.turns = Turns.of(now.cib().childOrEmpty("configuration"));
        this.domains = status.rebootDomains();
        this.domain = domains.of(self).orElse(RebootDomains.VOTERS);
    }

    String domain() {
        return domain;
    }

    Optional<RebootTurn> ownTurn() {
        return turns.ofNode(self);
    }

    boolean isSingleNode() {
        return now.report().nodes().size() == 1;
    }

    /** The services that the turn would move to other nodes. */
    List<ResourceId> servicesToMove() {
        TargetChecks checks = status.readiness().targetChecks();
        return now.report().resources().stream()
                .filter(item -> !isSingleNode() && item.nodes().contains(self) && !DrillService.isFenceDevice(item))
                .flatMap(item -> checks.service(new ResourceId(item.id())).stream())
                .toList();
    }

    /** Why waiting would not help. */
    Optional<String> refusal() {
        ClusterLayout layout = status.readiness().state().layout();
        if (isSingleNode() || layout.toleratesShutdownOf(now.self())) {
            return Optional.empty();
        }
        return Optional.of("the cluster would lose its quorum while " + self + " is down. "
                + (layout.isPair()
                        ? "Add a witness, or run: systole property set two-node=true"
                        : "It needs three voters; to add one, run: systole invite"));
    }

    /** Why this node's view of the cluster cannot be relied on. */
    Optional<String> disconnection() {
        if (!now.quorate()) {
            return Optional.of("this node has no quorum");
        }
        return line().filter(node -> node.online() && !node.pending() && !node.unclean() && !node.shutdown())
                        .isPresent()
                ? Optional.empty()
                : Optional.of("this node is joining or leaving the cluster");
    }

    /** Why this node cannot take its turn now. The expensive checks come last. */
    Optional<String> obstacleToTurn() {
        return disconnection()
                .or(() -> first(problem -> problem.code() == ProblemCode.REBOOT_HALTED)
                        .map(problem -> problem.cause() + ". " + problem.remedy()))
                .or(() -> turns.blockerOfReboot(self, domain))
                .or(() -> first(problem -> !isOfOtherReboot(problem)
                                && !isOfOwnStandby(problem)
                                && !FailoverCheck.isSettledByRequest(problem))
                        .map(RebootReadiness::unhealthy))
                .or(this::returningServices)
                .or(this::unmanaged)
                .or(this::quorumLoss)
                .or(this::withoutTarget)
                .or(this::unreachableTarget)
                .or(() -> status.failedCheckOn(status.ifInStandby(self).destinations())
                        .map(RebootReadiness::unhealthy))
                .or(this::pendingActions);
    }

    /** Why this node, which has its turn and is connected, must neither run the command nor reboot now. */
    Optional<Obstacle> obstacleToShutdown() {
        Optional<String> needed = first(problem -> UNAVAILABLE.contains(problem.code())
                        && !problem.subject().equals(self)
                        && !isInOtherDomain(problem))
                .or(() -> first(problem -> isUnreachableElsewhere(problem) && !isInOtherDomain(problem)))
                .map(RebootReadiness::describe);
        if (needed.isPresent()) {
            return needed.map(reason -> new Obstacle(Obstacle.Kind.NODE_NEEDED, reason));
        }
        Optional<String> busy = first(
                        problem -> problem.code() == ProblemCode.RESOURCE_CHANGING && !isInOtherDomain(problem))
                .map(Problem::cause)
                .or(this::pendingActions);
        if (busy.isPresent()) {
            return Optional.of(new Obstacle(Obstacle.Kind.PENDING, "the services are moving"));
        }
        Optional<String> stuck = names(instance -> true)
                .map(names -> names + " cannot be stopped on this node")
                .or(() -> first(this::isUnintendedOutage).map(RebootReadiness::describe));
        if (stuck.isPresent()) {
            return stuck.map(reason -> new Obstacle(Obstacle.Kind.NOT_MOVED, reason));
        }
        return first(problem -> (problem.code().critical() || problem.code() == ProblemCode.STATUS_INCOMPLETE)
                        && !OUTAGES.contains(problem.code())
                        && problem.code() != ProblemCode.SERVICE_DOWN // its parts were judged above
                        && !isInOtherDomain(problem))
                .map(RebootReadiness::describe)
                .or(this::quorumLoss)
                .map(reason -> new Obstacle(Obstacle.Kind.PENDING, reason));
    }

    private Optional<NodeLine> line() {
        return now.report().node(self);
    }

    private Optional<Problem> first(Predicate<Problem> filter) {
        return status.health().problems().stream().filter(filter).findFirst();
    }

    private static String unhealthy(Problem problem) {
        return "the cluster is not HEALTHY: " + describe(problem);
    }

    private static String describe(Problem problem) {
        return problem.cause() + " [" + problem.id() + "]";
    }

    private boolean isInOtherDomain(Problem problem) {
        return domains.of(problem.subject())
                .filter(other -> !other.equals(domain))
                .isPresent();
    }

    /** The status lists only some services without a target; {@link #withoutTarget} checks those of this node. */
    private boolean isOfOtherReboot(Problem problem) {
        if (problem.code() == ProblemCode.FAILOVER_NO_TARGET
                && problem.subject().isEmpty()) {
            return !turns.reboots().isEmpty();
        }
        Optional<String> affected = domains.of(problem.subject());
        return !problem.code().critical()
                && isInOtherDomain(problem)
                && turns.reboots().stream().anyMatch(turn -> affected.equals(domains.of(turn.node())));
    }

    /** A node that an operator has put in standby is no failover target, whether or not it reboots. */
    private boolean isOfOwnStandby(Problem problem) {
        return line().filter(node -> node.standby() && !node.standbyOnFail()).isPresent()
                && (problem.code() == ProblemCode.FAILOVER_NO_TARGET
                        || (problem.code() == ProblemCode.NODE_STANDBY
                                && problem.subject().equals(self)));
    }

    private boolean isUnreachableElsewhere(Problem problem) {
        return problem.code() == ProblemCode.RESOURCE_UNREACHABLE
                && now.report().instances().stream()
                        .filter(instance -> instance.primitive().equals(problem.subject()))
                        .anyMatch(instance -> !instance.nodes().contains(self));
    }

    /** With an acknowledged warning, the node would otherwise take its turn and give it back again and again. */
    private Optional<String> unreachableTarget() {
        return now.unreachable().isEmpty()
                ? Optional.empty()
                : status.ifInStandby(self).destinations().entrySet().stream()
                        .flatMap(service -> service.getValue().stream()
                                .flatMap(node -> DrillService.unreachableOn(now, service.getKey(), node).stream()))
                        .findFirst();
    }

    private boolean isUnintendedOutage(Problem problem) {
        return OUTAGES.contains(problem.code())
                && !isInOtherDomain(problem)
                && now.report().resources().stream()
                        .filter(item -> item.id().equals(problem.subject())
                                || item.instances().stream()
                                        .anyMatch(
                                                instance -> instance.primitive().equals(problem.subject())))
                        .map(Item::id)
                        .noneMatch(this::mayStop);
    }

    private boolean mayStop(String service) {
        Problem noTarget = ProblemCode.FAILOVER_NO_TARGET.of(service, "");
        return isSingleNode() || status.acknowledgements().stream().anyMatch(entry -> entry.covers(noTarget));
    }

    /** Otherwise the services of the previous node would count as this one's. */
    private Optional<String> returningServices() {
        return ReturningServices.due(now.cib().childOrEmpty("configuration")).stream()
                .map(ReturningServices::node)
                .filter(node -> domains.of(node).orElse(RebootDomains.VOTERS).equals(domain))
                .findFirst()
                .map(node -> "services may move back to " + node + " after its reboot");
    }

    /** No acknowledgement lifts this: the reboot would end such a resource behind the cluster's back. */
    private Optional<String> unmanaged() {
        if (now.report().summary().maintenance()
                || line().filter(NodeLine::maintenance).isPresent()) {
            return Optional.of("maintenance mode keeps the services from moving");
        }
        return names(instance -> !instance.managed()).map(names -> names + " is unmanaged, and cannot be moved");
    }

    /** The resources on this node. That which declares a worker is only displayed on the coordinator. */
    private Optional<String> names(Predicate<Instance> filter) {
        return Optional.of(now.report().instances().stream()
                        .filter(instance -> !instance.agent().equals("ocf:pacemaker:remote"))
                        .filter(instance -> instance.places().stream()
                                .anyMatch(place -> place.node().equals(self)))
                        .filter(filter)
                        .map(Instance::id)
                        .limit(MAX_NAMED)
                        .collect(Collectors.joining(", ")))
                .filter(names -> !names.isEmpty());
    }

    /** No acknowledgement lifts this either. */
    private Optional<String> quorumLoss() {
        boolean keeps = isSingleNode() || now.keepsQuorumAfterShutdownOf(now.self());
        return keeps ? Optional.empty() : Optional.of("the other nodes would have no quorum without this one");
    }

    /** The forecasts in the status can be older than the return of the previous node. */
    private Optional<String> withoutTarget() {
        return (isSingleNode() ? Stream.<String>empty() : status.ifInStandby(self).lostServices().stream())
                .filter(service -> !mayStop(service))
                .findFirst()
                .map(service -> service + " could run nowhere else [failover-no-target:" + service + "]");
    }

    /** HEALTHY does not show that a node which has just returned is still probing, or starting its clones. */
    private Optional<String> pendingActions() {
        List<Instance> instances = now.report().instances();
        Set<String> elsewhere = instances.stream()
                .map(Instance::primitive)
                .filter(id ->
                        domains.of(id).filter(other -> !other.equals(domain)).isPresent())
                .collect(Collectors.toSet());
        return PendingWork.of(session).isEmptyExceptFor(elsewhere)
                ? Optional.empty()
                : Optional.of("the cluster has actions pending");
    }
}
