package org.systole.core.node.bootstrap;

import java.io.IOException;
import java.util.Optional;
import org.systole.api.linux.ProcessTable;

/** Looked for before a node begins: two managers that start the same services on one machine destroy data. */
public final class RunningPacemaker {
    private static final String PACEMAKER = "pacemakerd";
    private static final String NAMESPACE = "ns/pid";

    private RunningPacemaker() {}

    /** @throws IOException if it runs; the message says what to do. What runs in a container does not count. */
    public static void refuse(ProcessTable processes) throws IOException {
        Optional<String> here = processes.link(ProcessHandle.current().pid(), NAMESPACE);
        for (long pid : processes.pids()) {
            boolean runs =
                    processes.stat(pid).filter(s -> s.name().equals(PACEMAKER)).isPresent();
            if (runs && processes.link(pid, NAMESPACE).equals(here)) {
                throw new IOException("Pacemaker is running on this machine (" + PACEMAKER + ", process " + pid
                        + ") and could start the same services a second time; stop it first: systemctl disable --now"
                        + " pacemaker corosync");
            }
        }
    }
}
