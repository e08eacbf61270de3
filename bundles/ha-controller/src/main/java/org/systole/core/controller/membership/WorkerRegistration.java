package org.systole.core.controller.membership;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.cib.change.NodesChange;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.WorkerDeclarations;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.WaitList;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.Wait;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.NodesChanges;
import org.systole.core.state.machine.UnrecordedActivity;
import org.systole.core.state.machine.WorkerRecords;

/** On the coordinator, registers the workers that the configuration declares, and gives workers time to connect. */
public final class WorkerRegistration {
    private final Knowledge known;
    private List<Object> evaluated = List.of();
    private List<NodeId> unregistered = List.of();
    private Optional<String> refusal = Optional.empty();
    private final SortedMap<NodeId, Absence> absences = new TreeMap<>();
    private List<NodeId> newWorkers = List.of();
    private long reportsDue = Long.MIN_VALUE;
    private long reconnectUntil;

    private record Absence(Optional<Incarnation> incarnation, long since) {}

    public WorkerRegistration(Knowledge known) {
        this.known = known;
        restartLeases();
    }

    /** After an election or a pause, the view says little about workers until they have had a whole lease period. */
    public void restartLeases() {
        absences.clear();
        reconnectUntil = known.nowMillis + known.me().deadtime().toMillis();
    }

    /** Restored voters know no boot of a worker, so the first to connect may be a copy of one that is about to. */
    public boolean awaitsOtherBoots(NodeRecord record) {
        return known.nowMillis < reconnectUntil
                && record.incarnation().isEmpty()
                && UnrecordedActivity.isReportDue(known.state, record.node());
    }

    long reconnectUntil() {
        return reconnectUntil;
    }

    /**
     * Until when an absent worker may connect. One that has not reported to this log has {@code initdead}: it must
     * restart if it has followed another log. One that would not be fenced has unlimited time.
     */
    long awaitedUntil(NodeRecord record) {
        boolean unreported = record.agents().isEmpty() || UnrecordedActivity.isReportDue(known.state, record.node());
        if (!unreported || record.life() == Life.DOWN || !known.state.isWorker(record.node())) {
            absences.remove(record.node());
            return known.state.isWorker(record.node()) ? reconnectUntil : Long.MIN_VALUE;
        }
        Absence absence = absences.compute(
                record.node(),
                (node, before) -> before != null && before.incarnation().equals(record.incarnation())
                        ? before
                        : new Absence(record.incarnation(), known.nowMillis));
        return WorkerRecords.wouldBeAssumedIdle(known.state, record)
                ? Long.MAX_VALUE
                : Math.max(
                        reconnectUntil,
                        absence.since() + known.settings.initdead().toMillis());
    }

    /** Newly declared workers that are already running get to probe before anything starts. */
    public void addStartWaits(WaitList waits) {
        ClusterState state = known.state;
        Configuration configuration = state.view();
        List<Object> inputs = List.of(configuration, state.level());
        if (!inputs.equals(evaluated)) {
            evaluated = inputs;
            unregistered = WorkerDeclarations.declared(configuration).stream()
                    .filter(node -> !state.nodes().containsKey(node))
                    .toList();
            refusal = unregistered.isEmpty()
                    ? Optional.empty()
                    : NodesChanges.refusal(state, change()).or(() -> NodeNames.conflict(state, change()));
        }
        if (isRegistrationDue()) {
            newWorkers = unregistered;
            reportsDue = known.nowMillis + 2 * known.me().deadtime().toMillis();
        }
        waits.addUntil(
                reportsDue,
                Wait.Kind.NEW_WORKERS,
                newWorkers,
                "starts wait for the new workers " + WaitList.NODES + " to report what they run");
    }

    private boolean isRegistrationDue() {
        return !unregistered.isEmpty() && refusal.isEmpty();
    }

    public void decide() {
        if (isRegistrationDue()) {
            known.submitOnce(this, "workers", new Entry.ChangeNodes(change(), "", "systole node", known.at()));
        }
    }

    /** A declared worker may still run what another cluster, or another cluster manager, has started. */
    private NodesChange change() {
        return new NodesChange.AddWorkers(unregistered, true);
    }

    public Optional<Problem> problem() {
        return refusal.map(reason -> ProblemCode.SETTINGS.of("", "the configured remote nodes cannot join: " + reason));
    }
}
