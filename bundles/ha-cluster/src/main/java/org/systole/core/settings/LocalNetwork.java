package org.systole.core.settings;

import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The network devices of this machine with their addresses. */
public interface LocalNetwork {
    /** IPv4 addresses by device, of those that are up; the device's own address before those added to it later. */
    SortedMap<String, List<String>> addresses();

    /** IPv6 addresses by device, of those that are up; first the one that the device always has. */
    default SortedMap<String, List<String>> addresses6() {
        return new TreeMap<>();
    }

    /** Addresses of the same kind as another one. */
    default SortedMap<String, List<String>> addressesLike(String address) {
        return Addresses.isIpv6(address) ? addresses6() : addresses();
    }

    /** The address a host name has according to the resolver; empty if it has none. */
    Optional<String> resolve(String name);

    /** The host name of an address according to the resolver. */
    default Optional<String> nameOf(String address) {
        return Optional.empty();
    }

    /** The device that has this address. */
    default Optional<String> deviceOf(String address) {
        return addressesLike(address).entrySet().stream()
                .filter(device -> device.getValue().contains(address)
                        || device.getValue().contains(address + "%" + device.getKey()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** What this machine has. */
    static LocalNetwork system() {
        return new SystemNetwork();
    }

    /** Asks the kernel and the resolver. */
    final class SystemNetwork implements LocalNetwork {

        private SystemNetwork() {}

        @Override
        public SortedMap<String, List<String>> addresses() {
            return addresses(Inet4Address.class);
        }

        @Override
        public SortedMap<String, List<String>> addresses6() {
            return addresses(Inet6Address.class);
        }

        private static SortedMap<String, List<String>> addresses(Class<? extends InetAddress> kind) {
            SortedMap<String, List<String>> found = new TreeMap<>();
            try {
                for (NetworkInterface device : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                    if (device.isUp()) {
                        found.put(device.getName(), own(device, kind));
                    }
                }
            } catch (SocketException e) {
                throw new IllegalStateException("cannot list the network devices", e);
            }
            return found;
        }

        /**
         * The JDK lists the newest address first. The cluster's own virtual addresses, which may still be there when a
         * node is started again, are newer than the device's own, and usually single hosts. IPv6 addresses have no
         * such order, but a link-local one is always the device's own.
         */
        private static List<String> own(NetworkInterface device, Class<? extends InetAddress> kind) {
            List<InterfaceAddress> addresses = new ArrayList<>(device.getInterfaceAddresses());
            Collections.reverse(addresses);
            return addresses.stream()
                    .filter(address -> kind.isInstance(address.getAddress()))
                    .sorted(Comparator.comparing((InterfaceAddress address) ->
                                    !address.getAddress().isLinkLocalAddress())
                            .thenComparing(LocalNetwork.SystemNetwork::isSingleHost))
                    .map(address -> Addresses.plain(Addresses.text(address.getAddress()), device.getName()))
                    .toList();
        }

        private static boolean isSingleHost(InterfaceAddress address) {
            return address.getNetworkPrefixLength() == address.getAddress().getAddress().length * Byte.SIZE;
        }

        @Override
        public Optional<String> nameOf(String address) {
            try {
                InetAddress host = InetAddress.getByName(address);
                return Optional.of(host.getCanonicalHostName()).filter(name -> !name.equals(host.getHostAddress()));
            } catch (UnknownHostException e) {
                return Optional.empty();
            }
        }

        @Override
        public Optional<String> resolve(String name) {
            try {
                return Optional.of(Addresses.text(InetAddress.getByName(name)));
            } catch (UnknownHostException e) {
                return Optional.empty();
            }
        }
    }
}
