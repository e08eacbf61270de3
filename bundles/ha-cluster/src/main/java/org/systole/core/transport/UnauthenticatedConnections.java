package org.systole.core.transport;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jgroups.Address;
import org.jgroups.blocks.cs.Connection;

/** Limits the connections that have not delivered an authenticated message yet, because each has a thread. */
final class UnauthenticatedConnections {
    static final int LIMIT = 128;

    private final Map<Address, Connection> waiting = new LinkedHashMap<>();

    /** Returns the oldest connection if that must be closed, so that idle ones cannot lock a member out. */
    synchronized Optional<Connection> opened(Connection connection) {
        waiting.remove(connection.peerAddress());
        waiting.put(connection.peerAddress(), connection);
        return waiting.size() > LIMIT
                ? Optional.of(waiting.remove(waiting.keySet().iterator().next()))
                : Optional.empty();
    }

    synchronized void authenticated(Address peer) {
        waiting.remove(peer);
    }
}
