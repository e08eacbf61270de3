package org.systole.core.transport;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.jgroups.PhysicalAddress;
import org.jgroups.stack.IpAddress;

/**
 * A link-local IPv6 address counts with the number of the device behind which it is. Nodes tell each other their
 * addresses with the numbers that their own kernels gave, which are others here.
 */
final class LocalScope {
    private LocalScope() {}

    /** The address as it is reached from this machine's end of the same network. */
    static PhysicalAddress of(PhysicalAddress told, InetAddress own) {
        if (!(told instanceof IpAddress address)
                || !(address.getIpAddress() instanceof Inet6Address theirs)
                || !theirs.isLinkLocalAddress()
                || !(own instanceof Inet6Address here)) {
            return told;
        }
        try {
            return new IpAddress(
                    Inet6Address.getByAddress(null, theirs.getAddress(), here.getScopeId()), address.getPort());
        } catch (UnknownHostException e) {
            throw new IllegalStateException("a 16-byte address was rejected: " + theirs, e);
        }
    }
}
