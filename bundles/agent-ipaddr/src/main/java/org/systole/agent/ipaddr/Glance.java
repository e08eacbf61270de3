package org.systole.agent.ipaddr;

import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.systole.api.linux.RecentFile;

/** Sees without a program whether an address is on this node. */
final class Glance {
    private static final String LOCAL = "/32 host LOCAL";

    private final RecentFile version4;
    private final RecentFile version6;

    Glance() {
        this(Path.of("/proc/net/fib_trie"), Path.of("/proc/net/if_inet6"));
    }

    Glance(Path version4, Path version6) {
        this.version4 = new RecentFile(version4);
        this.version6 = new RecentFile(version6);
    }

    boolean isHere(Address address) {
        return address.isVersion6()
                ? version6.text().lines().anyMatch(line -> line.startsWith(digits(address)))
                : isLocal(version4.text(), "|-- " + address + "\n");
    }

    /** An address is listed once for each table and kind of route; what belongs to it stands in the next line. */
    private static boolean isLocal(String routes, String entry) {
        for (int at = routes.indexOf(entry); at >= 0; at = routes.indexOf(entry, at + 1)) {
            int next = at + entry.length();
            int end = routes.indexOf('\n', next);
            if (routes.substring(next, end < 0 ? routes.length() : end).strip().equals(LOCAL)) {
                return true;
            }
        }
        return false;
    }

    private static String digits(Address address) {
        byte[] bytes = address.number().getAddress();
        return IntStream.range(0, bytes.length)
                .mapToObj(i -> "%02x".formatted(bytes[i]))
                .collect(Collectors.joining());
    }
}
