package org.systole.core.transport;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.protocols.TP;
import org.jgroups.util.MessageBatch;

/** Replaces the receive path of a JGroups transport: only authenticated messages are parsed and queued. */
final class AuthenticatingReceiver {
    private final TP transport;
    private final Decryption decryption;

    /** Returns the messages of a packet that were encrypted with a key of the cluster. */
    interface Decryption {
        List<Message> open(Address sender, byte[] data, int offset, int length);
    }

    /** What the messages of a batch have in common. The destination is null for a multicast. */
    private record Flow(Address source, Address destination, boolean outOfBand) {}

    AuthenticatingReceiver(TP transport, Decryption decryption) {
        this.transport = transport;
        this.decryption = decryption;
    }

    /** Returns whether the packet contained an authenticated message. */
    boolean receive(Address sender, byte[] data, int offset, int length) {
        if (sender.equals(transport.localPhysicalAddress())) {
            return false; // the transport has looped it back already
        }
        List<Message> messages = decryption.open(sender, data, offset, length);
        Map<Flow, List<Message>> flows = new LinkedHashMap<>();
        for (Message message : messages) {
            if (!transport.unicastDestMismatch(message.getDest())) {
                flows.computeIfAbsent(
                                new Flow(message.getSrc(), message.getDest(), message.isFlagSet(Message.Flag.OOB)),
                                flow -> new ArrayList<>())
                        .add(message);
            }
        }
        try {
            flows.forEach(this::deliver);
        } catch (RuntimeException | OutOfMemoryError e) { // the latter if no thread can be started
            transport.getLog().error("cannot deliver a message from " + sender, e);
        }
        return !messages.isEmpty();
    }

    private void deliver(Flow flow, List<Message> messages) {
        if (messages.size() == 1) {
            transport.msgProcessingPolicy().process(messages.get(0), flow.outOfBand());
            return;
        }
        MessageBatch batch = new MessageBatch(
                flow.destination(),
                flow.source(),
                transport.getClusterNameAscii(),
                flow.destination() == null,
                flow.outOfBand() ? MessageBatch.Mode.OOB : MessageBatch.Mode.REG,
                messages.size());
        messages.forEach(batch::add);
        transport.msgProcessingPolicy().process(batch, flow.outOfBand());
    }
}
