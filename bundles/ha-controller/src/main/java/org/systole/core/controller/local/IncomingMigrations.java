package org.systole.core.controller.local;

import java.util.ArrayList;
import java.util.List;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.OperationRecord.Ended;
import org.systole.core.state.operation.ResourceRecord;

/**
 * The live migrations to this node that were in progress when it lost quorum. Their results cannot reach it, so its
 * fork assumes that they have succeeded. A resource can still arrive after its stop, so the fork expects it once more
 * when the transfer must be over.
 */
final class IncomingMigrations {
    private final Knowledge known;
    private final List<Transfer> transfers = new ArrayList<>();

    private record Transfer(ResourceId resource, ResourceRecord arriving, long overAtMillis) {}

    IncomingMigrations(Knowledge known) {
        this.known = known;
    }

    /** Returns a new fork in which no transfer to this node is pending. */
    ClusterState assumeSent(ClusterState fork) {
        transfers.clear();
        ClusterState next = fork;
        for (NodeRecord sender : fork.nodes().values()) {
            for (ResourceRecord record : sender.resources().values()) {
                if (record.sends()
                        && record.pending()
                                .orElseThrow()
                                .intent()
                                .peer()
                                .equals(known.self().value())) {
                    next = assumeSent(next, record.pending().orElseThrow());
                }
            }
        }
        return next;
    }

    private ClusterState assumeSent(ClusterState fork, ResourceRecord.Pending pending) {
        Intent intent = pending.intent();
        Entry.Result success = new Entry.Result(
                intent.resource(), intent.operation(), 0, pending.id(), false, Ended.DONE, 0, "", intent.digest(), 0);
        Entry entry = new Entry.Results(intent.node(), intent.incarnation(), List.of(success), known.at());
        ClusterState next = Applier.apply(fork, Position.NONE, entry).state();
        // An operation can be queued for as long as its timeout.
        transfers.add(new Transfer(
                intent.resource(),
                next.node(known.self()).resources().get(intent.resource()),
                known.nowMillis + 2 * intent.timeoutMillis()));
        return next;
    }

    /** Returns the same fork unless a transfer is over whose resource has been stopped here. */
    ClusterState expectAgain(ClusterState fork) {
        ClusterState next = fork;
        for (Transfer transfer : List.copyOf(transfers)) {
            ResourceId id = transfer.resource();
            NodeRecord me = next.node(known.self());
            ResourceRecord here = me.resources().get(id);
            if (known.nowMillis < transfer.overAtMillis()
                    || (here != null && here.pending().isPresent())) {
                continue;
            }
            transfers.remove(transfer);
            if (here == null || here.certainlyInactive()) {
                next = next.withNode(me.with(id, transfer.arriving()));
            }
        }
        return next;
    }
}
