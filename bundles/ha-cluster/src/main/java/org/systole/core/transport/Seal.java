package org.systole.core.transport;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Global;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.stack.Protocol;
import org.jgroups.util.ByteArray;
import org.jgroups.util.MessageBatch;
import org.jgroups.util.Util;
import org.systole.core.settings.KeyRing;

/**
 * Seals every whole message, headers and addresses included, with the cluster's key. It stands directly above the
 * transport, so that discovery, failure detection and views are protected as well; whoever has no key of the cluster
 * cannot get into a view. What does not open is dropped, counted and reported.
 */
final class Seal extends Protocol {
    private static final short ID = 2401;

    static {
        ClassConfigurator.addProtocol(ID, Seal.class);
        // No message needs Java serialization, so not even a member may use it.
        System.setProperty(Global.DESERIALIZATION_FILTER, "!*");
    }

    private final SealedBox box;
    private final SealReports reports;
    private final BooleanSupplier several;
    private volatile boolean muted;

    /** @param several whether messages may come over several ways, so that a second copy is no news */
    Seal(SealedBox box, SealReports reports, BooleanSupplier several) {
        this.box = box;
        this.reports = reports;
        this.several = several;
        setId(ID);
    }

    void use(KeyRing ring) {
        box.use(ring);
    }

    /** Drops all messages from now on, in both directions. */
    void mute() {
        muted = true;
    }

    boolean isMuted() {
        return muted;
    }

    @Override
    public Object down(Message message) {
        if (muted) {
            return null;
        }
        if (message.getSrc() == null) {
            message.setSrc(local_addr);
        }
        ByteArray plain;
        try {
            plain = Util.messageToBuffer(message);
        } catch (Exception e) {
            throw new IllegalStateException("cannot serialize a message: " + message.printHeaders(), e);
        }
        byte[] sealed = box.seal(plain.array(), plain.offset(), plain.length());
        Message outer = new Encrypted(message.getDest(), sealed, plain).setSrc(message.getSrc());
        outer.setFlag(message.getFlags(false), false);
        outer.setFlag(message.getFlags(true), true);
        // The flag speaks about the payload, which is plain bytes now.
        outer.clearFlag(Message.Flag.SERIALIZED);
        return down_prot.down(outer);
    }

    @Override
    public Object up(Message message) {
        Message inner = unwrap(message);
        return inner == null ? null : up_prot.up(inner);
    }

    @Override
    public void up(MessageBatch batch) {
        MessageBatch opened = new MessageBatch(batch.capacity());
        for (Iterator<Message> each = batch.iterator(); each.hasNext(); ) {
            Message inner = unwrap(each.next());
            if (inner != null) {
                opened.add(inner);
            }
        }
        if (!opened.isEmpty()) {
            opened.setDest(batch.dest()).setSender(batch.sender()).setClusterName(batch.clusterName());
            opened.setMode(batch.mode()).multicast(batch.multicast());
            up_prot.up(opened);
        }
    }

    /** The transport delivers only what {@link #open} has returned, and this node's own messages. */
    private Message unwrap(Message message) {
        if (muted) {
            return null;
        }
        return message instanceof Encrypted own ? parse(own.plain, local_addr).orElse(null) : message;
    }

    /** The authenticated messages of a packet as it came from the network. Anything else is counted and reported. */
    List<Message> open(Address sender, byte[] data, int offset, int length) {
        List<ByteBuffer> payloads = PacketFraming.payloads(data, offset, length);
        if (payloads.isEmpty()) {
            refuseMalformed(sender);
        }
        List<Message> messages = new ArrayList<>(payloads.size());
        for (ByteBuffer payload : payloads) {
            SealedBox.Opened opened = box.open(data, payload.arrayOffset(), payload.remaining());
            if (opened instanceof SealedBox.Opened.Message message) {
                parse(new ByteArray(message.bytes()), sender).ifPresent(messages::add);
            } else if (opened instanceof SealedBox.Opened.Refused refused
                    && (!several.getAsBoolean() || refused.reason() != SealedBox.Reason.REPLAY)) {
                reports.refused(refused, sender::toString, box::keyNumbers);
            }
        }
        return messages;
    }

    void refuseMalformed(Address sender) {
        reports.refused(
                new SealedBox.Opened.Refused("", SealedBox.Reason.NO_KEY, 0), sender::toString, box::keyNumbers);
    }

    private Optional<Message> parse(ByteArray plain, Address sender) {
        try {
            return Optional.of(Util.messageFromBuffer(plain.array(), plain.offset(), plain.length()));
        } catch (Exception e) {
            log.warn("SY-1116 %s: cannot read an encrypted message from %s: %s", local_addr, sender, e);
            return Optional.empty();
        }
    }

    /** Keeps its plain text, because the transport loops the same object back to this node. */
    private static final class Encrypted extends BytesMessage {
        private final ByteArray plain;

        Encrypted(Address destination, byte[] sealed, ByteArray plain) {
            super(destination, sealed);
            this.plain = plain;
        }
    }
}
