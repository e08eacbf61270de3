package org.systole.core.controller.planning;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.Admission;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.policy.Action;

/**
 * Probes the target of a live migration immediately before {@code migrate_to}. That delivers the service without the
 * target's agent, so a target that cannot execute the agent would fail to stop it, and be fenced. An earlier probe may
 * be months old. The next plan reads the answer like that of any probe.
 */
final class MigrationProbes {
    private static final int NOT_RUNNING = 7;

    /** A migration that has had to wait for longer, as for {@code migration-limit}, needs another probe. */
    private static final long VALID_MILLIS = 5000;

    private final Knowledge known;

    /** The length of the log when each unanswered probe was proposed. */
    private final Map<Target, Long> proposedAt = new LinkedHashMap<>();

    /** When the first plan came that knew each answer, so that slow planning cannot outdate it. */
    private final Map<Target, Long> answeredAt = new LinkedHashMap<>();

    private record Target(ResourceId resource, NodeId node) {}

    MigrationProbes(Knowledge known) {
        this.known = known;
    }

    /** Takes the state for which a plan has just been made. */
    void planned(ClusterState base) {
        answeredAt.values().removeIf(at -> known.nowMillis - at > VALID_MILLIS);
        for (Target target : List.copyOf(proposedAt.keySet())) {
            ResourceRecord record = base.node(target.node()).resources().get(target.resource());
            if (record == null) {
                proposedAt.remove(target);
            } else if (record.last().index() > proposedAt.get(target)) {
                proposedAt.remove(target);
                answeredAt.put(target, known.nowMillis);
            }
        }
    }

    /** The operation, or in place of a migration the probe that it needs first; empty if that must wait. */
    Optional<Intent> before(Intent intent) {
        if (!intent.sends()) {
            return Optional.of(intent);
        }
        Target target = new Target(intent.resource(), new NodeId(intent.peer()));
        return answeredAt.remove(target) == null ? probe(target) : Optional.of(intent);
    }

    private Optional<Intent> probe(Target target) {
        proposedAt.put(target, known.position.index());
        return known.state
                .view()
                .primitive(target.resource())
                .map(primitive -> probe(target, primitive))
                .filter(probe -> Admission.refusal(known.state, probe).isEmpty());
    }

    private Intent probe(Target target, Primitive primitive) {
        NodeRecord node = known.state.node(target.node());
        Action.ResourceAction action = new Action.ResourceAction(
                Action.Operation.PROBE,
                target.resource(),
                target.resource(),
                target.node(),
                Duration.ZERO,
                primitive.operation("monitor", Duration.ZERO).timeout(),
                Optional.of(node.configured(primitive, known.state.view(), Instant.ofEpochSecond(known.at()))));
        return new Intent(
                action.operation().key(),
                target.resource(),
                target.node(),
                node.incarnation().orElseThrow(),
                action.timeout().toMillis(),
                NOT_RUNNING,
                known.brain.of(action, action.definition()),
                known.at(),
                "",
                Optional.empty(),
                action.definition());
    }
}
