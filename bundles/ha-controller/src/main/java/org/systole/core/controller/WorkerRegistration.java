package org.systole.core.controller;

import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.cib.change.NodesChange;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.WorkerDeclarations;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.NodesChanges;

/** On the coordinator, registers the workers that the configuration declares, and gives workers time to connect. */
final class WorkerRegistration {
    private final Knowledge known;
    private List<Object> evaluated = List.of();
    private List<NodeId> unregistered = List.of();
    private Optional<String> refusal = Optional.empty();
    private boolean submitting;
    private long holdStartsUntil = Long.MIN_VALUE;
    private long reconnectUntil = Long.MIN_VALUE;

    WorkerRegistration(Knowledge known) {
        this.known = known;
    }

    /** After an election or a pause, the view says little about workers until they have had a whole lease period. */
    void restartLeases() {
        reconnectUntil = known.nowMillis + known.me().deadtime().toMillis();
    }

    boolean mayReconnect(NodeId node) {
        return known.nowMillis < reconnectUntil && known.state.isWorker(node);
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
            refusal = unregistered.isEmpty() ? Optional.empty() : NodesChanges.refusal(state, change());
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

    /** The remote nodes of an initial configuration may still run what another cluster manager has started. */
    private NodesChange change() {
        boolean initial = known.state.lastChange().endsWith("\tseed")
                && known.state.nodes().values().stream()
                        .flatMap(node -> node.resources().values().stream())
                        .noneMatch(record -> record.runs() && !record.agent().startsWith("stonith:"));
        return new NodesChange.AddWorkers(unregistered, initial);
    }

    /** Newly declared workers that are already running get to probe before anything starts. */
    boolean holdsStarts() {
        return holdStartsUntil != Long.MIN_VALUE;
    }

    Optional<Problem> problem() {
        return refusal.map(reason -> ProblemCode.SETTINGS.of("", "the configured remote nodes cannot join: " + reason));
    }
}
