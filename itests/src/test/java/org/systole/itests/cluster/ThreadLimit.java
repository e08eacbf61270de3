package org.systole.itests.cluster;

import java.io.IOException;

/** A control group in which one process cannot start any more threads. */
public final class ThreadLimit implements AutoCloseable {
    private final ControlGroup group;

    public ThreadLimit(long pid) throws IOException {
        group = new ControlGroup("pids", "systole-test-" + pid);
        group.set("pids.max", 1);
        group.add(pid);
    }

    @Override
    public void close() throws IOException {
        group.close();
    }
}
