package org.systole.core;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Hands out ports for test clusters on loopback addresses that no other test JVM hands out. A JVM owns a block of ports
 * for as long as it listens on the first one.
 */
public final class TestPorts {
    private static final int FIRST = 10_000;
    /** Below the range from which the kernel takes the ports of outgoing connections. */
    private static final int END = 32_000;

    private static final int BLOCK = 200;
    /** A node also uses the port that is 100 above its own. */
    private static final int PORTS_PER_BLOCK = 99;

    private static final List<ServerSocket> CLAIMS = new ArrayList<>();
    private static int used;

    private TestPorts() {}

    public static synchronized int next() {
        if (used % PORTS_PER_BLOCK == 0) {
            CLAIMS.add(claimBlock());
        }
        return CLAIMS.get(CLAIMS.size() - 1).getLocalPort() + 1 + used++ % PORTS_PER_BLOCK;
    }

    private static ServerSocket claimBlock() {
        IOException taken = null;
        for (int port = FIRST; port < END; port += BLOCK) {
            try {
                return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
            } catch (IOException e) {
                taken = e;
            }
        }
        throw new IllegalStateException("no block of ports between " + FIRST + " and " + END + " is free", taken);
    }
}
