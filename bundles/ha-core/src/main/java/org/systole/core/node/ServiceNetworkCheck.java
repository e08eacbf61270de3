package org.systole.core.node;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.linux.KernelFile;
import org.systole.api.model.ResourceId;
import org.systole.api.process.Command;
import org.systole.api.process.CommandRunner;
import org.systole.api.process.Deadline;
import org.systole.api.process.Ticker;
import org.systole.core.state.report.LostCarriers;

/**
 * Finds out whether this node could serve clients at the configured addresses. The cluster's own network says nothing
 * about that: a direct cable also loses its carrier when the peer fails. Thread-safe.
 */
final class ServiceNetworkCheck {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceNetworkCheck.class);
    private static final Duration NAMES_INTERVAL = Duration.ofSeconds(10);
    private static final Pattern ALTERNATIVE_NAME = Pattern.compile("altname (\\S+)");

    private final Path devices;
    private final CommandRunner commands;
    private volatile Map<String, String> alternativeNames = Map.of();
    private volatile boolean sawUnknownName;
    private Deadline nextNames = Deadline.in(Duration.ZERO, Ticker.system());

    /** The state of the link that an address needs. */
    enum State {
        UP,
        /** The device has no carrier, or is disabled. */
        NO_CARRIER,
        /** The node lacks the device or the subnet. */
        MISSING
    }

    /** A link and its device, which is empty if the subnet is missing. */
    record Link(String device, State state) {}

    /** A subnet of a local network device. */
    record Subnet(String device, InetAddress address, int prefix) {
        boolean contains(InetAddress other) {
            byte[] own = address.getAddress();
            return own.length == other.getAddress().length
                    && new BigInteger(1, own)
                                    .xor(new BigInteger(1, other.getAddress()))
                                    .bitLength()
                            <= own.length * 8 - prefix;
        }
    }

    /** Takes the directory in which the kernel lists the network devices. */
    ServiceNetworkCheck(Path devices, CommandRunner commands) {
        this.devices = devices;
        this.commands = commands;
    }

    /** The links of the address resources with these parameters, except those that are not checked. It never waits. */
    SortedMap<ResourceId, Link> links(Map<ResourceId, Map<String, String>> addresses) {
        try {
            return addresses.isEmpty() ? new TreeMap<>() : links(addresses, localSubnets());
        } catch (SocketException e) {
            LOG.debug("Cannot list the network devices", e);
            return new TreeMap<>();
        }
    }

    SortedMap<ResourceId, Link> links(Map<ResourceId, Map<String, String>> addresses, List<Subnet> subnets) {
        Map<String, Link> byDevice = new TreeMap<>();
        SortedMap<ResourceId, Link> links = new TreeMap<>();
        addresses.forEach((resource, parameters) -> {
            if (LostCarriers.isChecked(parameters)) {
                List<Link> candidates = devices(parameters, subnets).stream()
                        .map(device -> byDevice.computeIfAbsent(device, this::link))
                        .toList();
                links.put(
                        resource,
                        candidates.stream()
                                .filter(link -> link.state() == State.UP)
                                .findFirst()
                                .or(() -> candidates.stream().findFirst())
                                .orElse(new Link("", State.MISSING)));
            }
        });
        return links;
    }

    private static List<String> devices(Map<String, String> parameters, List<Subnet> subnets) {
        String nic = value(parameters, "nic").replaceFirst(":.*", "");
        if (!nic.isEmpty()) {
            return List.of(nic);
        }
        Optional<InetAddress> address = literal(value(parameters, "ip"));
        return subnets.stream()
                .filter(subnet -> !subnet.device().equals("lo")
                        && address.filter(subnet::contains).isPresent())
                .map(Subnet::device)
                .toList();
    }

    private static String value(Map<String, String> parameters, String name) {
        return parameters.getOrDefault(name, "").strip();
    }

    private Link link(String name) {
        String device = exists(name) ? name : alternativeNames.getOrDefault(name, name);
        if (!exists(device)) {
            sawUnknownName = true;
            return new Link(name, State.MISSING);
        }
        // The carrier of a disabled device cannot be read. A dormant device, such as one that awaits 802.1X, has one.
        boolean up =
                read(device, "carrier").equals("1") && read(device, "operstate").matches("up|unknown");
        return new Link(device, up ? State.UP : State.NO_CARRIER);
    }

    private boolean exists(String device) {
        return device.matches("[!-.0-~]+") && Files.isDirectory(devices.resolve(device));
    }

    private String read(String device, String attribute) {
        return KernelFile.text(devices.resolve(device).resolve(attribute))
                .orElse("")
                .strip();
    }

    /** Reads the devices' alternative names if a name was not found. Only a program can list them, so this may wait. */
    synchronized void refreshNames() throws InterruptedException {
        if (!sawUnknownName || !nextNames.passed()) {
            return;
        }
        sawUnknownName = false;
        nextNames = Deadline.in(NAMES_INTERVAL, Ticker.system());
        Command.Completed listed = commands.run(Command.of("ip", "-o", "link", "show"), NAMES_INTERVAL);
        if (listed.ok()) {
            Map<String, String> names = new TreeMap<>();
            listed.out()
                    .lines()
                    .forEach(line -> ALTERNATIVE_NAME
                            .matcher(line)
                            .results()
                            .forEach(name -> names.put(name.group(1), line.replaceFirst("^\\d+: ([^:@]+).*", "$1"))));
            alternativeNames = names;
        }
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
                subnets.add(new Subnet(device.getName(), address.getAddress(), address.getNetworkPrefixLength()));
            }
        }
        return subnets;
    }
}
