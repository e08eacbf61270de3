package org.systole.core.controller.membership;

import org.systole.api.model.ResourceId;
import org.systole.core.model.Incarnation;
import org.systole.core.model.View;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.UnrecordedActivity;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.ResourceRecord;

/**
 * A full copy of a worker has its identifiers, and passes for its reboot while no voter hears the worker. So a new boot
 * releases nothing that must not run twice: it joins after the recorded boot has been fenced or confirmed down. Only a
 * cluster without fencing takes the reboot as proof.
 */
final class UnprovenReboots {
    private UnprovenReboots() {}

    /** Whether the view has such a boot of the node. */
    static boolean isWaiting(ClusterState state, View view, NodeRecord node) {
        Incarnation present = view.members().get(node.node());
        return present != null && mayBeCopy(state, node, present);
    }

    static boolean mayBeCopy(ClusterState state, NodeRecord node, Incarnation candidate) {
        return state.isWorker(node.node())
                && !node.isDownAndIdle()
                && node.incarnation()
                        .filter(recorded -> recorded.uuid().equals(candidate.uuid()) && !recorded.sameBoot(candidate))
                        .isPresent()
                && state.fencingEnabled()
                && (mayRunUnrecorded(state, node)
                        || node.resources().entrySet().stream()
                                .anyMatch(entry -> isExclusive(state, entry.getKey(), entry.getValue())));
    }

    /** After a quorum recovery, an unseen worker is one whose recorded boot was already down. */
    private static boolean mayRunUnrecorded(ClusterState state, NodeRecord node) {
        return node.life() != Life.UNSEEN && UnrecordedActivity.isPossible(state, node.node());
    }

    /** An unmanaged resource can be managed again, and a deleted one can have a successor. */
    private static boolean isExclusive(ClusterState state, ResourceId id, ResourceRecord record) {
        boolean perhapsPromoted =
                record.known().perhapsPromoted() || record.pending().isPresent();
        return !record.certainlyInactive()
                && record.known() != Known.UNHEARD
                && !record.isFenceDevice()
                && state.view().primitive(id).stream()
                        .allMatch(primitive -> !primitive.anonymous() || (primitive.promotable() && perhapsPromoted));
    }
}
