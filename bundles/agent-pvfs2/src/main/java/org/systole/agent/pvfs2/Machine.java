package org.systole.agent.pvfs2;

import java.util.function.Supplier;
import org.systole.api.linux.MountTable;
import org.systole.api.linux.ProcessTable;
import org.systole.api.process.CommandRunner;
import org.systole.api.process.Ticker;
import org.systole.pvfs2.support.Pvfs2Programs;

/** The node the agent works on: what a test may put something else for. */
record Machine(
        ProcessTable processes,
        Supplier<MountTable> mounts,
        CommandRunner commands,
        Pvfs2Programs programs,
        Ticker ticker) {
    static Machine local() {
        return new Machine(
                ProcessTable.local(),
                MountTable::read,
                CommandRunner.local(),
                Pvfs2Programs.installed(),
                Ticker.system());
    }
}
