package org.systole.core.node;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.cib.view.Primitive;
import org.systole.cib.view.Resource;
import org.systole.core.state.ClusterState;
import org.systole.core.state.TwoNodeMode;

/**
 * Finds out whether one of two nodes could serve clients at the configured addresses. The cluster's own network says
 * nothing about that: a direct cable also loses its carrier when the peer fails.
 */
final class ServiceNetworkCheck {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceNetworkCheck.class);

    private ServiceNetworkCheck() {}

    /** A subnet of a local network device, which is up if it is enabled and has a carrier. */
    record Subnet(String device, InetAddress address, int prefix, boolean up) {
        boolean contains(InetAddress other) {
            byte[] own = address.getAddress();
            return own.length == other.getAddress().length
                    && new BigInteger(1, own)
                                    .xor(new BigInteger(1, other.getAddress()))
                                    .bitLength()
                            <= own.length * 8 - prefix;
        }
    }

    static boolean isUp(ClusterState state) {
        if (!TwoNodeMode.isActive(state)) {
            return true;
        }
        try {
            List<Subnet> subnets = localSubnets();
            return state.view().resources().stream()
                    .flatMap(Resource::primitives)
                    .map(Primitive::definition)
                    .filter(definition -> definition.agent().matches(".*:IPaddr2?"))
                    .allMatch(definition -> isReachable(definition.parameters(), subnets));
        } catch (SocketException e) {
            LOG.debug("Cannot list the network devices", e);
            return true;
        }
    }

    /** False only if the address belongs to local devices, and none of them is up. */
    static boolean isReachable(Map<String, String> parameters, List<Subnet> subnets) {
        String device = parameters.getOrDefault("nic", "");
        Optional<InetAddress> address =
                literal(parameters.getOrDefault("ip", "").strip());
        List<Subnet> matching = subnets.stream()
                .filter(subnet -> device.isEmpty()
                        ? address.filter(subnet::contains).isPresent()
                        : subnet.device().equals(device))
                .toList();
        return matching.isEmpty() || matching.stream().anyMatch(Subnet::up);
    }

    /** In brackets, Java takes only an IPv6 literal and never asks a name server. It unmaps an IPv4 address. */
    @SuppressWarnings("AddressSelection") // a literal has one address
    static Optional<InetAddress> literal(String text) {
        try {
            return Optional.of(InetAddress.getByName(text.contains(":") ? "[" + text + "]" : "[::ffff:" + text + "]"));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    private static List<Subnet> localSubnets() throws SocketException {
        List<Subnet> subnets = new ArrayList<>();
        for (NetworkInterface device : NetworkInterface.networkInterfaces().toList()) {
            for (InterfaceAddress address : device.getInterfaceAddresses()) {
                subnets.add(new Subnet(
                        device.getName(), address.getAddress(), address.getNetworkPrefixLength(), device.isUp()));
            }
        }
        return subnets;
    }
}
