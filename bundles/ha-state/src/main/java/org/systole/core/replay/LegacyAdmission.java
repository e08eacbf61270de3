package org.systole.core.replay;

import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.ResourceFacts;
import org.systole.core.state.machine.Admission;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.ResourceRecord;

/** Which intents the earlier levels accepted. */
final class LegacyAdmission extends Admission {
    @Override
    protected boolean isReprobedAfter(ClusterState state, Intent intent, long index) {
        return RuleChange.REPROBE.isIn(state) && super.isReprobedAfter(state, intent, index);
    }

    @Override
    protected boolean isSupersededAfter(ClusterState state, Intent intent, long index) {
        return RuleChange.DEFINITIONS.isIn(state) && super.isSupersededAfter(state, intent, index);
    }

    @Override
    protected Optional<String> refusalByActivity(ClusterState state, Intent intent) {
        return RuleChange.UNRECORDED_ACTIVITY.isIn(state)
                ? super.refusalByActivity(state, intent)
                : refusalByRecords(state, intent);
    }

    @Override
    protected boolean isUnconfigured(ClusterState state, Intent intent) {
        return RuleChange.DEFINITIONS.isIn(state) && super.isUnconfigured(state, intent);
    }

    @Override
    protected Optional<String> refusalToShare(ClusterState state, Intent intent) {
        return RuleChange.DEFINITIONS.isIn(state) ? super.refusalToShare(state, intent) : Optional.empty();
    }

    @Override
    protected Optional<String> refusalOfAddress(ClusterState state, Intent intent) {
        return RuleChange.EXCLUSIVE_CLAIMS.isIn(state) ? super.refusalOfAddress(state, intent) : Optional.empty();
    }

    @Override
    protected boolean restartsDespite(ClusterState state, Intent start, NodeId unclean) {
        return RuleChange.RESTARTS_IN_PLACE.isIn(state) && super.restartsDespite(state, start, unclean);
    }

    @Override
    protected Optional<String> refusalToSend(ClusterState state, Intent intent, ResourceRecord here) {
        boolean copy = state.facts()
                .of(intent.resource())
                .filter(ResourceFacts.Fact::anonymous)
                .isPresent();
        return copy && !RuleChange.COPIES_MIGRATE.isIn(state)
                ? because(intent, LegacyApplier.UNSUPPORTED)
                : super.refusalToSend(state, intent, here);
    }

    @Override
    protected boolean migratesBesideCopies(ClusterState state, Intent intent) {
        return RuleChange.COPIES_MIGRATE.isIn(state) && super.migratesBesideCopies(state, intent);
    }
}
