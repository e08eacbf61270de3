package org.systole.management.rmi;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The address that a stub makes its client connect to. The node itself never resolves it or connects to it. */
public record StubAddress(String host, int port) {
    private static final Pattern FORM =
            Pattern.compile("(?:([A-Za-z0-9._-]{1,253})|\\[([0-9A-Fa-f:.]{2,45})]):([1-9][0-9]{0,4})");
    private static final int LAST_PORT = 65535;

    /** Parses {@code HOST:PORT}, with an IPv6 address in brackets; empty for any other text. */
    public static Optional<StubAddress> parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches() || Integer.parseInt(parts.group(3)) > LAST_PORT) {
            return Optional.empty();
        }
        String host = parts.group(1) == null ? parts.group(2) : parts.group(1);
        return Optional.of(new StubAddress(host, Integer.parseInt(parts.group(3))));
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
