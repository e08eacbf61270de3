package org.systole.core.state.outage;

import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.OutageRecord;
import org.systole.core.state.OutageRecord.Cause;
import org.systole.core.state.OutageRecord.Outcome;
import org.systole.core.state.OutageRecord.Phase;
import org.systole.core.state.ServiceOutages;
import org.systole.core.state.ServiceOutages.Current;
import org.systole.core.state.ServiceOutages.Status;

/** Opens, advances and closes the outage of one service for one entry. */
final class OutageRules {
    /** A failure makes a shorter planned outage unplanned as a whole. After a longer one, it gets a new record. */
    static final long MAX_RECLASSIFIED_MILLIS = 300_000;

    private final OutageCauses causes;
    private final ClusterState state;
    private final long now;
    private final int limit;

    /** A resource on one node, before and after the entry. */
    record Change(
            NodeRecord before, NodeRecord after, ResourceId resource, InstanceActivity from, InstanceActivity to) {
        boolean isStart() {
            return to == InstanceActivity.STARTING || to == InstanceActivity.PROMOTING;
        }

        boolean isFault() {
            return from != to
                    && (to == InstanceActivity.FAILED
                            || to == InstanceActivity.UNREACHABLE
                            || to == InstanceActivity.NO_CARRIER);
        }
    }

    /** @param limit how many closed records a service keeps */
    OutageRules(OutageCauses causes, int limit) {
        this.causes = causes;
        this.state = causes.state();
        this.now = causes.stamp().millis();
        this.limit = limit;
    }

    /** @param reconfigured whether the entry has changed the service's own configuration */
    ServiceOutages next(ServiceOutages recorded, ServiceDefinition definition, List<Change> all, boolean reconfigured) {
        ServiceOutages service = reconfigured ? followRestart(recorded) : recorded;
        if (service.current().filter(open -> open.status() == Status.HELD).isPresent()) {
            return advanced(service, all);
        }
        if (!definition.isWanted()) {
            return disabled(service, Outcome.DISABLED);
        }
        List<Change> changes = all.stream()
                .filter(change -> definition.needs(change.resource()))
                .toList();
        Optional<NodeId> node = definition.runningOn(state);
        if (service.current().isEmpty()) {
            return node.isPresent() ? service : opened(service, definition, changes);
        }
        if (service.current().get().outage().isDisabledPeriod()) {
            ServiceOutages enabled = closed(service, Outcome.RECOVERED, "");
            return node.isPresent() ? enabled : open(enabled, Cause.ENABLED, Status.CONFIRMED);
        }
        if (definition.isComposite()) {
            return nextOfComposite(service, definition, changes, node);
        }
        if (node.isPresent()) {
            return closed(service, Outcome.RECOVERED, node.get().value());
        }
        return advanced(confirmedIfDown(service, definition, changes), changes);
    }

    /**
     * The outage ends with the return of a part or a passed check, not when a failed check is forgotten. A check that
     * fails during the outage is its consequence, so it changes neither the cause nor the phases.
     */
    private ServiceOutages nextOfComposite(
            ServiceOutages service, ServiceDefinition definition, List<Change> all, Optional<NodeId> node) {
        Optional<NodeId> recovered = all.stream()
                .filter(change -> definition.isServedBy(change.to()))
                .map(change -> change.after().node())
                .findFirst();
        if (node.isPresent() && (recovered.isPresent() || all.isEmpty())) {
            return closed(
                    service, Outcome.RECOVERED, recovered.orElse(node.get()).value());
        }
        List<Change> ofParts = all.stream()
                .filter(change -> !definition.checks().contains(change.resource()))
                .toList();
        return advanced(confirmedIfDown(service, definition, ofParts), ofParts);
    }

    /** A service that has not begun to start has no record on its next node, which may be the one that is lost. */
    ServiceOutages afterLoss(ServiceOutages service, String loss) {
        long lostAt = now - causes.stamp().silentMillis();
        return service.openOutage()
                .filter(outage -> outage.planned() && !outage.phases().containsKey(Phase.STARTING))
                .filter(outage -> outage.millis(lostAt) <= MAX_RECLASSIFIED_MILLIS)
                .map(outage -> service.with(
                        OutageCauses.withLoss(outage, loss).withPhaseOnce(Phase.DETECTED, now),
                        service.current().orElseThrow().status()))
                .orElse(service);
    }

    /** The time until it is configured again, if ever, counts as disabled. */
    ServiceOutages deleted(ServiceOutages service) {
        return disabled(service, Outcome.DELETED);
    }

    /** A restart by 0.3.0 disables resources, and ends with the first change of the service that is not marked. */
    private ServiceOutages followRestart(ServiceOutages service) {
        if (!causes.isRestart()) {
            return service.current()
                    .filter(open -> open.status() == Status.HELD)
                    .map(open -> service.with(open.outage(), Status.CONFIRMED))
                    .orElse(service);
        }
        Optional<Current> shown = service.current().filter(Current::isShown);
        if (shown.isPresent()) {
            return shown.get().outage().isDisabledPeriod()
                    ? service
                    : service.with(shown.get().outage(), Status.HELD);
        }
        // The definition no longer lists what is being stopped, so the node is taken from the first stop.
        return open(service, Cause.RESTART, Status.HELD);
    }

