package org.systole.policy.state;

import java.util.Optional;
import org.systole.cib.Element;
import org.systole.cib.report.FailureEffect;
import org.systole.cib.view.EvaluationTime;
import org.systole.cib.view.OnFail;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.SnapshotInput;

/** Gives a report the scheduler's reading of failures. It parses the CIB on first use, and is not thread-safe. */
public final class FailureEffects implements FailureEffect.Lookup {
    private final SnapshotInput input;
    private ClusterSnapshot snapshot;

    public FailureEffects(Element cib, EvaluationTime time) {
        input = new SnapshotInput(cib, true, time.instant(), time.zone());
    }

    @Override
    public Optional<FailureEffect> of(String node, String resource) {
        if (snapshot == null) {
            snapshot = ClusterSnapshot.of(input);
        }
        return snapshot.reports().stream()
                .filter(report -> report.node().id().value().equals(node))
                .flatMap(report -> report.history().stream()
                        .filter(history -> history.id().equals(resource))
                        .map(history -> MemberResourceStates.state(
                                history, report, MemberResourceStates.Named.of(snapshot, resource), false, snapshot)))
                .findFirst()
                .map(FailureEffects::effect);
    }

    private static FailureEffect effect(ResourceState state) {
        String activeRole = state.role() == Role.PROMOTED ? "Promoted" : "Started";
        return new FailureEffect(
                state.active() ? activeRole : "Stopped",
                state.active() && state.failure() != null,
                state.answer() == OnFail.BLOCK,
                state.answer() == OnFail.STANDBY);
    }
}
