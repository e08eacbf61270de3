package org.systole.core.settings;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges addresses as written, without asking a name server, and gives each the one spelling by which it is compared.
 */
public final class Addresses {
    private static final int FIRST_MULTICAST = 224;
    private static final int LAST_MULTICAST = 239;
    private static final int GROUPS = 8;
    private static final int LINK_LOCAL = 2;

    private Addresses() {}

    static Optional<String> multicastProblem(String text) {
        if (isIpv6(text)) {
            return multicast6Problem(text);
        }
        if (!isAddress(text)) {
            return Optional.of(
                    "'" + text + "' is not an IPv4 address; multicast groups are 224.0.0.0 to 239.255.255.255");
        }
        int first = first(text);
        if (first < FIRST_MULTICAST || first > LAST_MULTICAST) {
            return Optional.of("'" + text
                    + "' is not a multicast group; groups are 224.0.0.0 to 239.255.255.255, and 239.192.0.0 and"
                    + " above are for use within a site");
        }
        return Optional.empty();
    }

    private static Optional<String> multicast6Problem(String text) {
        Optional<InetAddress> address = parse6(text);
        if (address.isEmpty()) {
            return Optional.of("'" + text + "' is not an IPv6 address; an example of a multicast group is ff15::77");
        }
        if (!address.get().isMulticastAddress() || scope(address.get()) < LINK_LOCAL) {
            return Optional.of("'" + text
                    + "' is not a multicast group that reaches other nodes; use one such as ff15::77 (site-local)"
                    + " or ff12::77 (link-local)");
        }
        return Optional.empty();
    }

    private static int scope(InetAddress group) {
        return group.getAddress()[1] & 0xf;
    }

    static Optional<String> unicastProblem(String text) {
        if (isIpv6(text)) {
            Optional<InetAddress> address = parse6(text);
            if (address.isEmpty()) {
                return Optional.of("'" + text + "' is not an IPv6 address, such as fd77::1");
            }
            return address.get().isMulticastAddress() || address.get().isAnyLocalAddress()
                    ? Optional.of("'" + text + "' is not a unicast address")
                    : Optional.empty();
        }
        if (!isAddress(text)) {
            return Optional.of("'" + text + "' is not an IPv4 address; specify an address, not a host name");
        }
        if (first(text) >= FIRST_MULTICAST || first(text) == 0) {
            return Optional.of("'" + text + "' is not a unicast address");
        }
        return Optional.empty();
    }

    /** Whether this is meant to be an IPv6 address. */
    static boolean isIpv6(String text) {
        return text.indexOf(':') >= 0;
    }

    /** Whether an address is one that a device assigns to itself, possibly long before it gets its configured one. */
    static boolean isLinkLocal(String text) {
        return isIpv6(text) ? parse6(text).orElseThrow().isLinkLocalAddress() : text.startsWith("169.254.");
    }

    /** The spelling of an address or group without a problem; one that counts on a single network names its device. */
    static String plain(String text, String device) {
        if (!isIpv6(text)) {
            return Stream.of(text.split("\\."))
                    .map(Integer::valueOf)
                    .map(String::valueOf)
                    .collect(Collectors.joining("."));
        }
        InetAddress address = parse6(text).orElseThrow();
        boolean onOneNetwork = address.isLinkLocalAddress() || address.isMCLinkLocal();
        return text(address) + (onOneNetwork && !device.isEmpty() ? "%" + device : "");
    }

    /** An address as people write it (RFC 5952), without the device. */
    public static String text(InetAddress address) {
        if (!(address instanceof Inet6Address)) {
            return address.getHostAddress();
        }
        String long6 = address.getHostAddress().replaceFirst("%.*", "");
        String zeros = "";
        for (int length = GROUPS; length > 1 && zeros.isEmpty(); length--) {
            String run = "0:".repeat(length - 1) + "0";
            zeros = (":" + long6 + ":").contains(":" + run + ":") ? run : "";
        }
        return zeros.isEmpty()
                ? long6
                : (":" + long6 + ":")
                        .replaceFirst(":" + zeros + ":", "::")
                        .replaceFirst("^:(?!:)", "")
                        .replaceFirst("(?<!:):$", "");
    }

    private static Optional<InetAddress> parse6(String text) {
        String number = text.replaceFirst("%.*", "");
        if (!number.matches("[0-9a-fA-F:.]+")) {
            return Optional.empty();
        }
        try {
            return Optional.of(InetAddress.getByName(number)); // with a colon in it nobody is asked
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    private static boolean isAddress(String text) {
        return text.matches("\\d{1,3}(\\.\\d{1,3}){3}")
                && Stream.of(text.split("\\.")).mapToInt(Integer::parseInt).allMatch(n -> n <= 255);
    }

    private static int first(String text) {
        return Integer.parseInt(text.substring(0, text.indexOf('.')));
    }
}