    private ServiceOutages disabled(ServiceOutages service, Outcome outcome) {
        return service.current()
                        .filter(open -> open.outage().isDisabledPeriod())
                        .isPresent()
                ? service
                : open(closed(service, outcome, ""), Cause.DISABLED, Status.CONFIRMED);
    }

    private ServiceOutages open(ServiceOutages service, Cause cause, Status status) {
        return service.with(
                OutageRecord.open(service.service(), cause, "", "", Math.max(now, service.lastEnd())), status);
    }

    private ServiceOutages closed(ServiceOutages service, Outcome outcome, String node) {
        return service.current()
                .filter(open -> outcome == Outcome.RECOVERED ? open.status() != Status.SUSPECTED : open.isShown())
                .map(open -> service.closing(open.outage().closed(outcome, node, now), limit))
                .orElseGet(service::withoutCurrent);
    }

    private ServiceOutages opened(ServiceOutages service, ServiceDefinition definition, List<Change> changes) {
        for (Change change : changes) {
            if (definition.isEndedBy(change, state)) {
                OutageRecord outage = causes.outage(service.service(), change).aliveUntil(service.lastEnd());
                boolean detected = change.to() != InstanceActivity.UNKNOWN
                        && (!outage.planned() || outage.cause() == Cause.FENCED);
                boolean suspected =
                        change.to() == InstanceActivity.UNKNOWN || change.to() == InstanceActivity.UNREACHABLE;
                return service.with(
                        detected ? outage.withPhase(Phase.DETECTED, now) : outage,
                        suspected ? Status.SUSPECTED : Status.CONFIRMED);
            }
        }
        return service;
    }

    /** A suspected outage is real once nothing can still be running, or the cluster operates on the service. */
    private ServiceOutages confirmedIfDown(ServiceOutages service, ServiceDefinition definition, List<Change> changes) {
        Current open = service.current().orElseThrow();
        if (open.status() != Status.SUSPECTED) {
            return service;
        }
        OutageRecord outage = open.outage();
        Optional<Change> fault = changes.stream().filter(Change::isFault).findFirst();
        if (fault.isPresent() && !open.isShown() && outage.cause() != Cause.NO_QUORUM) {
            outage = causes.withFault(outage, fault.get()).withPhaseOnce(Phase.DETECTED, now);
        }
        boolean down = !definition.isUncertain(state)
                || changes.stream()
                        .anyMatch(change -> change.isStart()
                                || change.to() == InstanceActivity.FAILED
                                || change.to() == InstanceActivity.STOPPING);
        return down
                ? service.with(outage.withPhaseOnce(Phase.DETECTED, now), Status.CONFIRMED)
                : service.with(outage, Status.SUSPECTED);
    }

    private ServiceOutages advanced(ServiceOutages recorded, List<Change> changes) {
        ServiceOutages service = recorded;
        for (Change change : changes) {
            if (change.isFault() && service.current().orElseThrow().outage().planned()) {
                service = unplanned(service, change);
            }
            Current open = service.current().orElseThrow();
            service = service.with(withPhases(open.outage(), change), open.status());
        }
        return service;
    }

    private ServiceOutages unplanned(ServiceOutages service, Change fault) {
        Current open = service.current().orElseThrow();
        OutageRecord planned = open.outage();
        if (planned.millis(now) <= MAX_RECLASSIFIED_MILLIS) {
            return service.with(causes.withFault(planned, fault).withPhaseOnce(Phase.DETECTED, now), open.status());
        }
        OutageRecord next = OutageRecord.open(service.service(), Cause.FAILURE, "", "", now);
        return closed(service, Outcome.CONTINUED, "")
                .with(causes.withFault(next, fault).withPhase(Phase.DETECTED, now), open.status());
    }

    private OutageRecord withPhases(OutageRecord outage, Change change) {
        NodeRecord node = change.after();
        if (change.isStart()) {
            return outage.withPhaseOnce(Phase.STARTING, now);
        }
        if (outage.phases().containsKey(Phase.STARTING)) {
            return outage;
        }
        if (change.to() == InstanceActivity.UNREACHABLE && state.beingFenced().contains(node.node())) {
            return outage.withPhaseOnce(Phase.FENCING, now);
        }
        if (change.from() == InstanceActivity.UNREACHABLE && node.life() == Life.DOWN) {
            // A node that is fenced while it responds keeps serving until it loses power.
            boolean served = outage.cause() == Cause.FENCED && causes.stamp().silentMillis() > 0;
            return (served ? outage.aliveUntil(now - causes.stamp().silentMillis()) : outage)
                    .withPhase(Phase.FENCED, now);
        }
        if (change.from() == InstanceActivity.STOPPING || change.from() == InstanceActivity.DEMOTING) {
            return change.isFault() ? outage : outage.withPhase(Phase.STOPPED, now);
        }
        boolean firstStop = change.to() == InstanceActivity.STOPPING || change.to() == InstanceActivity.DEMOTING;
        return firstStop && outage.cause() == Cause.RESTART && outage.node().isEmpty()
                ? outage.from(node.node().value())
                : outage;
    }
}
