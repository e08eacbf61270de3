package org.systole.core.transport;

import org.jgroups.Address;
import org.jgroups.PhysicalAddress;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.UDP;

/** UDP that goes around the first network to nodes which that does not reach. */
final class DetouringUdp extends UDP {
    private final Detours detours;
    private final AuthenticatingReceiver receiver;

    DetouringUdp(Detours detours, AuthenticatingReceiver.Decryption decryption) {
        this.receiver = new AuthenticatingReceiver(this, decryption);
        this.detours = detours;
        setId(ClassConfigurator.getProtocolId(UDP.class)); // the same messages
    }

    @Override
    protected boolean addPhysicalAddressToCache(Address logical, PhysicalAddress physical, boolean overwrite) {
        return super.addPhysicalAddressToCache(logical, LocalScope.of(physical, bind_addr), overwrite);
    }

    @Override
    public void sendToAll(byte[] data, int offset, int length) throws Exception {
        detours.sendToAll(data, offset, length);
        if (!detours.cuts(0, length)) {
            super.sendToAll(data, offset, length);
            return;
        }
        for (byte[] slice : detours.slices().cut(data, offset, length)) {
            super.sendToAll(slice, 0, slice.length);
        }
    }

    @Override
    public void sendUnicast(PhysicalAddress dest, byte[] data, int offset, int length) throws Exception {
        if (detours.send(dest, data, offset, length)) {
            return;
        }
        if (!detours.cuts(0, length)) {
            super.sendUnicast(dest, data, offset, length);
            return;
        }
        for (byte[] slice : detours.slices().cut(data, offset, length)) {
            super.sendUnicast(dest, slice, 0, slice.length);
        }
    }

    @Override
    public void receive(Address sender, byte[] data, int offset, int length) {
        if (Slices.isSlice(data, offset, length)) {
            detours.slices().join(sender, data, offset, length).ifPresent(whole -> {
                receiver.receive(sender, whole, 0, whole.length);
            });
        } else {
            receiver.receive(sender, data, offset, length);
        }
    }
}
