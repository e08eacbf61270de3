package org.systole.management.rmi;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A TCP connection on which a client waits for notifications. */
public record Subscriber(InetAddress server, InetSocketAddress client) {
    private static final String NONE = "none";

    /** The text is never empty, and does not depend on the order. */
    static String format(Collection<Subscriber> all) {
        return all.isEmpty()
                ? NONE
                : all.stream().map(Subscriber::text).sorted().collect(Collectors.joining(" "));
    }

    private String text() {
        return server.getHostAddress() + "," + client.getAddress().getHostAddress() + "," + client.getPort();
    }

    /** Skips what {@link #format} cannot have written. */
    static List<Subscriber> parse(String text) {
        return Stream.of(text.split(" "))
                .limit(SharedPort.MAX_CONNECTIONS)
                .map(word -> word.split(",", -1))
                .filter(parts -> parts.length == 3)
                .flatMap(Subscriber::of)
                .toList();
    }

    private static Stream<Subscriber> of(String[] parts) {
        try {
            return Stream.of(new Subscriber(
                    InetAddress.ofLiteral(parts[0]),
                    new InetSocketAddress(InetAddress.ofLiteral(parts[1]), Integer.parseInt(parts[2]))));
        } catch (IllegalArgumentException e) {
            return Stream.empty();
        }
    }
}
