package org.systole.management.login;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Java binds {@code 0.0.0.0} to all IPv6 addresses too, which the firewall of an IPv4 site may not cover. So that
 * setting includes IPv6 only where the cluster itself uses it; {@code ::} does wherever the machine has it.
 */
public final class BindAddress {
    private static final Pattern IPV6_NETWORK = Pattern.compile("(?im)^\\h*([mu]cast\\h+\\S+|voters)\\h+[^\\s#]*:");

    /** To Linux, {@code ::ffff:0.0.0.0} means all IPv4 addresses. */
    private static final String MAPPED_WILDCARD = "00000000000000000000ffff00000000";

    private BindAddress() {}

    /** What to bind for a configured address, on the node in the directory {@code base}. */
    public static InetSocketAddress of(InetAddress address, int port, Path base) throws IOException {
        if (address.isAnyLocalAddress() && !hasIpv6()) {
            return new InetSocketAddress(InetAddress.getByAddress(new byte[4]), port);
        }
        if (address instanceof Inet4Address && address.isAnyLocalAddress() && !hasIpv6Network(base)) {
            return new InetSocketAddress(
                    Inet6Address.getByAddress(null, HexFormat.of().parseHex(MAPPED_WILDCARD), -1), port);
        }
        return new InetSocketAddress(address, port);
    }

    private static boolean hasIpv6() throws IOException {
        try {
            ServerSocketChannel.open(StandardProtocolFamily.INET6).close();
            return true;
        } catch (UnsupportedOperationException e) {
            return false;
        }
    }

    private static boolean hasIpv6Network(Path base) throws IOException {
        Path file = base.resolve("ha.cf");
        return Files.exists(file)
                && IPV6_NETWORK
                        .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .find();
    }
}
