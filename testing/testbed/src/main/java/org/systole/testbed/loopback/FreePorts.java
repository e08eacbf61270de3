package org.systole.testbed.loopback;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.systole.testbed.BedException;

/** Finds loopback ports that are free for TCP and UDP, and returns none twice. */
final class FreePorts {
    private static final int SEARCHED = 2000;

    private final Set<Integer> taken = new TreeSet<>();

    /** Returns the preferred port, or the next free one. */
    int take(int preferred) {
        return take(preferred, List.of(0));
    }

    /** Returns the first port, from the preferred one, for which the ports at all these offsets are free. */
    int take(int preferred, List<Integer> offsets) {
        int port = IntStream.range(preferred, preferred + SEARCHED)
                .filter(first -> offsets.stream().allMatch(offset -> isFree(first + offset)))
                .findFirst()
                .orElseThrow(() -> new BedException("cannot listen on any port from " + preferred
                        + " on 127.0.0.1; check that the loopback interface is up"));
        offsets.forEach(offset -> taken.add(port + offset));
        return port;
    }

    private boolean isFree(int port) {
        try {
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
            new DatagramSocket(port, InetAddress.getLoopbackAddress()).close();
            return !taken.contains(port);
        } catch (IOException e) {
            return false;
        }
    }
}
