package org.systole.core.state.outage;

import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.cib.Derived;
import org.systole.cib.report.UnreachableAddresses;
import org.systole.cib.view.Turns;
import org.systole.core.state.ClusterShutdown;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.EntryStamp;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.OutageContext;
import org.systole.core.state.OutageRecord;
import org.systole.core.state.OutageRecord.Cause;
import org.systole.core.state.outage.OutageRules.Change;
import org.systole.core.state.report.LostCarriers;
import org.systole.policy.state.RestartPhase;
import org.systole.support.Booleans;

/**
 * Explains why one entry has ended the service of a resource.
 *
 * @param state the state after the entry
 */
record OutageCauses(ClusterState state, Entry entry, EntryStamp stamp, OutageContext context) {
    /** The scheduler reacts at once, but its stops may wait for other operations. */
    private static final long DISTURBANCE_MILLIS = 120_000;

    private static final int MAX_DETAIL_CHARACTERS = 160;
    private static final Derived<Turns> TURNS = new Derived<>(Turns::of);

    /** The open record for a resource that has served until this change. */
    OutageRecord outage(String service, Change change) {
        OutageRecord outage = OutageRecord.open(
                service, Cause.FAILURE, change.after().node().value(), "", stamp.millis() - stamp.silentMillis());
        if (change.to() == InstanceActivity.NO_CARRIER) {
            long lost = stamp.millis() - LostCarriers.DELAY.toMillis();
            return withFault(OutageRecord.open(service, Cause.FAILURE, outage.node(), "", lost), change);
        }
        boolean requested =
                entry instanceof Entry.FenceRequest request && request.reason().startsWith(OutageRecord.DRILL_REASON);
        if (change.to() == InstanceActivity.STOPPING || change.to() == InstanceActivity.DEMOTING) {
            boolean restarts = RestartPhase.among(change.after().attributes()).containsKey(change.resource());
            Cause cause = restarts ? Cause.RESTART : ofStop(change.after());
            return outage.withCause(cause, "").asDrill(cause == Cause.MOVE && isDrill());
        }
        if (context.shutdown() == ClusterShutdown.RESTARTED
                && (entry instanceof Entry.Joined || entry instanceof Entry.SetAttribute)) {
            return outage.withCause(Cause.SHUTDOWN, "");
        }
        if (change.to() == InstanceActivity.UNKNOWN) {
            String when = entry instanceof Entry.Joined ? " when " + outage.node() + " rejoined" : "";
            return entry instanceof Entry.SetAttribute
                    ? outage.withCause(Cause.NO_QUORUM, "")
                    : outage.withCause(Cause.FAILURE, change.resource() + " was found stopped" + when);
        }
        return change.before().drained()
                ? outage.withCause(Cause.SHUTDOWN, "")
                : withFault(outage, change).asDrill(requested && isDrill());
    }

    /** The record with the failure or the loss of a node as its cause. */
    OutageRecord withFault(OutageRecord outage, Change change) {
        NodeRecord node = change.after();
        if (change.to() == InstanceActivity.NO_CARRIER) {
            String reason = LostCarriers.reason(node, change.resource()).orElseThrow();
            return outage.withCause(
                    Cause.FAILURE,
                    shortened(UnreachableAddresses.sentence(change.resource().value(), reason)));
        }
        if (entry instanceof Entry.FenceRequest || (entry instanceof Entry.Lost lost && lost.running())) {
            return outage.withCause(Cause.FENCED, shortened(node.node() + " " + node.why()));
        }
        if (entry instanceof Entry.Lost lost) {
            return withLoss(outage, lost.node() + " " + lost.why());
        }
        if (entry instanceof Entry.Joined) {
            return outage.withCause(Cause.NODE_LOST, node.node() + " has rebooted");
        }
        String detail = Optional.ofNullable(node.failures().byResource().get(change.resource()))
                .filter(failure -> change.to() == InstanceActivity.FAILED)
                .map(failure -> failure.operation() + " of " + change.resource() + " failed on " + node.node() + ": "
                        + (failure.reason().isBlank() ? "exit code " + failure.rc() : failure.reason()))
                .orElse(change.resource() + " was found stopped");
        return outage.withCause(Cause.FAILURE, shortened(detail));
    }

    static OutageRecord withLoss(OutageRecord outage, String loss) {
        return outage.withCause(Cause.NODE_LOST, shortened(loss));
    }

    private static String shortened(String text) {
        return text.codePointCount(0, text.length()) <= MAX_DETAIL_CHARACTERS
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_DETAIL_CHARACTERS)) + "...";
    }

    /** Whether the entry disables a resource only in order to restart it, as the command of release 0.3.0 does. */
    boolean isRestart() {
        return entry instanceof Entry.Configure change && change.reason().startsWith(OutageRecord.RESTART_REASON);
    }

    private Cause ofStop(NodeRecord node) {
        if (TURNS.of(state.configuration()).ofNode(node.node().value()).isPresent()) {
            return Cause.REBOOT;
        }
        if (node.draining()) {
            return Cause.SHUTDOWN;
        }
        if (isStandby(node)) {
            return Cause.STANDBY;
        }
        return context.unplanned() > 0 || (isDisturbed(node.node()) && !isDrill()) ? Cause.INDIRECT : Cause.MOVE;
    }

    private boolean isDrill() {
        return !TURNS.of(state.configuration()).drills().isEmpty();
    }

    private boolean isDisturbed(NodeId node) {
        Long at = context.disturbed().get(node);
        return at != null && stamp.millis() - at < DISTURBANCE_MILLIS;
    }

    private boolean isStandby(NodeRecord node) {
        String permanent = state.view().nodes().stream()
                .filter(configured -> configured.id().equals(node.node()))
                .findFirst()
                .map(configured -> configured.attributes().get("standby"))
                .orElse("");
        return Booleans.isTrue(node.attributes().getOrDefault("standby", permanent));
    }
}
