package org.systole.core.worker;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Reports connections with a wrong key: once a minute for each address, and only for some addresses. Thread-safe. */
final class RefusedConnections {
    static final int MAX_LINES_PER_MINUTE = 20;

    private final Consumer<String> log;
    private final LongSupplier nanoTime;
    private final Set<String> reported = new HashSet<>();
    private long minuteStart;

    RefusedConnections(Consumer<String> log, LongSupplier nanoTime) {
        this.log = log;
        this.nanoTime = nanoTime;
        this.minuteStart = nanoTime.getAsLong();
    }

    synchronized void wrongKey(String address) {
        long now = nanoTime.getAsLong();
        if (now - minuteStart >= TimeUnit.MINUTES.toNanos(1)) {
            minuteStart = now;
            reported.clear();
        }
        if (reported.size() < MAX_LINES_PER_MINUTE && reported.add(address)) {
            log.accept("Refused a connection from " + address + " to the port for workers, because it uses a key that"
                    + " this node does not have. If that is a worker, update its authkeys, also in the boot image.");
        }
    }
}
