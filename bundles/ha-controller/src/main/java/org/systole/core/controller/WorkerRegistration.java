package org.systole.core.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.cib.change.NodesChange;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.WorkerDeclarations;
import org.systole.core.model.Incarnation;
import org.systole.core.model.NodeRanges;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.NodesChanges;
import org.systole.core.state.UnrecordedActivity;
import org.systole.core.state.WorkerRecords;

/** On the coordinator, registers the workers that the configuration declares, and gives workers time to connect. */
final class WorkerRegistration {
    private final Knowledge known;
    private List<Object> evaluated = List.of();
    private List<NodeId> unregistered = List.of();
    private Optional<String> refusal = Optional.empty();
    private final SortedMap<NodeId, Absence> absences = new TreeMap<>();
    private ClusterState problemsIn;
    private List<Problem> stateProblems = List.of();
    private boolean submitting;
    private long holdStartsUntil = Long.MIN_VALUE;
    private long reconnectUntil = Long.MIN_VALUE;

    private record Absence(Optional<Incarnation> incarnation, long since) {}

    WorkerRegistration(Knowledge known) {
        this.known = known;
    }

    /** After an election or a pause, the view says little about workers until they have had a whole lease period. */
    void restartLeases() {
        absences.clear();
        reconnectUntil = known.nowMillis + known.me().deadtime().toMillis();
    }

    boolean mayReconnect(NodeId node) {
        return known.nowMillis < reconnectUntil && known.state.isWorker(node);
    }

    /**
     * An absent worker that has not reported to this log has {@code initdead} to do so: it must restart if it has
     * followed another log. One that would not be fenced has unlimited time.
     */
    boolean isAwaited(NodeRecord record) {
        boolean unreported = record.agents().isEmpty() || UnrecordedActivity.isReportDue(known.state, record.node());
        if (!unreported || record.life() == Life.DOWN || !known.state.isWorker(record.node())) {
            absences.remove(record.node());
            return false;
        }
        Absence absence = absences.compute(
                record.node(),
                (node, before) -> before != null && before.incarnation().equals(record.incarnation())
                        ? before
                        : new Absence(record.incarnation(), known.nowMillis));
        return known.nowMillis - absence.since() < known.settings.initdead().toMillis()
                || WorkerRecords.wouldBeAssumedIdle(known.state, record);
    }

    /** Returns whether starts have just been released. */
    boolean decide() {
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
        if (!unregistered.isEmpty() && refusal.isEmpty()) {
            holdStartsUntil = known.nowMillis + 2 * known.me().deadtime().toMillis();
            if (!submitting) {
                submitting = true;
                known.submit(
                        new Entry.ChangeNodes(change(), "", "systole node", known.at()), result -> submitting = false);
            }
        } else if (holdsStarts() && known.nowMillis >= holdStartsUntil) {
            holdStartsUntil = Long.MIN_VALUE;
            return true;
        }
        return false;
    }

    /** A declared worker may still run what another cluster, or another cluster manager, has started. */
    private NodesChange change() {
        return new NodesChange.AddWorkers(unregistered, true);
    }

    /** Newly declared workers that are already running get to probe before anything starts. */
    boolean holdsStarts() {
        return holdStartsUntil != Long.MIN_VALUE;
    }

    @SuppressWarnings("ReferenceEquality") // states are immutable
    List<Problem> problems() {
        if (problemsIn != known.state) {
            problemsIn = known.state;
            stateProblems = new ArrayList<>(UnrecordedActivity.problems(known.state));
            unjoined().ifPresent(stateProblems::add);
        }
        List<Problem> all = new ArrayList<>(stateProblems);
        refusal.ifPresent(
                reason -> all.add(ProblemCode.SETTINGS.of("", "the configured remote nodes cannot join: " + reason)));
        return all;
    }

    private Optional<Problem> unjoined() {
        ClusterState state = known.state;
        List<String> names = state.roll().workers().stream()
                .filter(worker -> state.node(worker).life() == Life.UNSEEN)
                .filter(worker -> !UnrecordedActivity.isReportDue(state, worker))
                .map(NodeId::value)
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(ProblemCode.RECOVERY_BLOCKED
                        .of(
                                "",
                                "these workers have not joined, so the resources that they may run cannot start: "
                                        + NodeRanges.fold(names))
                        .withRemedy(
                                "Start or reconnect them. If one is switched off, run: systole fence confirm NODE"));
    }
}
