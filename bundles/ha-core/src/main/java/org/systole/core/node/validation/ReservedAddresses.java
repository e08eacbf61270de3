package org.systole.core.node.validation;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.model.ResourceId;
import org.systole.core.settings.LocalNetwork;
import org.systole.core.settings.NodeSettings;

/** The addresses that no resource may manage, because stopping it would disconnect a node. */
public record ReservedAddresses(List<String> clusterAddresses) {
    public static ReservedAddresses of(NodeSettings settings) {
        List<String> addresses = new ArrayList<>();
        for (NodeSettings.Transport network : settings.allNetworks()) {
            addresses.add(network.bindAddress());
            if (network instanceof NodeSettings.Transport.Unicast unicast) {
                addresses.addAll(unicast.peers());
                if (settings.isWorker()) {
                    unicast.peers()
                            .forEach(voter ->
                                    sourceAddress(voter, unicast.port()).ifPresent(addresses::add));
                }
            } else if (network instanceof NodeSettings.Transport.Multicast multicast
                    && network.bindAddress().isBlank()) {
                LocalNetwork.system()
                        .addressesLike(multicast.group())
                        .getOrDefault(multicast.device(), List.of())
                        .stream()
                        .findFirst()
                        .ifPresent(addresses::add);
            }
        }
        return new ReservedAddresses(addresses);
    }

    /** Connecting a UDP socket only looks up the route. */
    private static Optional<String> sourceAddress(String destination, int port) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(destination, port));
            return Optional.of(socket.getLocalAddress().getHostAddress());
        } catch (SocketException noRoute) {
            return Optional.empty();
        }
    }

    static boolean isAddressAgent(String agent) {
        return agent.matches("ocf:.*:(IPaddr2?|IPv6addr)");
    }

    /** Why a resource must not have these parameters. */
    public Optional<String> refusal(ResourceId resource, String agent, Map<String, String> parameters) {
        String name = agent.endsWith("IPv6addr") ? "ipv6addr" : "ip";
        String value = parameters.getOrDefault(name, "");
        Optional<InetAddress> address = parse(value)
                .filter(any -> isAddressAgent(agent)
                        && parameters.getOrDefault("network_namespace", "").isBlank());
        String subject = name + "=" + value + " of " + resource;
        if (address.filter(InetAddress::isLoopbackAddress).isPresent()) {
            return Optional.of(subject + " is a loopback address; use a free address that clients can reach");
        }
        return address.filter(any ->
                        clusterAddresses.stream().map(ReservedAddresses::parse).anyMatch(address::equals))
                .map(any -> subject + " is a node's own cluster address (see ha.cf), which a stop would remove;"
                        + " use a free address");
    }

    /** Takes only literals, so that no name server is asked. */
    private static Optional<InetAddress> parse(String text) {
        String bare = text.strip().replaceFirst("[/%].*", "");
        try {
            return bare.matches("((25[0-5]|2[0-4]\\d|1?\\d?\\d)(\\.(?!$)|$)){4}|\\p{XDigit}{0,4}:[\\p{XDigit}:.]+")
                    ? Optional.of(InetAddress.getAllByName(bare)[0])
                    : Optional.empty();
        } catch (UnknownHostException invalid) {
            return Optional.empty();
        }
    }
}
