package org.systole.core.replication;

import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Header;
import org.jgroups.Message;
import org.jgroups.ObjectMessage;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.raft.InstallSnapshotRequest;
import org.jgroups.protocols.raft.LogEntries;
import org.jgroups.util.Table;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.model.Position;
import org.systole.core.replication.storage.SnapshotFile;
import org.systole.core.transport.protocol.MemberAddress;

/** Sends a single follower what {@link Shipping} has selected for it. */
final class FollowerSender implements Shipping.Wire {
    private static final Logger LOG = LoggerFactory.getLogger(GuardedRaft.class);

    private final GuardedRaft engine;

    FollowerSender(GuardedRaft engine) {
        this.engine = engine;
    }

    @Override
    public void entries(Address to, long first, long last) {
        LogEntries entries = new LogEntries();
        for (long index = first; index <= last; index++) {
            entries.add(engine.log().get(index));
        }
        send(new ObjectMessage(to, entries), engine.request(first - 1, engine.termAt(first - 1), engine.termAt(first)));
    }

    @Override
    public void snapshot(Address to, SnapshotFile.Snapshot snapshot) {
        Position position = snapshot.position();
        LOG.info(
                "{} is sending {} the snapshot at {} ({} bytes)",
                engine.self(),
                MemberAddress.nameOf(to),
                position,
                snapshot.data().length);
        send(
                new BytesMessage(to, snapshot.data()),
                new InstallSnapshotRequest(
                        engine.currentTerm(), engine.getAddress(), position.index(), position.term()));
    }

    @Override
    public void committed(Address to) {
        send(new ObjectMessage(to, null), engine.request(0, 0, engine.currentTerm()));
    }

    /** Requests outside the Raft log are sent out of band and do not count, so they cannot delay replication. */
    @Override
    public boolean isInTransit(Address to) {
        UNICAST3 unicast = engine.getProtocolStack().findProtocol(UNICAST3.class);
        Table<Message> unacknowledged = unicast.getSendWindow(to);
        if (unacknowledged == null) {
            return false;
        }
        for (long seqno = unacknowledged.getLow() + 1; seqno <= unacknowledged.getHighestReceived(); seqno++) {
            Message message = unacknowledged.get(seqno);
            if (message != null && !message.isFlagSet(Message.Flag.OOB)) {
                return true;
            }
        }
        return false;
    }

    private void send(Message message, Header header) {
        engine.send(message.putHeader(engine.getId(), header));
    }
}
